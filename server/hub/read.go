package hub

import (
	"cmp"
	"context"
	"slices"
	"sync"

	"github.com/informerscope/informerscope/internal/kube/objectpath"
	"github.com/informerscope/informerscope/server/gate"
)

// maxLists is how many different lists of one version are kept.
const maxLists = 64

// listKey is what makes two requests for a list alike.
type listKey struct{ namespace, labels, fields, view, paths string }

// madeList is a list that is made once.
type madeList struct {
	once sync.Once
	body *gate.Body
}

// List implements gate.Source. Every list is one page, as an API server answers for resourceVersion 0.
func (h *Hub) List(ctx context.Context, req gate.Request) (*gate.Body, error) {
	if parts := h.perNamespace(req); parts != nil {
		return h.listUnion(ctx, parts)
	}
	var body *gate.Body
	err := h.withSnapshot(ctx, req, func(s snapshot, sel *selection, made *madeList) {
		fresh := false
		made.once.Do(func() {
			s.objects = selected(s.objects, sel)
			made.body, fresh = s.body(), true
		})
		h.counts.listed(fresh)
		body = made.body
	})
	return body, err
}

// withSnapshot calls use, outside the lock, with all objects of the feed that serves req, the
// request's selection, and the cache entry for its response.
func (h *Hub) withSnapshot(ctx context.Context, req gate.Request, use func(snapshot, *selection, *madeList)) error {
	f, err := h.follow(ctx, req)
	if err != nil {
		return err
	}
	defer f.leave()
	q := req.Query
	sel, err := f.selection(req)
	switch {
	case err != nil:
		return err
	case q.Continue != "":
		return gate.ErrExpired // we gave no token
	}
	fields, err := objectpath.ParseList(q.Fields)
	if err != nil {
		return gate.ErrParameterValue
	}
	if err := f.reach(ctx, q.ResourceVersion); err != nil {
		return err
	}
	key := listKey{req.Namespace, q.LabelSelector, q.FieldSelector, q.View, q.Fields}
	if err := f.hold(ctx); err != nil {
		return err
	}
	if q.ResourceVersionMatch == "Exact" && number(q.ResourceVersion) != f.rv {
		f.mu.Unlock()
		return gate.ErrExpired
	}
	made := f.lists[key]
	if made == nil {
		made = &madeList{}
		if f.lists == nil {
			f.lists = map[listKey]*madeList{}
		}
		if len(f.lists) < maxLists {
			f.lists[key] = made
		}
	}
	s := snapshot{f.objects, f.rv, f.formFor(req), q.View, fields, &f.hub.fieldMasking, f.heard}
	f.lent = true
	f.mu.Unlock()
	use(s, sel, made)
	return nil
}

// selection returns the objects that req selects within the feed's namespace.
func (f *feed) selection(req gate.Request) (*selection, error) {
	req.Namespace = cmp.Or(req.Namespace, f.what.Namespace)
	return newSelection(req, f.metadata())
}

// metadata reports whether the objects are metadata alone.
func (f *feed) metadata() bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.form.Kind == metadataKind
}

const metadataKind = "PartialObjectMetadata"

// formFor returns the kind that objects have in the response to req. The caller holds f.mu.
func (f *feed) formFor(req gate.Request) Form {
	if req.Query.View == gate.ViewTyped && f.form.Kind == metadataKind {
		kind := req.Resource.Kind
		if api, ok := f.hub.Describe(req.Resource); ok {
			kind = api.Kind
		}
		return Form{Kind: kind, APIVersion: req.Resource.APIVersion(), Named: true}
	}
	return f.form
}

// Ready waits until req can be served from the cache. If the cache is not being updated,
// stale says why.
func (h *Hub) Ready(ctx context.Context, req gate.Request) (stale *gate.Problem, err error) {
	if parts := h.perNamespace(req); parts != nil {
		return h.allReady(ctx, parts)
	}
	f, err := h.follow(ctx, req)
	if err != nil {
		return nil, err
	}
	defer f.leave()
	if err := f.reach(ctx, req.Query.ResourceVersion); err != nil {
		return nil, err
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.trouble, nil
}

// Get implements gate.Source.
func (h *Hub) Get(ctx context.Context, req gate.Request) (*gate.Body, error) {
	f, err := h.follow(ctx, req)
	if err != nil {
		return nil, err
	}
	defer f.leave()
	if err := f.reach(ctx, req.Query.ResourceVersion); err != nil {
		return nil, err
	}
	key := req.Name
	if req.Namespace != "" {
		key = req.Namespace + "/" + req.Name
	}
	if err := f.hold(ctx); err != nil {
		return nil, err
	}
	defer f.mu.Unlock()
	i, found := f.find(key)
	if !found {
		return nil, gate.ErrNotFound
	}
	return gate.NewBody(f.objects[i].typed(nil, f.formFor(req)), f.heard), nil
}

// selected are the objects that sel has; the slice is the caller's.
func selected(objects []*Object, sel *selection) []*Object {
	return slices.DeleteFunc(slices.Clone(objects), func(o *Object) bool { return !sel.has(o) })
}
