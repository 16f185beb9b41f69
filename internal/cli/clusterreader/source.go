package clusterreader

import (
	"cmp"
	"errors"
	"net/url"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/fields"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/blocking"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/kube/conventions"
	"github.com/informerscope/informerscope/internal/kube/labelselector"
	"github.com/informerscope/informerscope/server/gate"
)

// Gaps implements blocking.Source.
func (r *Reader) Gaps() []blocking.Gap { return r.gaps }

// find returns the resource of a kind. With anyGroup, the only kind with that name will do.
func (r *Reader) find(group, kind string, anyGroup bool) (gate.Resource, bool) {
	var others []gate.Resource
	for _, of := range r.resources {
		if of.Kind == kind && of.Group == group {
			return of, true
		} else if of.Kind == kind {
			others = append(others, of)
		}
	}
	if anyGroup && len(others) == 1 {
		return others[0], true
	}
	return gate.Resource{}, false
}

// Kinds implements blocking.Source.
func (r *Reader) Kinds(name string) (kinds []conventions.Ref) {
	for _, of := range r.resources {
		if strings.EqualFold(of.Kind, name) {
			kinds = append(kinds, conventions.Ref{Group: of.Group, Kind: of.Kind})
		}
	}
	return kinds
}

// Now implements blocking.Source.
func (r *Reader) Now() time.Time { return time.Now() }

// Latest implements blocking.Source.
func (r *Reader) Latest() time.Time { return r.Now() }

// Get implements blocking.Source.
func (r *Reader) Get(ref conventions.Reference) (o blocking.Object, missing blocking.Missing) {
	o.Ref = changes.Ref(ref.Ref)
	of, served := r.find(ref.Group, ref.Kind, ref.AnyGroup)
	if !served && !ref.Guessed {
		r.noteUnserved(ref.Group, ref.Kind)
	}
	if !served || of.Namespaced && ref.Namespace == "" {
		return o, blocking.Unread
	}
	o.Ref.Group = of.Group
	if !of.Namespaced {
		o.Ref.Namespace = ""
	}
	got := r.cachedObject(of, o.Ref)
	switch {
	case got.err == nil:
		return got.object, ""
	case !errors.Is(got.err, gate.ErrNotFound):
		r.note(of.String(), got.err, r.canI("get", of, ref.Namespace))
	case !ref.Guessed || of.Group == ref.Group:
		return o, blocking.Gone
	}
	return o, blocking.Unread
}

// cachedObject reads an object once, unless it has been listed.
func (r *Reader) cachedObject(of gate.Resource, ref changes.Ref) response {
	if all := r.lists[listKey(of, ref.Namespace, nil)]; all != nil && all.coverage == blocking.Complete {
		if o, found := all.Object(ref); found {
			return response{object: o}
		}
		return response{err: gate.ErrNotFound}
	}
	got, known := r.objects[ref]
	if !known {
		got.object, got.err = r.get(of, ref.Namespace, ref.Name)
		r.objects[ref] = got
	}
	return got
}

func listKey(of gate.Resource, namespace string, query url.Values) string {
	return collection(of, namespace) + "?" + query.Encode()
}

// cached lists whole objects once, however often it is called. The result can have more than the query selects.
func (r *Reader) cached(of gate.Resource, namespace string, query url.Values) *listing {
	key := listKey(of, namespace, query)
	l := cmp.Or(r.lists[key], r.lists[listKey(of, namespace, nil)])
	if l == nil {
		l = &listing{}
		l.coverage = r.list(of, namespace, query, wholeObjects, l.Add)
		r.lists[key] = l
	}
	return l
}

// require returns the resource of a kind, or else adds a gap.
func (r *Reader) require(group, kind string) (gate.Resource, bool) {
	of, served := r.find(group, kind, false)
	if !served && !r.noteUnserved(group, kind) {
		r.note(kind, errors.New("the API server does not serve this kind"), "")
	}
	return of, served
}

// Dependents implements blocking.Source. A dependent is in its owner's namespace, if that has one.
func (r *Reader) Dependents(owner blocking.Object, each func(blocking.Object)) (coverage blocking.Coverage) {
	var resources []gate.Resource
	switch kind, isWorkload := blocking.OwnedKind(owner.Ref.Group, owner.Ref.Kind); {
	case owner.Ref.Is("", "Pod"):
	case isWorkload:
		of, served := r.require(kind.Group, kind.Kind)
		if !served {
			return blocking.Partial
		}
		resources = append(resources, of)
	default:
		resources, coverage = r.resourcesOwnedBy(owner)
	}
	// Without their hashes, all ReplicaSets of a Deployment share one list of Pods.
	selector, _ := conventions.PodSelector(owner.JSON())
	selector = slices.DeleteFunc(selector, func(r labelselector.Requirement) bool { return r.Key == "pod-template-hash" })
	for _, of := range resources {
		l := r.cached(of, owner.Ref.Namespace, queryOf(blocking.Query{Labels: selector}))
		l.Dependents(owner, each)
		coverage = max(coverage, l.coverage)
	}
	for _, of := range r.resourcesOfHolder(owner) { // their objects lack the labels of the Pods
		r.cached(of, owner.Ref.Namespace, url.Values{}).Dependents(owner, each)
	}
	return coverage
}

func queryOf(q blocking.Query) url.Values {
	query := url.Values{}
	if len(q.Labels) > 0 {
		query.Set("labelSelector", q.Labels.String())
	}
	if q.Node != "" {
		query.Set("fieldSelector", "spec.nodeName="+fields.EscapeValue(q.Node))
	}
	return query
}

// List implements blocking.Source.
func (r *Reader) List(q blocking.Query, each func(blocking.Object)) blocking.Coverage {
	if q.Kind == "" {
		return r.scan(q.Namespace, func(of gate.Resource) blocking.Coverage {
			return r.list(of, q.Namespace, url.Values{}, wholeObjects, each)
		})
	}
	of, served := r.require(q.Group, q.Kind)
	if !served {
		return blocking.Partial
	}
	l := r.cached(of, q.Namespace, queryOf(q))
	l.List(q, each)
	return l.coverage
}
