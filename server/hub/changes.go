package hub

import (
	"bytes"
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changefeed"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/kube/rawjson"
	"github.com/informerscope/informerscope/server/gate"
)

// keepChanges is how long an object's history is kept after its last change.
const keepChanges = 5 * time.Minute

// diagnosis returns the tracker of changes. It starts on first use, so a hub that serves only API clients
// does not pay for it.
func (h *Hub) diagnosis() *changefeed.Feed {
	if d := h.tracked.Load(); d != nil {
		return d
	}
	if h.tracked.CompareAndSwap(nil, changefeed.Live(keepChanges)) {
		h.mu.Lock()
		defer h.mu.Unlock()
		for _, f := range h.feeds {
			f.mu.Lock()
			if f.synced {
				f.trackList(false)
			}
			f.mu.Unlock()
		}
	}
	return h.tracked.Load()
}

// Warnings returns the number of current warnings about the resources that are being followed.
func (h *Hub) Warnings() (n int) { return h.diagnosis().WarningCounts()[""] }

// NamespaceWarnings returns the number of current warnings that Changes lists, for each namespace that has any.
func (h *Hub) NamespaceWarnings() map[string]int {
	counts := maps.Clone(h.diagnosis().WarningCounts())
	delete(counts, "")
	return counts
}

// Changes returns who changes what in all served resources, with the history of one object. It starts to
// follow those resources, and does not wait for their lists. It covers only one namespace, unless chosen is "".
// The summary has a notice if that namespace cannot be watched.
func (h *Hub) Changes(ctx context.Context, chosen string, object int) changes.Summary {
	s, info := h.diagnosis().SummaryIn(chosen, object), h.up.Info(ctx)
	s.Origin.Name, s.Origin.Resources = info.Context, map[string]string{}
	s.Origin.Demo = info.Source == "demo"
	problems := changes.New() // it joins notices
	for _, n := range s.Notices {
		problems.Notify(n)
	}
	namespaces := h.namespaces
	if len(namespaces) == 0 {
		namespaces = []string{info.Start.Namespace} // used only if all namespaces are forbidden
	}
	if chosen != "" && !slices.Contains(namespaces, chosen) {
		namespaces = append(slices.Clone(namespaces), chosen)
	}
	impatient, cancel := context.WithCancel(ctx)
	cancel()
	served := h.Resources()
	for _, r := range slices.Concat(served, h.unserved()) {
		for _, namespace := range namespaces {
			if !r.Namespaced {
				namespace = ""
			}
			f, err := h.follow(impatient, gate.Request{Resource: r, Namespace: namespace})
			if err == nil {
				f.mu.Lock()
				if kind := f.kind(); slices.Contains(served, r) {
					s.Origin.Resources[kind.Group()+"/"+kind.Kind] = strings.TrimPrefix(r.APIVersion()+"/"+r.Resource, "v1/")
				}
				if f.trouble != nil {
					err = f.trouble
				}
				f.mu.Unlock()
				f.leave()
			}
			if p, ok := err.(*gate.Problem); ok {
				problems.Notify(changes.Notice{Reason: changes.NoticeFailed, Subject: r.String(), Detail: p.Text})
			} else if err != nil { // the first list has not arrived
				problems.Notify(changes.Notice{Reason: changes.ScanPending, Subject: r.String()})
			}
		}
	}
	s.Notices = problems.Summary(0).Notices
	return s
}

// unserved returns the resources that the Upstream offers only for the diagnosis, if it has an Unserved method.
func (h *Hub) unserved() []gate.Resource {
	if up, ok := h.up.(interface{ Unserved() []gate.Resource }); ok {
		return up.Unserved()
	}
	return nil
}

// kind returns the type of the feed's objects, even if they are served as metadata.
func (f *feed) kind() changes.Type {
	r := f.what.Resource
	if api, ok := f.hub.Describe(r); ok && r.Kind == "" {
		r.Kind = api.Kind
	}
	return changes.Type{APIVersion: r.APIVersion(), Kind: r.Kind}
}

// trackList tells the tracker about a new list. The caller holds f.mu.
func (f *feed) trackList(gap bool) {
	d := f.hub.tracked.Load()
	if d == nil {
		return
	}
	kind := f.kind()
	d.Do(func(t *changes.Tracker) {
		t.StartWatch(kind, f.what.Namespace, time.Now())
		t.Gap(kind, f.what.Namespace)
		if gap {
			t.Notify(changes.Notice{Reason: changes.NoticeGap, Subject: f.what.Resource.String()})
		}
		for _, o := range f.objects {
			if !bytes.Contains(o.body, []byte(`"deletionTimestamp"`)) {
				continue
			}
			if deleting, err := changes.ParseObject(o.body, kind); err == nil {
				t.Listed(deleting)
			}
		}
	})
}

// untrack makes the tracker forget the states of objects that are no longer followed.
func (f *feed) untrack() {
	if d := f.hub.tracked.Load(); d != nil {
		kind := f.kind()
		d.Do(func(t *changes.Tracker) {
			t.StopWatch(kind, f.what.Namespace)
			t.Gap(kind, f.what.Namespace)
		})
	}
}

// track tells the tracker about an event that the feed has not stored yet.
func (f *feed) track(e Event) {
	d := f.hub.tracked.Load()
	if d == nil || e.Type != added && e.Type != modified && e.Type != deleted {
		return
	}
	body := e.Object.body
	if e.ManagedFields != "" {
		meta := slices.Concat([]byte(`{"managedFields":`+e.ManagedFields+`,`), rawjson.Lookup(body, "metadata")[1:])
		body = rawjson.Rewrite(body, map[string][]byte{"metadata": meta})
	}
	object, err := changes.ParseObject(body, f.kind())
	if err != nil {
		return
	}
	event := changes.Event{Type: e.Type, At: time.Now(), Object: object}
	f.mu.Lock()
	if i, found := f.find(e.Object.key); found {
		event.Previous = f.objects[i].body
	}
	f.mu.Unlock()
	d.Do(func(t *changes.Tracker) { t.Add(event) })
}
