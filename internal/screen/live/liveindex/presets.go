package liveindex

import (
	"strings"

	"github.com/informerscope/informerscope/internal/screen/live/feed"
)

// preset is an index that one click adds.
type preset struct {
	name, path string
	label      string // the key of the label that it reads; if empty, a message describes the preset
}

var (
	byNode  = preset{name: "byNode", path: ".spec.nodeName"}
	byOwner = preset{name: "byOwner", path: ".metadata.ownerReferences[*].name"}
)

// podSpecs holds the path of the PodSpec in the built-in resources that have one, by group and resource.
var podSpecs = map[string]string{
	"/pods":                   ".spec",
	"/podtemplates":           ".template.spec",
	"/replicationcontrollers": ".spec.template.spec",
	"apps/deployments":        ".spec.template.spec",
	"apps/replicasets":        ".spec.template.spec",
	"apps/statefulsets":       ".spec.template.spec",
	"apps/daemonsets":         ".spec.template.spec",
	"batch/jobs":              ".spec.template.spec",
	"batch/cronjobs":          ".spec.jobTemplate.spec.template.spec",
}

// presets returns the usual indexes of a resource.
func presets(r feed.Resource, metadataOnly bool) (all []preset) {
	resource := r.Group + "/" + r.Name
	switch resource {
	case "/nodes":
		return []preset{
			byLabel("byZone", "topology.kubernetes.io/zone"),
			byLabel("byInstanceType", "node.kubernetes.io/instance-type"),
			byLabel("byOS", "kubernetes.io/os"),
		}
	case "/namespaces":
		return []preset{byLabel("byPodSecurity", "pod-security.kubernetes.io/enforce")}
	case "discovery.k8s.io/endpointslices":
		return []preset{byOwner, byLabel("byService", "kubernetes.io/service-name")}
	}
	if spec := podSpecs[resource]; spec != "" && !metadataOnly {
		all = append(all, preset{name: "byImage", path: spec + ".containers[*].image"})
	}
	all = append(all, byOwner)
	if resource == "/pods" && !metadataOnly {
		all = append(all, byNode)
	}
	return append(all,
		byLabel("byApp", "app"),
		byLabel("byAppName", "app.kubernetes.io/name"),
		byLabel("byInstance", "app.kubernetes.io/instance"))
}

func byLabel(name, key string) preset {
	return preset{name: name, path: ".metadata.labels." + strings.ReplaceAll(key, ".", `\.`), label: key}
}
