package blocking

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/kube/conventions"
	"github.com/informerscope/informerscope/internal/kube/labelselector"
	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

// The kinds of the facts about a selector and its Pods.
const (
	factSelector    = "selector"      // Name selects Value live Pods
	factClosest     = "closest-pod"   // of the Pods that a selector misses, Pod Name with labels Value is most like it
	factBlockedPods = "blocked-pods"  // Value of the Wanted live Pods of a working Service are blocked
	factEndpoints   = "endpoints"     // Value of Wanted are ready
	factPort        = "target-port"   // no selected Pod has a port named Name; Value lists their ports
	factPortNumber  = "target-number" // the selected Pods declare the ports in Value, and none of those in Wanted
	factServicePort = "service-port"  // Service Name has the ports in Value, and not port Wanted
)

const serviceLabel = "kubernetes.io/service-name"

// gatherSelected adds the Pods that a Service or a PodDisruptionBudget selects.
func (m *family) gatherSelected() Coverage {
	selector, ok := conventions.PodSelector(m.parent.JSON())
	if !ok {
		return Complete
	}
	// A Service that has a ready endpoint works, whatever its other Pods do.
	serves := slices.ContainsFunc(m.node.Facts, func(f Fact) bool { return f.Kind == factEndpoints && f.Signal == conventions.Good })
	needsPods := !serves && !m.parent.deleting()
	live, blocked := 0, 0
	isBudget := m.parent.is("policy", "PodDisruptionBudget")
	var guarded evictees
	ports := podPorts{names: map[string]bool{}, numbers: map[string]bool{}}
	coverage := m.List(Query{Kind: "Pod", Namespace: m.parent.Ref.Namespace, Labels: selector}, func(pod Object) {
		state := m.add(pod, selected, roleIf(needsPods && !pod.deleting(), part))
		if !state.ended && !pod.deleting() {
			live++
			blocked += oneIf(serves && m.isStuck(state, pod))
			ports.add(pod)
			if isBudget && len(guarded) < m.kept {
				guarded = guarded.with(pod)
			}
		}
	})
	m.checkOverlap(selector, guarded)
	if live > 0 && coverage != Partial {
		for _, f := range ports.missing(m.parent) {
			m.node.add(f)
		}
	}
	if serves && blocked > 0 {
		m.node.add(Fact{Kind: factBlockedPods, Value: strconv.Itoa(blocked), Wanted: strconv.Itoa(live), Signal: conventions.Doubt})
	}
	f := Fact{Kind: factSelector, Name: cmp.Or(selector.String(), "{}"), Value: strconv.Itoa(live), Signal: conventions.Normal}
	switch {
	case live > 0:
	case coverage != Complete:
		f.Value = ""
	case m.parent.is("", "Service"):
		f.Signal = conventions.Bad
	}
	lacksEndpoints := slices.ContainsFunc(m.node.Facts, func(f Fact) bool { return f.Kind == factEndpoints && f.Unfinished && f.Wanted == "0" })
	if live == 0 && (coverage == Complete || lacksEndpoints) {
		f.Strength = conventions.Reason
	}
	m.node.add(f)
	hasNoPods := live == 0 && (coverage != Partial || lacksEndpoints)
	if hasNoPods && len(selector) > 0 {
		m.explainNoPods(selector)
	}
	return coverage
}

// explainNoPods adds the workloads that should have created the Pods, or else the most similar Pod.
func (m *family) explainNoPods(selector labelselector.Selector) {
	before := m.node.Related
	for _, kind := range workloadKinds {
		m.List(Query{Group: "apps", Kind: kind, Namespace: m.parent.Ref.Namespace, PodLabels: selector}, func(workload Object) {
			m.add(workload, creating, roleIf(!m.parent.deleting(), part))
		})
	}
	if m.node.Related == before && !m.brief {
		m.addClosestPod(selector)
	}
}

// addClosestPod gives the labels of the Pod that a selector was most likely meant to select.
func (m *family) addClosestPod(selector labelselector.Selector) {
	best, closest := 0, Fact{Kind: factClosest, Signal: conventions.Normal, Strength: conventions.Reason}
	m.List(Query{Kind: "Pod", Namespace: m.parent.Ref.Namespace}, func(pod Object) {
		labels := pod.field("metadata", "labels")
		if score := conventions.Likeness(selector, labels); score > best && !conventions.Selects(selector, labels) {
			best, closest.Name, closest.Value = score, pod.Ref.Name, conventions.Labels(labels)
		}
	})
	if best > 0 {
		m.node.add(closest)
	}
}

// countEndpoints judges a Service by its EndpointSlices, or else by its Endpoints.
func (m *family) countEndpoints() Coverage {
	service := m.parent.Ref
	if m.parent.text("spec", "type") == "ExternalName" {
		return Complete
	}
	ready, total, found := 0, 0, false
	readyOf, totalOf := map[string]int{}, map[string]int{} // with dual stack, each address type lists every Pod
	label := labelselector.Equal(serviceLabel, service.Name)
	coverage := m.List(Query{Group: "discovery.k8s.io", Kind: "EndpointSlice", Namespace: service.Namespace, Labels: label}, func(slice Object) {
		found = true
		m.add(slice, owned, bystander)
		// A slice has no ports if its Pods lack the port that the Service names.
		hasPorts := len(rawjson.Elements(slice.field("ports"))) > 0 || m.parent.field("spec", "ports") == nil
		family := slice.text("addressType")
		for _, endpoint := range rawjson.Elements(slice.field("endpoints")) {
			totalOf[family]++
			readyOf[family] += oneIf(hasPorts && rawjson.Text(endpoint, "conditions", "ready") != "false")
		}
		ready, total = max(ready, readyOf[family]), max(total, totalOf[family])
	})
	if !found {
		endpoints, missing := m.Get(conventions.Reference{Ref: conventions.Ref{Kind: "Endpoints", Namespace: service.Namespace, Name: service.Name}})
		found = missing == ""
		for _, subset := range rawjson.Elements(endpoints.field("subsets")) {
			addresses := len(rawjson.Elements(rawjson.Lookup(subset, "addresses")))
			ready += addresses
			total += addresses + len(rawjson.Elements(rawjson.Lookup(subset, "notReadyAddresses")))
		}
	}
	f := Fact{Kind: factEndpoints, Value: strconv.Itoa(ready), Wanted: strconv.Itoa(total), Signal: conventions.Bad}
	if ready > 0 {
		f.Signal = conventions.Good
	} else if !found && coverage != Complete {
		f = Fact{Kind: factEndpoints, Signal: conventions.Doubt}
	}
	m.node.add(f)
	return coverage
}

// checkServicePorts adds a fact for each port that a reference uses and its Service lacks.
func (s *State) checkServicePorts(r conventions.Reference, service Object) {
	have := map[string]bool{}
	for _, port := range rawjson.Elements(service.field("spec", "ports")) {
		have[rawjson.Text(port, "port")] = true
		have[rawjson.Text(port, "name")] = true
	}
	delete(have, "")
	if len(have) == 0 || service.text("spec", "type") == "ExternalName" {
		return
	}
	for _, wanted := range strings.Fields(r.Ports) {
		if !have[wanted] {
			// Some ingress controllers also accept the target port.
			s.add(Fact{Kind: factServicePort, Name: service.Ref.Name, Value: listOf(have), Wanted: wanted, Signal: conventions.Doubt, Strength: conventions.Reason})
		}
	}
}

// podPorts holds the container ports of the Pods that a Service selects.
type podPorts struct {
	names, numbers map[string]bool
	incomplete     bool // a container declares no port, so it can listen on any
}

func (p *podPorts) add(pod Object) {
	for _, field := range []string{"containers", "initContainers"} {
		for _, container := range rawjson.Elements(pod.field("spec", field)) {
			ports := rawjson.Elements(rawjson.Lookup(container, "ports"))
			p.incomplete = p.incomplete || field == "containers" && len(ports) == 0
			for _, port := range ports {
				p.names[rawjson.Text(port, "name")] = true
				p.numbers[rawjson.Text(port, "containerPort")] = true
			}
		}
	}
	delete(p.names, "")
	delete(p.numbers, "")
}

// missing returns facts about the target ports that no Pod has. A missing name blocks the Service if it has no
// other port. A missing number is only a hint, because a container can listen on a port that it does not declare.
func (p *podPorts) missing(service Object) (facts []Fact) {
	ports := rawjson.Elements(service.field("spec", "ports"))
	var undeclared []string
	for _, port := range ports {
		target := rawjson.Lookup(port, "targetPort")
		isName, text := rawjson.StartsWith(target, '"'), rawjson.Text(target)
		if target == nil {
			text = rawjson.Text(port, "port")
		}
		switch {
		case isName && !p.names[text]:
			facts = append(facts, Fact{Kind: factPort, Name: text, Value: listOf(p.names), Signal: conventions.Doubt, Strength: conventions.Failure})
		case !isName && !p.numbers[text]:
			undeclared = append(undeclared, text)
		}
	}
	switch len(ports) {
	case len(facts):
		for i := range facts {
			facts[i].Signal = conventions.Bad
		}
	case len(undeclared):
		// Clients of a headless Service choose the port themselves.
		if len(p.numbers) > 0 && !p.incomplete && service.text("spec", "clusterIP") != "None" {
			return []Fact{{Kind: factPortNumber, Value: listOf(p.numbers), Wanted: strings.Join(undeclared, ", "), Signal: conventions.Doubt, Strength: conventions.Reason}}
		}
	}
	return facts
}

func listOf(set map[string]bool) string { return strings.Join(slices.Sorted(maps.Keys(set)), ", ") }
