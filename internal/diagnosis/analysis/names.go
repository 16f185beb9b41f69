package analysis

import (
	"regexp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/kube/kindname"
)

// The fields of a struct key that name an object, as the recorder prints them.
var (
	keyField       = regexp.MustCompile(`(?i)\b(?:request|req|namespacedname|objectkey|objectname|key):"?([^\s"{}@]+)"? ?`)
	namespaceField = regexp.MustCompile(`(?i)\bnamespace:"([^"]*)" ?`)
	nameField      = regexp.MustCompile(`(?i)\bname:"([^"]+)" ?`)
)

// maxKeyRest is the longest text that a label shows for the other fields of a struct key.
const maxKeyRest = 60

// IsStructKey reports whether the name of a key is that of a struct or a pointer.
func IsStructKey(name string) bool {
	return strings.HasPrefix(name, "{") || strings.HasPrefix(name, "*")
}

// SplitStructKey returns the object that the fields of a struct key name, or "", and the rest of its text.
func SplitStructKey(name string) (object, rest string) {
	rest = name
	take := func(pattern *regexp.Regexp) string {
		match := pattern.FindStringSubmatch(rest)
		if match == nil {
			return ""
		}
		rest = strings.Replace(rest, match[0], "", 1)
		return match[1]
	}
	if object = take(keyField); object == "" {
		namespace := take(namespaceField)
		if object = take(nameField); object != "" && namespace != "" {
			object = namespace + "/" + object
		}
	}
	return object, rest
}

// KeyObject returns the object that a key names, as "namespace/name". For a struct, it is in the fields,
// or it is the object of the event for which a handler made the item. Rest is the other fields, or "…".
func (a *Analysis) KeyObject(k KeyID) (object, rest string) {
	name := a.KeyName(k)
	if !IsStructKey(name) {
		return name, ""
	}
	object, rest = SplitStructKey(name)
	hasPointer := strings.Contains(name, "@")
	if causes := a.Keys[k].Causes; object == "" && hasPointer && len(causes) > 0 {
		object = a.Rec.Text(a.Calls[a.Causes[causes[0]].Call].Object)
	}
	switch rest = strings.Trim(rest, "{} "); {
	case object == "":
		return name, ""
	case hasPointer || len(rest) > maxKeyRest:
		return object, "…"
	}
	return object, rest
}

// objectName is an object as one controller knows it.
type objectName struct {
	controller ControllerID
	object     string
}

// KeysOfObject returns the keys of a controller that name an object; see KeyObject.
func (a *Analysis) KeysOfObject(c ControllerID, object string) []KeyID {
	if a.keysByObject == nil {
		a.keysByObject = map[objectName][]KeyID{}
	}
	for ; int(a.namedKeys)+1 < len(a.Keys); a.namedKeys++ {
		k := a.namedKeys + 1
		its, _ := a.KeyObject(k)
		name := objectName{a.Keys[k].Controller, its}
		a.keysByObject[name] = append(a.keysByObject[name], k)
	}
	return a.keysByObject[objectName{c, object}]
}

// KeyLabel returns a key for display, such as `shop/web` or `shop/web {Cluster:"east"}`. Unlike
// KeyName, it can be the same for several keys.
func (a *Analysis) KeyLabel(k KeyID) string {
	object, rest := a.KeyObject(k)
	if rest == "" {
		return object
	}
	return object + " {" + rest + "}"
}

// WatchedKinds returns the kinds of object whose handlers feed a controller.
func (a *Analysis) WatchedKinds(c ControllerID) (kinds []string) {
	for _, e := range a.Rec.Edges() {
		if kind := a.ObjectKind(a.Rec.ComponentOf(e.Listener)); e.To == a.Controllers[c].Component && !slices.Contains(kinds, kind) {
			kinds = append(kinds, kind)
		}
	}
	return kinds
}

const builtInKinds = `Pod Service Endpoints ConfigMap Secret Namespace Node Event ServiceAccount ResourceQuota LimitRange
	PersistentVolume PersistentVolumeClaim ReplicationController Deployment ReplicaSet StatefulSet DaemonSet ControllerRevision
	Job CronJob Lease EndpointSlice Ingress IngressClass NetworkPolicy PodDisruptionBudget HorizontalPodAutoscaler Role RoleBinding
	ClusterRole ClusterRoleBinding StorageClass PriorityClass CustomResourceDefinition APIService CertificateSigningRequest
	ValidatingWebhookConfiguration MutatingWebhookConfiguration TokenReview SubjectAccessReview SelfSubjectAccessReview`

// Plural returns the usual resource name of a kind, such as "ingresses".
func Plural(kind string) string { return kindname.Resource(kind) }

var kindsByResource = func() map[string]string {
	kinds := map[string]string{}
	for _, kind := range strings.Fields(builtInKinds) {
		kinds[Plural(kind)] = kind
	}
	return kinds
}()

// builtInKind returns the kind of a resource of Kubernetes, such as "deployments.apps", or "".
func builtInKind(resource string) string {
	plural, group, _ := strings.Cut(resource, ".")
	if strings.Contains(group, ".") && !strings.HasSuffix(group, ".k8s.io") {
		return ""
	}
	return kindsByResource[plural]
}

// firstLike returns the first informer with the same resource as another. A cache for several namespaces
// has an informer for each.
func (a *Analysis) firstLike(informer trace.ComponentID) trace.ComponentID {
	all := a.Rec.Components()
	of := &all[informer]
	for id := range all[:informer] {
		if c := &all[id]; c.Kind == of.Kind && c.Resource == of.Resource && c.ObjectKind == of.ObjectKind && c.Resource+c.ObjectKind != "" {
			return trace.ComponentID(id)
		}
	}
	return informer
}
