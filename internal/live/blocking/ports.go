package blocking

import (
	"maps"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/conventions"
	"github.com/informerscope/informerscope/internal/live/rawjson"
)

// podPorts holds the names of the container ports of the Pods that a Service selects.
type podPorts map[string]bool

func (p podPorts) add(pod Object) {
	for _, field := range []string{"containers", "initContainers"} {
		for _, container := range rawjson.Elements(pod.field("spec", field)) {
			for _, port := range rawjson.Elements(rawjson.Lookup(container, "ports")) {
				if name := rawjson.Text(port, "name"); name != "" {
					p[name] = true
				}
			}
		}
	}
}

// missing returns a fact for each named target port that no Pod has. They block the Service if it has no other port.
func (p podPorts) missing(service Object) (facts []Fact) {
	ports := rawjson.Elements(service.field("spec", "ports"))
	names := strings.Join(slices.Sorted(maps.Keys(p)), ", ")
	for _, port := range ports {
		target := rawjson.Lookup(port, "targetPort")
		if name := rawjson.Text(target); rawjson.StartsWith(target, '"') && !p[name] {
			facts = append(facts, Fact{Kind: factPort, Name: name, Value: names, Signal: conventions.Doubt})
		}
	}
	if len(facts) == len(ports) {
		for i := range facts {
			facts[i].Signal = conventions.Bad
		}
	}
	return facts
}
