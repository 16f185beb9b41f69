package conventions

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

// Reference is a field that names another object. Namespace is that of the referring object unless the field
// gives one, or the target is of a built-in kind without namespaces.
type Reference struct {
	Ref
	Path string // without list indexes, such as "spec.volumes.secret"
	UID  string
	// Ports lists the numbers and names of a Service's ports that the fields use, with spaces between them.
	Ports string
	// AnyGroup is true if the field does not say to which API group the kind belongs.
	AnyGroup bool
	// Guessed is true if Kind comes only from the field's name, as Issuer does from issuerRef.
	Guessed bool
	// Required is true if Kubernetes cannot start or serve the referring object without the target.
	Required bool
	// Optional is true if the field says so, or gives a backend no traffic.
	Optional bool
	// Implicit is true for what the API server adds to nearly every Pod.
	Implicit bool
}

// Owners returns an object's owner references, with the controller first.
func Owners(raw []byte) (all []Reference) {
	meta := rawjson.Lookup(raw, "metadata")
	for _, r := range list(meta, "ownerReferences") {
		ref := Ref{groupOf(stringAt(r, "apiVersion")), stringAt(r, "kind"), stringAt(meta, "namespace"), stringAt(r, "name")}
		at := len(all)
		if rawjson.Text(r, "controller") == "true" {
			at = 0
		}
		all = slices.Insert(all, at, Reference{Ref: ref, Path: "metadata.ownerReferences", UID: rawjson.Text(r, "uid")})
	}
	return all
}

// devices is the API group of dynamic resource allocation.
const devices = "resource.k8s.io"

// namedKinds gives the target of the fields that mean the same in every API.
var namedKinds = map[string]Ref{
	"secret": {Kind: "Secret"}, "secretName": {Kind: "Secret"}, "secretRef": {Kind: "Secret"}, "secretKeyRef": {Kind: "Secret"},
	"configMap": {Kind: "ConfigMap"}, "configMapName": {Kind: "ConfigMap"}, "configMapRef": {Kind: "ConfigMap"}, "configMapKeyRef": {Kind: "ConfigMap"},
	"service": {Kind: "Service"}, "serviceName": {Kind: "Service"}, "backendRefs": {Kind: "Service"},

	"imagePullSecrets":          {Kind: "Secret"},
	"claimName":                 {Kind: "PersistentVolumeClaim"},
	"persistentVolumeName":      {Kind: "PersistentVolume"},
	"serviceAccountName":        {Kind: "ServiceAccount"},
	"nodeName":                  {Kind: "Node"},
	"storageClassName":          {Group: "storage.k8s.io", Kind: "StorageClass"},
	"ingressClassName":          {Group: "networking.k8s.io", Kind: "IngressClass"},
	"priorityClassName":         {Group: "scheduling.k8s.io", Kind: "PriorityClass"},
	"runtimeClassName":          {Group: "node.k8s.io", Kind: "RuntimeClass"},
	"gatewayClassName":          {Group: "gateway.networking.k8s.io", Kind: "GatewayClass"},
	"persistentVolumeClaimName": {Kind: "PersistentVolumeClaim"},
	"resourceClaimName":         {Group: devices, Kind: "ResourceClaim"},
	"resourceClaimTemplateName": {Group: devices, Kind: "ResourceClaimTemplate"},
	"deviceClassName":           {Group: devices, Kind: "DeviceClass"},
	"parentRefs":                {Group: "gateway.networking.k8s.io", Kind: "Gateway"},
}

var implicitTargets = []Ref{{Kind: "ConfigMap", Name: "kube-root-ca.crt"}, {Kind: "ServiceAccount", Name: "default"}}

var clusterScoped = wordsOf("Node Namespace PersistentVolume ClusterRole StorageClass IngressClass PriorityClass RuntimeClass GatewayClass DeviceClass")

// These fields hold free-form keys.
var unreferring = wordsOf("metadata labels annotations matchLabels selector nodeSelector openAPIV3Schema")

// References returns the objects that an object names outside its metadata, status and data. Each appears once.
func References(raw []byte) []Reference {
	o := split(raw)
	c := collector{from: o.kind, namespace: stringAt(o.meta, "namespace"), index: map[Ref]int{}}
	c.walk(o.spec, "spec", "spec", 0)
	if !IsCustom(o.group) {
		for _, key := range []string{"webhooks", "roleRef", "imagePullSecrets"} {
			c.walk(rawjson.Lookup(raw, key), key, key, 0)
		}
	}
	if generated := rawjson.Lookup(o.status, "resourceClaimStatuses"); generated != nil && o.kind == "Pod" {
		for i, r := range c.found {
			c.found[i].Required = r.Required && r.Kind != "ResourceClaimTemplate" // it has been used
		}
		c.walk(generated, "resourceClaimStatuses", "status.resourceClaimStatuses", 0)
	}
	for _, volume := range list(o.spec, "volumes") {
		if o.kind == "Pod" && rawjson.Lookup(volume, "ephemeral") != nil {
			claim := Ref{Kind: "PersistentVolumeClaim", Namespace: c.namespace, Name: stringAt(o.meta, "name") + "-" + stringAt(volume, "name")}
			c.add(Reference{Ref: claim, Path: "spec.volumes.ephemeral", Required: true})
		}
	}
	return c.found
}

// StatusReferences returns the objects that a custom resource's status names, such as those that it has applied.
// They can be history, or be in another cluster.
func StatusReferences(raw []byte) []Reference {
	o := split(raw)
	c := collector{from: o.kind, namespace: stringAt(o.meta, "namespace"), index: map[Ref]int{}}
	if IsCustom(o.group) {
		c.walk(o.status, "status", "status", 0)
	}
	return c.found
}

type collector struct {
	from, namespace string
	found           []Reference
	index           map[Ref]int // into found
}

func (c *collector) walk(value []byte, key, path string, depth int) {
	if depth > maxDepth || unreferring.has(key) {
		return
	}
	if key == "dependsOn" && depth > 2 { // deeper in a spec, it names a step of the same object
		key = ""
	}
	for _, element := range rawjson.Elements(value) {
		c.walk(element, key, path, depth+1)
	}
	if r := c.reference(value, key); r.Kind != "" && r.Name != "" && !strings.ContainsAny(r.Name, "/ \n{$*") {
		r.Path = path
		if clusterScoped.has(r.Kind) && !IsCustom(r.Group) {
			r.Namespace = ""
		}
		// With this port, an Ingress backend on AWS names an action in an annotation, and no Service has to exist.
		isPlaceholder := stringAt(value, "port", "name") == "use-annotation"
		r.Optional = rawjson.Text(value, "optional") == "true" || rawjson.Text(value, "weight") == "0"
		r.Required = c.requires(r) && !isPlaceholder && !r.Optional
		r.Implicit = c.from == "Pod" && slices.Contains(implicitTargets, Ref{Kind: r.Kind, Name: r.Name})
		if r.Required && r.Kind == "Service" {
			r.Ports = portOf(value)
		}
		c.add(r)
		return
	}
	for m := range rawjson.Members(value) {
		name := string(m.Name())
		c.walk(m.Value, name, path+"."+clip(name), depth+1)
	}
}

func (c *collector) add(r Reference) {
	i, seen := c.index[r.Ref]
	switch {
	case !seen:
		c.index[r.Ref] = len(c.found)
		c.found = append(c.found, r)
	case r.need() > c.found[i].need():
		c.found[i] = r
	case r.Ports != "" && !slices.Contains(strings.Fields(c.found[i].Ports), r.Ports):
		c.found[i].Ports += " " + r.Ports
	}
}

// need is higher the less the referring object can do without the target.
func (r Reference) need() int {
	switch {
	case r.Required:
		return 2
	case r.Optional:
		return 0
	}
	return 1
}

// portOf returns the port of a reference to a Service. An Ingress gives it as a number or as a name.
func portOf(reference []byte) string {
	port := rawjson.Lookup(reference, "port")
	if isScalar(port) {
		return rawjson.Text(port)
	}
	return cmp.Or(rawjson.Text(port, "number"), rawjson.Text(port, "name"))
}

// reference returns what the value of a key names. The result lacks a kind or a name if that is nothing.
func (c *collector) reference(value []byte, key string) Reference {
	r := Reference{Ref: namedKinds[key]}
	stem, isRef := strings.CutSuffix(strings.TrimSuffix(key, "s"), "Ref")
	isSecretRef := isRef && strings.Contains(stem, "Secret") && !strings.HasSuffix(stem, "Store")
	switch {
	case key == "dependsOn":
		r.Kind, r.Group, _ = strings.Cut(c.from, ".")
	case key == "volumeName" && c.from == "PersistentVolumeClaim":
		r.Kind = "PersistentVolume"
	case strings.HasSuffix(key, "SecretName"), isSecretRef:
		r.Kind = "Secret"
	case r.Kind == "" && isRef && stem != "":
		r.Kind = strings.ToUpper(stem[:1]) + stem[1:]
		r.Guessed, r.AnyGroup = true, true
	}
	r.Namespace = c.namespace
	if !rawjson.StartsWith(value, '{') {
		if strings.HasSuffix(key, "Name") || isRef && !r.Guessed { // a string in "secret" can be the secret itself
			r.Name = stringAt(value)
		}
		if key == "dependsOn" {
			r.Name = stringAt(value)
			if namespace, name, ok := strings.Cut(r.Name, "/"); ok {
				r.Namespace, r.Name = namespace, name
			}
		}
		return r
	}
	if kind := stringAt(value, "kind"); kind != "" && kind != r.Kind && key != "spec" {
		r = Reference{Ref: Ref{Kind: kind}, AnyGroup: true}
	} else if kind != "" {
		r.Guessed = false
	}
	if r.Kind == "" {
		return r
	}
	version := stringAt(value, "apiVersion")
	if group := cmp.Or(stringAt(value, "apiGroup"), stringAt(value, "group"), groupOf(version)); group != "" || version != "" {
		r.Group, r.AnyGroup = group, false
	}
	r.Namespace = cmp.Or(stringAt(value, "namespace"), c.namespace)
	r.Name, r.UID = stringAt(value, "name"), stringAt(value, "uid")
	if r.Kind == "Secret" {
		r.Name = cmp.Or(r.Name, stringAt(value, "secretName"))
	}
	return r
}

func (c *collector) requires(r Reference) bool {
	if r.Path == "spec.dependsOn" {
		return true
	}
	switch c.from {
	case "Pod":
		isNeededSecret := r.Kind == "Secret" && r.Path != "spec.imagePullSecrets"
		isClaim := r.Kind == "PersistentVolumeClaim" || r.Group == devices
		return isClaim || r.Kind == "ConfigMap" || isNeededSecret
	case "ResourceClaim." + devices:
		return r.Kind == "DeviceClass"
	case "PersistentVolumeClaim":
		return r.Kind == "PersistentVolume" || r.Kind == "StorageClass"
	case "HorizontalPodAutoscaler.autoscaling":
		return r.Path == "spec.scaleTargetRef"
	}
	routesTraffic := strings.HasSuffix(c.from, ".k8s.io") // an Ingress, a Gateway, a route, a webhook or an APIService
	isClass := r.Kind == "IngressClass" || r.Kind == "GatewayClass"
	return routesTraffic && (r.Kind == "Service" || isClass)
}
