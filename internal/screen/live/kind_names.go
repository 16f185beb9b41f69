package live

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/wasm/feed"
	"github.com/informerscope/informerscope/wasm/text"
)

// This file names kinds, and counts their objects, for the resource menu and the line beside it.

// pluralName returns a name such as "NetworkPolicies". It takes the capitals from the kind and the ending from the
// resource, because a CRD chooses its own plural. Chinese has no plural.
func (l *Live) pluralName(r feed.Resource) string {
	kind := l.kindOf(r).Name
	if l.env.Teller().Lang == "zh" {
		return text.Visible(cmp.Or(kind, r.Name))
	}
	shared := 0
	for shared < min(len(kind), len(r.Name)) && strings.EqualFold(kind[shared:shared+1], r.Name[shared:shared+1]) {
		shared++
	}
	return text.Visible(kind[:shared] + r.Name[shared:])
}

// distinctName returns the plural name, with the API group if another served resource has the same kind.
func (l *Live) distinctName(r feed.Resource) string {
	kind := l.kindOf(r).Name
	isNamesake := func(s trace.Source) bool { return s.Kind == kind && s.Group != r.Group }
	if r.Group != "" && slices.ContainsFunc(l.scope.Resources, isNamesake) {
		return l.pluralName(r) + "." + r.Group
	}
	return l.pluralName(r)
}

// countsByKind returns a text such as "12 Deployments, 14 ReplicaSets, 61 Pods" for the moment that is shown. It is
// "" unless a chain has a list. A kind without a list is left out, because its count is not known.
func (l *Live) countsByKind() string {
	if !l.isChain() || l.world == nil {
		return ""
	}
	var counts []string
	for i, s := range l.states() {
		if !s.FIFO.Synced {
			continue
		}
		r := l.clients[i].res
		singular := text.Visible(cmp.Or(l.kindOf(r).Name, r.Name))
		counts = append(counts, l.t("menu.count", "n", strconv.Itoa(len(s.Store.Items)), "kind", singular, "kinds", l.pluralName(r)))
	}
	return strings.Join(counts, l.t("menu.count.between"))
}
