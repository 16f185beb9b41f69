package anonymise

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"
)

// Words that the diagnosis of a watch relies on, in addition to allowList.
var (
	objectKeys = strings.Fields(`apiVersion kind uid generateName controller restartPolicy controller-revision-hash
		control-plane.alpha.kubernetes.io/leader`)
	objectValues = strings.Fields(`True False Unknown Ready Available Progressing Pending Running Succeeded Completed Failed Always
		DisruptionTarget EvictionByEvictionAPI PreemptionByScheduler TerminationByKubelet DeletionByTaintManager DeletionByPodGC
		Never PodScheduled Unschedulable ContainerCreating PodInitializing CrashLoopBackOff ImagePullBackOff ErrImagePull OOMKilled Error
		OutOfcpu OutOfmemory OutOfpods NodeAffinity Evicted CreateContainerConfigError`)
	// userMaps are the fields whose keys users choose, so that a key such as "password" is not a field name.
	userMaps = strings.Fields(`labels annotations data binaryData stringData matchLabels nodeSelector parameters`)
	counters = strings.Fields(`generation observedGeneration deletionGracePeriodSeconds replicas readyReplicas availableReplicas
		unavailableReplicas updatedReplicas restartCount revisionHistoryLimit collisionCount exitCode ttlSecondsAfterFinished`)
)

const minChecksum = 16 // digits

// Object returns an anonymised copy of an API object's JSON. It keeps the structure, timestamps, replica
// counts and resourceVersions, and managedFields still match the fields that they own.
func (n *Anonymiser) Object(raw []byte) ([]byte, error) {
	return maskJSON(n, location{}, raw)
}

// Type returns the pseudonyms of an API version and a kind.
func (n *Anonymiser) Type(apiVersion, kind string) (string, string) {
	return n.text(location{field: "apiVersion"}, apiVersion), n.text(location{field: "kind"}, kind)
}

// Name returns the pseudonym of an object's name or namespace.
func (n *Anonymiser) Name(name string) string { return n.text(location{field: "name"}, name) }

func (n *Anonymiser) key(parent, s string) string {
	switch {
	case slices.Contains(objectKeys, s):
		return s
	case slices.Contains(userMaps, parent) && !n.allowed["path"][s]:
		return n.pseudonym(s)
	}
	return n.replace("path", s)
}

func (n *Anonymiser) member(masked map[string]any, at location, key string, v any) {
	if at.field == "managedFields" {
		n.managed(masked, key, v)
		return
	}
	masked[n.key(at.field, key)] = mask(n, at.below(key), v)
}

func (n *Anonymiser) keepsNumber(at location) bool { return slices.Contains(counters, at.field) }

func (n *Anonymiser) number(original string) int64 {
	number, _ := strconv.ParseInt(n.pseudonym(original)[1:], 36, 64)
	return number
}

func (n *Anonymiser) text(at location, s string) string {
	if _, err := time.Parse(time.RFC3339, s); err == nil || s == "" {
		return s
	}
	switch at.field {
	case "name", "generateName", "namespace", "secretName", "nodeName":
		return n.replace("key", s)
	case "kind":
		return n.replace("kind", s)
	case "resourceVersion":
		return n.replace("rv", s)
	case "apiVersion":
		group, _, named := strings.Cut(s, "/")
		if !named {
			return "v1"
		}
		if !n.api.Has("word", group+"/v1") {
			group = n.pseudonym(group)
		}
		return group + "/v1"
	case "type", "status", "phase", "reason", "restartPolicy":
		if slices.Contains(objectValues, s) {
			return s
		}
	}
	if len(s) >= minChecksum && strings.Trim(s, "0123456789abcdef") == "" { // a checksum must still look like one
		return fmt.Sprintf("%x", sha256.Sum224([]byte(n.pseudonym(s))))
	}
	return n.pseudonym(s)
}

// managed copies one member of an entry of managedFields, or drops it.
func (n *Anonymiser) managed(to map[string]any, key string, v any) {
	switch s, _ := v.(string); key {
	case "manager", "subresource":
		to[key] = n.replace(key, s)
	case "operation":
		if s == "Apply" || s == "Update" {
			to[key] = s
		}
	case "time":
		to[key] = n.text(location{field: key}, s)
	case "fieldsV1":
		to[key] = n.fieldSet("", v)
	}
}

// fieldSet anonymises the part of a FieldsV1 set below a key.
func (n *Anonymiser) fieldSet(key string, v any) map[string]any {
	set, _ := v.(map[string]any)
	masked := map[string]any{}
	for _, member := range slices.Sorted(maps.Keys(set)) {
		name, inner := ".", key
		if field, ok := strings.CutPrefix(member, "f:"); ok {
			name, inner = "f:"+n.key(key, field), field
		} else if strings.HasPrefix(member, "k:") || strings.HasPrefix(member, "v:") {
			element, _ := maskJSON(n, location{field: key}, []byte(member[2:])) // a malformed element becomes null
			name = member[:2] + cmp.Or(string(element), "null")
		}
		masked[name] = n.fieldSet(inner, set[member])
	}
	return masked
}
