package blocking

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/kube/conventions"
	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

// isHeldBack reports whether an object is suspended or gated. The controller that holds it back, such as a job
// queue, often gives its reason in a dependent.
func (s State) isHeldBack() bool { return s.Stage == Suspended || slices.ContainsFunc(s.Facts, isGate) }

// HolderDomains returns the domains in the labels, annotations and gates of a suspended Job or a gated Pod. They
// suggest the API groups of the controller that holds it back. For other objects, it returns nil.
func (o Object) HolderDomains() (domains []string) {
	gates := rawjson.Elements(o.field("spec", "schedulingGates"))
	isSuspendedJob := o.is("batch", "Job") && o.text("spec", "suspend") == "true"
	isGatedPod := o.is("", "Pod") && len(gates) > 0
	if !isSuspendedJob && !isGatedPod {
		return nil
	}
	add := func(key string) {
		if domain, _, ok := strings.Cut(key, "/"); ok {
			domains = append(domains, domain)
		}
	}
	for _, gate := range gates {
		add(rawjson.Text(gate, "name"))
	}
	for _, field := range []string{"labels", "annotations"} {
		for m := range rawjson.Members(o.field("metadata", field)) {
			add(string(m.Name()))
		}
	}
	return domains
}

// objection returns the fact that can say why a custom resource waits although its verdict is unknown, or the zero
// Fact. The meaning of the fact is uncertain, so it is quoted and followed, but changes no verdict.
func (s State) objection() Fact {
	if s.Stage != Stage(conventions.Unknown) || !conventions.IsCustom(s.Object.Group) {
		return Fact{}
	}
	for _, f := range s.Facts {
		isUnfamiliar := f.Kind == conventions.FactCondition && f.Signal == conventions.Neutral && f.Path == ""
		isUnmet := isUnfamiliar && (f.Value != "True" || conventions.ReportsWaiting(f.Reason, f.Message))
		if (isUnmet || mayBeProblem(f)) && givesReason(f) && !conventions.ReportsSuccess(f.Reason, explanation(f)) {
			return f
		}
	}
	return Fact{}
}

func givesReason(f Fact) bool { return f.Reason != "" || explanation(f) != "" }

func (s State) hasObjection() bool { return s.objection().Kind != "" }

// objector returns a dependent that says why an object waits, if the object itself does not.
func (n Node) objector() (dependent Node, ok bool) {
	i := slices.IndexFunc(n.Others, func(other Node) bool { return other.Relation == owned && other.hasObjection() })
	hasOwnReason := !n.isHeldBack() && n.ownStrength() >= conventions.Reason
	if i < 0 || hasOwnReason {
		return Node{}, false
	}
	return n.Others[i], true
}

// objections writes an object's objection, and then the reasons of the objects that it leads to.
func (p *printer) objections(group []Node, indent int) {
	n := group[0]
	p.link(indent, n.Object, explain.Join(p.title(group, false), p.fact(n.objection(), false)))
	p.bestEvent(n, indent+1)
	for _, next := range n.Others {
		_, isSuspect := next.suspicion()
		if isSuspect && (next.hasObjection() || next.hasProblem()) {
			p.suspect([]Node{next}, indent+1)
			return
		}
	}
}
