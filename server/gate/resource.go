package gate

import (
	"fmt"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/kube/resourcename"
)

// Resource is a kind of object that can be listed and watched.
type Resource struct {
	Group      string `json:"group"` // "" for the core group
	Version    string `json:"version"`
	Resource   string `json:"resource"` // the plural of paths, such as "pods"
	Kind       string `json:"kind"`
	Namespaced bool   `json:"namespaced"`
}

// APIVersion is "v1" or "apps/v1".
func (r Resource) APIVersion() string {
	if r.Group == "" {
		return r.Version
	}
	return r.Group + "/" + r.Version
}

// Root is the path all of the resource's group and version lie under: "/api/v1" or "/apis/apps/v1".
func (r Resource) Root() string {
	if r.Group == "" {
		return "/api/" + r.Version
	}
	return "/apis/" + r.Group + "/" + r.Version
}

// String is the name that --resources takes: "pods" or "deployments.apps".
func (r Resource) String() string {
	if r.Group == "" {
		return r.Resource
	}
	return r.Resource + "." + r.Group
}

// BuiltIn are the resources whose kind and scope are known without asking a cluster.
var BuiltIn = []Resource{
	{"", "v1", "pods", "Pod", true},
	{"", "v1", "nodes", "Node", false},
	{"", "v1", "namespaces", "Namespace", false},
	{"", "v1", "services", "Service", true},
	{"apps", "v1", "deployments", "Deployment", true},
	{"apps", "v1", "replicasets", "ReplicaSet", true},
	{"apps", "v1", "statefulsets", "StatefulSet", true},
	{"apps", "v1", "daemonsets", "DaemonSet", true},
	{"batch", "v1", "jobs", "Job", true},
	{"batch", "v1", "cronjobs", "CronJob", true},
	// Not served unless named: their values may be private, or they are many.
	{"", "v1", "configmaps", "ConfigMap", true},
	{"", "v1", "secrets", "Secret", true},
	{"", "v1", "events", "Event", true},
	{"", "v1", "endpoints", "Endpoints", true},
	{"", "v1", "serviceaccounts", "ServiceAccount", true},
	{"", "v1", "persistentvolumes", "PersistentVolume", false},
	{"", "v1", "persistentvolumeclaims", "PersistentVolumeClaim", true},
	{"", "v1", "replicationcontrollers", "ReplicationController", true},
	{"networking.k8s.io", "v1", "ingresses", "Ingress", true},
	{"networking.k8s.io", "v1", "networkpolicies", "NetworkPolicy", true},
	{"discovery.k8s.io", "v1", "endpointslices", "EndpointSlice", true},
	{"coordination.k8s.io", "v1", "leases", "Lease", true},
	{"autoscaling", "v2", "horizontalpodautoscalers", "HorizontalPodAutoscaler", true},
	{"policy", "v1", "poddisruptionbudgets", "PodDisruptionBudget", true},
	{"storage.k8s.io", "v1", "storageclasses", "StorageClass", false},
}

// Default is what is served of a real cluster when nothing else is asked for.
func Default() []Resource { return append([]Resource(nil), BuiltIn[:10]...) }

// shortNames holds the short names that kube-apiserver advertises for BuiltIn.
var shortNames = map[string]string{
	"pods": "po", "nodes": "no", "namespaces": "ns", "services": "svc", "deployments": "deploy", "replicasets": "rs",
	"statefulsets": "sts", "daemonsets": "ds", "cronjobs": "cj", "configmaps": "cm", "events": "ev", "endpoints": "ep",
	"serviceaccounts": "sa", "persistentvolumes": "pv", "persistentvolumeclaims": "pvc", "replicationcontrollers": "rc",
	"ingresses": "ing", "networkpolicies": "netpol", "horizontalpodautoscalers": "hpa", "poddisruptionbudgets": "pdb", "storageclasses": "sc",
}

// categoryAll holds the BuiltIn resources that "kubectl get all" lists.
var categoryAll = []string{"pods", "services", "replicationcontrollers", "deployments", "replicasets", "statefulsets",
	"daemonsets", "jobs", "cronjobs", "horizontalpodautoscalers"}

// ParseResources parses a list such as "po,Deployment,widgets.v1.example.com" without contacting a
// cluster. A BuiltIn resource can have any name that kubectl accepts. Any other resource must be
// written as resource.version.group, and is returned with Kind "". Secrets require metadataOnly.
func ParseResources(list string, metadataOnly bool) ([]Resource, error) {
	var found []Resource
	seen := map[string]bool{}
	for _, name := range strings.Split(list, ",") {
		name = strings.TrimSpace(name)
		r, err := parseResource(name)
		if err != nil {
			return nil, err
		}
		if r.Group == "" && r.Resource == "secrets" && !metadataOnly {
			return nil, fmt.Errorf("secrets can only be read as metadata: add --metadata-only, or remove secrets from %q", list)
		}
		if !seen[r.String()] {
			seen[r.String()] = true
			found = append(found, r)
		}
	}
	return found, nil
}

func parseResource(given string) (Resource, error) {
	name, err := resourcename.Normalize(given)
	if err != nil {
		return Resource{}, err
	}
	name, qualifier, _ := strings.Cut(strings.ToLower(name), ".")
	for _, r := range BuiltIn {
		if slices.Contains([]string{r.Resource, strings.ToLower(r.Kind), shortNames[r.Resource]}, name) &&
			slices.Contains([]string{"", r.Group, r.Version + "." + r.Group}, qualifier) {
			return r, nil
		}
	}
	version, group, _ := strings.Cut(qualifier, ".")
	if !resourcename.Version.MatchString(version) {
		return Resource{}, fmt.Errorf("%q is not a built-in resource: use the form resource.version.group, as in widgets.v1.example.com", given)
	}
	return Resource{Group: group, Version: version, Resource: name, Namespaced: true}, nil
}
