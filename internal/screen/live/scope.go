package live

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/screen/live/feed"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// serverScope is the part of the server's info that says where to start and what is allowed.
type serverScope struct {
	Start struct {
		Resource  string `json:"resource"`
		Namespace string `json:"namespace"`
	} `json:"start"`
	Namespaces   []string `json:"namespaces"` // empty allows all
	Warnings     int      `json:"warnings"`   // of the "Who changes what" screen
	Actions      []string `json:"actions"`    // that this client can perform on the demo cluster
	MetadataOnly bool     `json:"metadataOnly"`
	// Resources has the kinds, which [Resource] lacks.
	Resources []trace.Source `json:"resources"`
}

// picker chooses the resource, the namespace and the label selector.
type picker struct {
	shared
	droppedNamespace string // that was chosen before a cluster-wide resource
}

// applyDefaults chooses the first view if the link names no resource.
func (p *picker) applyDefaults() {
	kinds, _ := p.live.parseKinds(p.live.resources()) // the server's info can complete the names of a link
	p.live.setKinds(kinds)
	start, err := feed.ParseResource(p.live.scope.Start.Resource)
	if err != nil || p.live.Link.Resource != "" {
		return
	}
	p.live.setKinds(p.live.defaultKinds(start))
	p.live.access.isDefault = !p.live.Link.refersToPods()
	p.live.access.isGuess = p.defaultNamespace(p.live.scope.Start.Namespace)
}

// defaultNamespace narrows all namespaces to ns, and reports whether it did.
func (p *picker) defaultNamespace(ns string) bool {
	if p.live.Res.Namespace != "" || !feed.IsName(ns) || p.live.hasNoNamespace() {
		return false
	}
	p.live.Res.Namespace, p.live.Link.Namespace = ns, ns
	return true
}

// offer adds namespaces to the picker, unless the server restricts the choice.
func (p *picker) offer(namespaces ...string) {
	all := slices.Clone(p.live.scope.Namespaces)
	if len(all) == 0 {
		all = slices.Concat(p.live.Namespaces, namespaces)
	}
	slices.Sort(all)
	p.live.Namespaces = slices.DeleteFunc(slices.Compact(all), func(ns string) bool { return ns == "" })
}

func (m Select) apply(l *Live) {
	l.Link.Selector = strings.TrimSpace(m.Selector)
	Choose{l.resources(), l.Res.Namespace}.apply(l)
}

// Source describes the watched resource. Summaries have no object bodies.
func (l *Live) Source() trace.Source {
	for _, s := range l.scope.Resources {
		if s.Group == l.Res.Group && s.Version == l.Res.Version && s.Resource == l.Res.Name {
			s.Namespace, s.MetadataOnly = l.Res.Namespace, true
			return s
		}
	}
	return trace.Source{}
}

// Warnings returns the number of warnings that the server has found in the chosen namespace.
func (l *Live) Warnings() int {
	if l.Res.Namespace != "" {
		return l.Info.NamespaceWarnings[l.Res.Namespace]
	}
	return l.scope.Warnings
}

// lastingTroubles stay until somebody grants or installs something. A resource that has one is greyed.
var lastingTroubles = []string{"UpstreamForbidden", "NotFound", "UpstreamNotWatchable"}

// barred returns why the server cannot follow a resource, or "".
func (p *picker) barred(r Resource) string {
	watched := feed.Resource{Group: r.Group, Version: r.Version, Name: r.Resource}
	if r.Namespaced {
		watched.Namespace = p.live.Res.Namespace
	}
	why := p.live.Trouble(watched)
	if !slices.Contains(lastingTroubles, why) {
		return ""
	}
	return p.t("live.barred." + why)
}

// spaces fills the picker; an account that may not list them types one instead.
func (p *picker) spaces(m effect.Got) {
	const maxOffered = 5000
	items, _, err := feed.DecodeList(m.Body)
	if m.Code != 200 || err != nil || len(items) > maxOffered {
		return
	}
	var namespaces []string
	for _, o := range items {
		namespaces = append(namespaces, o.Name)
	}
	p.offer(namespaces...)
}

// unspace leaves the namespace out where the resource belongs to none, and says so.
func (p *picker) unspace() {
	ns := p.live.Res.Namespace
	p.droppedNamespace = ""
	if ns == "" || !p.live.hasNoNamespace() {
		return
	}
	p.say(tell.Message("live.noNamespace", "res", p.live.Res.Name, "ns", ns), false)
	p.live.Res.Namespace, p.live.Link.Namespace, p.droppedNamespace = "", "", ns
	p.emit(effect.Clear{Act: "namespace"}) // what was typed stays in a field until it is taken out
}

// Filters returns the fields that choose the objects.
func (p *picker) Filters() *dom.Node {
	everywhere := "live.allNamespaces"
	if p.live.hasNoNamespace() {
		everywhere = "live.cluster"
	}
	namespace := dom.Input().Type("text").DataSet("act", "namespace").Value(p.live.Res.Namespace).Placeholder(p.t(everywhere)).
		Disabled(p.live.hasNoNamespace()).List("namespaces").Attr("autocomplete", "off").Attr("autocapitalize", "off").
		OnChange(dom.Typed(func(v string) dom.Msg { return Choose{p.live.resources(), strings.TrimSpace(v)} }))
	namespaces := dom.Each(p.live.Namespaces, func(i int) *dom.Node { return dom.Option().Value(p.live.Namespaces[i]).Text(p.live.Namespaces[i]) })
	selector := dom.Input().Type("text").DataSet("act", "selector").Value(p.live.Link.Selector).Placeholder(p.t("live.selector.example")).
		Attr("autocomplete", "off").Attr("autocapitalize", "off").Spellcheck(false).
		OnChange(dom.Typed(func(v string) dom.Msg { return Select{v} }))
	field := func(label string, control ...*dom.Node) *dom.Node {
		return dom.Label().Body(dom.Span().Text(p.t(label))).Append(control...)
	}
	return dom.Div().Class("live-filters").Body(
		field("live.resource", p.resourceMenu()),
		field("live.namespace", namespace, dom.DataList().ID("namespaces").Body(namespaces...)),
		field("live.selector", selector))
}

// choice returns the message that selects a resource in the namespace that was chosen last.
func (p *picker) choice(resource string) Choose {
	if p.live.hasNoNamespace() {
		return Choose{resource, p.droppedNamespace}
	}
	return Choose{resource, p.live.Res.Namespace}
}

func (p *picker) resourceMenu() *dom.Node {
	chosen := p.live.resources()
	menu := dom.Select().DataSet("act", "resource").DataSet("chain", p.live.isChain()).OnChange(dom.Typed(func(v string) dom.Msg { return p.choice(v) }))
	isOffered := !p.live.isChain() && p.live.isServed(p.live.Res)
	menu.On("focus", dom.Send(findOwners{}))
	for _, chain := range p.live.menuChains() {
		menu.Append(dom.Option().Value(chain.resources).Selected(chain.resources == chosen).Text(chain.name))
		isOffered = isOffered || chain.resources == chosen
	}
	if !isOffered {
		menu.Append(dom.Option().Value(chosen).Selected(true).Text(p.live.choiceName()))
	}
	for _, r := range p.live.Info.Resources {
		option := dom.Option().Value(r.String()).Selected(r.String() == chosen).Text(r.String())
		if why := p.barred(r); why != "" {
			option.Class("barred").Text(p.t("join.of", "a", r.String(), "b", why))
		}
		menu.Append(option)
	}
	return menu
}
