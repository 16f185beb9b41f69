package live

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/screen/live/feed"
)

// This file names kinds, and counts their objects, for the resource menu and the line beside it.

// pluralName returns a name such as "Deployments", or the resource's name if its kind is not known.
func (l *Live) pluralName(r feed.Resource) string {
	w := l.words()
	w.Kind, w.Resource = l.kindOf(r).Name, r.Name
	if w.Kind == "" {
		return r.Name
	}
	return w.Plural()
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
	w := l.words()
	w.Selected = false // the selector's field is beside the text
	var counts []string
	for i, s := range l.states() {
		if s.FIFO.Synced {
			counts = append(counts, w.Of(l.log.Informers[i]).Count(len(s.Store.Items)))
		}
	}
	return strings.Join(counts, l.t("join.list"))
}
