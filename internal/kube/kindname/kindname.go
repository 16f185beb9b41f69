// Package kindname derives names from a Kubernetes kind without asking an API server.
package kindname

import (
	"regexp"
	"slices"
	"strings"
)

var name = regexp.MustCompile(`^[A-Z][A-Za-z0-9]{0,62}$`)

// IsName reports whether text can be the name of a kind.
func IsName(text string) bool { return name.MatchString(text) }

// Plural returns the plural that generated clients use, such as "Ingresses".
func Plural(kind string) string {
	switch lower := strings.ToLower(kind); {
	case lower == "endpoints":
		return kind
	case strings.HasSuffix(lower, "s"), strings.HasSuffix(lower, "x"):
		return kind + "es"
	case strings.HasSuffix(lower, "y") && !strings.HasSuffix(lower, "ay") && !strings.HasSuffix(lower, "ey"):
		return kind[:len(kind)-1] + "ies"
	}
	return kind + "s"
}

// Resource returns the usual resource name, such as "ingresses".
func Resource(kind string) string { return strings.ToLower(Plural(kind)) }

var byPrefix = map[string]string{
	"/api/v1":                    "Pod Node Service Endpoints ConfigMap Secret Namespace ServiceAccount PersistentVolume PersistentVolumeClaim",
	"/apis/apps/v1":              "Deployment ReplicaSet StatefulSet DaemonSet",
	"/apis/batch/v1":             "Job CronJob",
	"/apis/discovery.k8s.io/v1":  "EndpointSlice",
	"/apis/networking.k8s.io/v1": "Ingress NetworkPolicy",
}

// Path returns the URL path of a kind's objects in all namespaces. An ellipsis replaces the group and the version
// of all but the most common kinds.
func Path(kind string) string {
	for prefix, list := range byPrefix {
		if slices.Contains(strings.Fields(list), kind) {
			return prefix + "/" + Resource(kind)
		}
	}
	return "…/" + Resource(kind)
}

// IsClusterScoped reports whether a kind is known to have no namespace.
func IsClusterScoped(kind string) bool {
	return slices.Contains(strings.Fields("Node Namespace PersistentVolume StorageClass ClusterRole ClusterRoleBinding CustomResourceDefinition"), kind)
}

// InListerCall returns a call such as Pods("shop").List() for another kind. It leaves other text as it is.
func InListerCall(call, kind string) string {
	if rest, ok := strings.CutPrefix(call, "Pods("); ok {
		return Plural(kind) + "(" + rest
	}
	return call
}
