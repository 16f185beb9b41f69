package hub

import (
	"cmp"
	"context"
	"slices"

	"github.com/informerscope/informerscope/server/gate"
)

// perNamespace splits a list across all namespaces into one request per served namespace, in key
// order. It returns nil for any other request. Live mode's views are not split, because Live goes
// on to watch what it lists.
func (h *Hub) perNamespace(req gate.Request) (parts []gate.Request) {
	q := req.Query
	if len(h.namespaces) < 2 || req.Namespace != "" || q.Watch || q.View == gate.ViewCount || q.View == gate.ViewSummary {
		return nil
	}
	for _, req.Namespace = range h.namespaces {
		parts = append(parts, req)
	}
	slices.SortFunc(parts, func(a, b gate.Request) int { return cmp.Compare(a.Namespace+"/", b.Namespace+"/") })
	return parts
}

// allReady is Ready for several requests.
func (h *Hub) allReady(ctx context.Context, parts []gate.Request) (stale *gate.Problem, err error) {
	for _, req := range parts {
		p, err := h.Ready(ctx, req)
		if err != nil {
			return nil, err
		}
		stale = cmp.Or(stale, p)
	}
	return stale, nil
}

// listUnion joins the lists of several namespaces. The result has the resource version and the age
// of the oldest list.
func (h *Hub) listUnion(ctx context.Context, parts []gate.Request) (*gate.Body, error) {
	var all snapshot
	for i, req := range parts {
		err := h.withSnapshot(ctx, req, func(s snapshot, sel *selection, _ *madeList) {
			s.objects = append(all.objects, selected(s.objects, sel)...)
			if i > 0 {
				s.rv = min(s.rv, all.rv)
				if all.heard.Before(s.heard) {
					s.heard = all.heard
				}
			}
			all = s
		})
		if err != nil {
			return nil, err
		}
	}
	h.counts.listed(true)
	return all.body(), nil
}
