package conventions

import (
	"cmp"
	"strings"

	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

const required = "requiredDuringSchedulingIgnoredDuringExecution"

// readDemands adds what a Pod asks of a Node, because the scheduler's message names only the failed check.
func (r *reading) readDemands() {
	r.setting("containers.ports.hostPort", strings.Join(hostPorts(r.spec), ", "))
	r.setting("nodeSelector", Labels(rawjson.Lookup(r.spec, "nodeSelector")))
	for _, term := range list(r.spec, "affinity", "nodeAffinity", required, "nodeSelectorTerms") {
		r.setting("affinity.nodeAffinity", expressions(term).String())
	}
	for _, field := range []string{"podAffinity", "podAntiAffinity"} {
		for _, term := range list(r.spec, "affinity", field, required) {
			r.setting("affinity."+field+"["+clip(stringAt(term, "topologyKey"))+"]", labelSelector(rawjson.Lookup(term, "labelSelector")).String())
		}
	}
	for _, constraint := range list(r.spec, "topologySpreadConstraints") {
		if stringAt(constraint, "whenUnsatisfiable") == "DoNotSchedule" {
			r.setting("topologySpreadConstraints["+clip(stringAt(constraint, "topologyKey"))+"].maxSkew", rawjson.Text(constraint, "maxSkew"))
		}
	}
	r.setting("resources.requests", Labels(rawjson.Lookup(r.spec, "resources", "requests")))
	r.setting("overhead", Labels(rawjson.Lookup(r.spec, "overhead")))
	r.eachContainer(func(path string, c []byte) {
		r.setting(path+".resources.requests", Labels(rawjson.Lookup(c, "resources", "requests")))
	})
	for _, toleration := range list(r.spec, "tolerations") {
		if key := stringAt(toleration, "key"); !strings.HasPrefix(key, "node.kubernetes.io/") { // Kubernetes adds these
			r.setting("tolerations", strings.TrimSuffix(key+":"+stringAt(toleration, "effect"), ":"))
		}
	}
}

// HostPorts returns the ports of its Node that a Pod takes, such as "9100/TCP".
func HostPorts(pod []byte) []string { return hostPorts(rawjson.Lookup(pod, "spec")) }

func hostPorts(spec []byte) (ports []string) {
	for _, c := range list(spec, "containers") {
		for _, port := range list(c, "ports") {
			if n, _ := number(port, "hostPort"); n > 0 {
				ports = append(ports, decimal(n)+"/"+cmp.Or(stringAt(port, "protocol"), "TCP"))
			}
		}
	}
	return ports
}

// PinnedNode returns the only Node on which a Pod can be scheduled, or "". A DaemonSet pins its Pods.
func PinnedNode(pod []byte) string {
	terms := list(pod, "spec", "affinity", "nodeAffinity", required, "nodeSelectorTerms")
	if len(terms) != 1 {
		return ""
	}
	for _, field := range list(terms[0], "matchFields") {
		if names := list(field, "values"); len(names) == 1 && stringAt(field, "operator") == "In" {
			return rawjson.Text(names[0])
		}
	}
	return ""
}

// Autoscalers and other tools that empty a Node use one of these words in a taint.
var drainWords = wordsOf(`drain draining disrupted disruption disrupting deleted deletion deleting terminating termination
	evict eviction maintenance shutdown`)

func (r *reading) readTaints() {
	for _, taint := range list(r.spec, "taints") {
		key, effect := stringAt(taint, "key"), stringAt(taint, "effect")
		if effect != "PreferNoSchedule" && drainWords.hasAny(words(key+" "+stringAt(taint, "value"))) {
			r.add(Fact{Kind: FactField, Name: "spec.taints", Value: key + ":" + effect, Signal: Doubt, Weight: Setting})
		} else {
			r.setting("taints", key+":"+effect)
		}
	}
}

// readAllocation judges a ResourceClaim. One that no Pod owns can be waiting for its first Pod.
func (r *reading) readAllocation() {
	if rawjson.Lookup(r.status, "allocation") != nil {
		r.judgeField("allocation.devices.results[0].device", Good)
		return
	}
	r.add(Fact{Kind: FactUnallocated, Signal: badIf(len(list(r.meta, "ownerReferences")) > 0, Doubt)})
	for _, request := range list(r.spec, "devices", "requests") {
		path := "devices.requests[" + clip(stringAt(request, "name")) + "]"
		if exactly := rawjson.Lookup(request, "exactly"); exactly != nil {
			path, request = path+".exactly", exactly
		}
		r.setting(path+".count", rawjson.Text(request, "count"))
		for _, selector := range list(request, "selectors") {
			r.setting(path+".selectors", stringAt(selector, "cel", "expression"))
		}
	}
}
