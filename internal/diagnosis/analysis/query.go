package analysis

import (
	"cmp"
	"slices"
	"sort"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
)

// ControllerOf returns the controller of a component, or 0.
func (a *Analysis) ControllerOf(id trace.ComponentID) ControllerID {
	if int(id) >= len(a.components) {
		return 0
	}
	return a.components[id].controller
}

// KeyOf returns a controller's key with that name, or 0.
func (a *Analysis) KeyOf(c ControllerID, name trace.ID) KeyID {
	return KeyID(a.keys[pair(uint32(c), uint32(name))])
}

// KeyName returns the text of a key.
func (a *Analysis) KeyName(k KeyID) string { return a.Rec.Text(a.Keys[k].Name) }

// Busiest returns the keys of a controller, or of all controllers for 0, with the most reconciled first.
func (a *Analysis) Busiest(c ControllerID) []KeyID {
	return a.busiest(func(k KeyID) bool { return c == 0 || a.Keys[k].Controller == c })
}

func (a *Analysis) busiest(match func(KeyID) bool) []KeyID {
	var keys []KeyID
	for k := KeyID(1); int(k) < len(a.Keys); k++ {
		if match(k) {
			keys = append(keys, k)
		}
	}
	sort.Slice(keys, func(i, j int) bool {
		return cmp.Or(len(a.Keys[keys[j]].Reconciles)-len(a.Keys[keys[i]].Reconciles), int(keys[i])-int(keys[j])) < 0
	})
	return keys
}

// minIDPrefix is the shortest start of a reconcileID that Search accepts.
const minIDPrefix = 8

// Search returns up to limit keys that contain query, ignoring case, busiest first. If there are none
// and query is a reconcileID or the start of one, it returns that reconcile and its key.
func (a *Analysis) Search(query string, limit int) ([]KeyID, ReconcileID) {
	query = strings.ToLower(strings.TrimSpace(query))
	keys := a.busiest(func(k KeyID) bool {
		return strings.Contains(strings.ToLower(a.KeyName(k)), query) || strings.Contains(strings.ToLower(a.KeyLabel(k)), query)
	})
	for id := 1; len(keys) == 0 && query != "" && id < len(a.Reconciles); id++ {
		r := &a.Reconciles[id]
		if text := a.Rec.Text(r.ID); text == query || len(query) >= minIDPrefix && strings.HasPrefix(text, query) {
			return []KeyID{r.Key}, ReconcileID(id)
		}
	}
	return keys[:min(limit, len(keys))], 0
}

// Between returns the part of a key's reconciles that was queued or running between two times. For a
// controller's list, it can omit reconciles that overlap the range but start outside it.
func (a *Analysis) Between(list []ReconcileID, from, to int64) []ReconcileID {
	i, j := a.startedBefore(list, from), sort.Search(len(list), func(i int) bool { return a.At(a.Reconciles[list[i]].Start) > to })
	for i > 0 && a.Until(a.Reconciles[list[i-1]].End) >= from {
		i--
	}
	for j < len(list) && a.At(a.Reconciles[list[j]].Ready) <= to {
		j++
	}
	return list[i:max(i, j)]
}

func (a *Analysis) startedBefore(list []ReconcileID, at int64) int {
	return sort.Search(len(list), func(i int) bool { return a.At(a.Reconciles[list[i]].Start) >= at })
}

// Histogram counts the reconciles that started in equal parts of a time range, which includes both
// ends. Controller 0 means all.
func (a *Analysis) Histogram(c ControllerID, from, to int64, buckets int) []int {
	before := func(at int64) int {
		if c != 0 {
			return a.startedBefore(a.Controllers[c].Reconciles, at)
		}
		return sort.Search(len(a.Reconciles)-1, func(i int) bool { return a.At(a.Reconciles[i+1].Start) >= at })
	}
	counts, seen := make([]int, buckets), before(from)
	for i := range counts {
		n := before(to + 1 - int64(float64(to-from)*float64(buckets-1-i)/float64(buckets)))
		counts[i], seen = n-seen, n
	}
	return counts
}

// CausesOf returns the requests that a reconcile served, in the order in which they became ready.
func (a *Analysis) CausesOf(r ReconcileID) (list []CauseID) {
	for id := a.Reconciles[r].cause; id != 0; id = a.Causes[id].next {
		list = append(list, id)
	}
	slices.Reverse(list)
	return list
}

// WritesOf returns a reconcile's writes in order.
func (a *Analysis) WritesOf(r ReconcileID) (list []WriteID) {
	for id := a.Reconciles[r].write; id != 0; id = a.Writes[id].next {
		list = append(list, id)
	}
	slices.Reverse(list)
	return list
}

// ReadsOf returns a reconcile's cache reads in order.
func (a *Analysis) ReadsOf(r ReconcileID) (list []ReadID) {
	for id := a.Reconciles[r].read; id != 0; id = a.Reads[id].next {
		list = append(list, id)
	}
	slices.Reverse(list)
	return list
}

// Pending returns the requests for a key that are ready or delayed just after an event, oldest first.
func (a *Analysis) Pending(k KeyID, at Seq) (list []CauseID) {
	for _, id := range a.Keys[k].Causes {
		c := &a.Causes[id]
		if c.Seq > at {
			break
		}
		if over := cmp.Or(a.Reconciles[c.Reconcile].Start, c.Dropped); over == 0 || over > at {
			list = append(list, id)
		}
	}
	return list
}

// ReconcileAt returns the last reconcile of a key that started at or before an event, or 0.
func (a *Analysis) ReconcileAt(k KeyID, at Seq) ReconcileID {
	list := a.Keys[k].Reconciles
	if i := sort.Search(len(list), func(i int) bool { return a.Reconciles[list[i]].Start > at }); i > 0 {
		return list[i-1]
	}
	return 0
}

// Chain returns up to limit causes, going backwards: the first known cause of r, then that of the
// reconcile behind it, and so on. Use CausesOf for the requests that were merged along the way.
func (a *Analysis) Chain(r ReconcileID, limit int) (chain []CauseID) {
	for r != 0 && len(chain) < limit {
		first := a.Reconciles[r].cause
		for id := first; id != 0; id = a.Causes[id].next {
			if a.Causes[id].Kind != ByUnknown {
				first = id
			}
		}
		chain, r = append(chain, first), a.Link(first).From
	}
	return chain
}

// Ignored returns the last handler calls up to an event that enqueued nothing, oldest first. It selects
// calls about an object with the given key and about objects that it controls; 0 selects all.
func (a *Analysis) Ignored(object trace.ID, at Seq, limit int) (list []CallID) {
	key := a.Rec.Text(object)
	slash := strings.IndexByte(key, '/') + 1
	name, _ := a.Rec.Lookup(key[slash:])
	for id := len(a.Calls) - 1; id > 0 && len(list) < limit; id-- {
		c := &a.Calls[id]
		if c.Enqueued > 0 || c.End == 0 || c.End > at {
			continue
		}
		if object == 0 || c.Object == object ||
			name != 0 && a.Rec.Meta(a.Changes[c.Change].Value).OwnerName == name && strings.HasPrefix(a.Rec.Text(c.Object), key[:slash]) {
			list = append(list, CallID(id))
		}
	}
	slices.Reverse(list)
	return list
}

// Source says who made the change behind a watch event.
type Source uint8

// The sources.
const (
	UnknownSource   Source = iota
	OwnWrite               // a reconcile of the same controller
	OtherController        // of the same process
	SameProcess            // code outside any reconcile
	OtherClient
)

func (s Source) String() string {
	return [...]string{"unknown", "own-write", "other-controller", "same-process", "other-client"}[s]
}

// Trigger is a class of causes.
type Trigger struct {
	Kind     CauseKind
	Source   Source            // for ByEvent
	Informer trace.ComponentID // for ByEvent
	By       ControllerID      // for OtherController
	Site     trace.ID          // for ByAdd
	Manager  string            // for OtherClient, if known
	Count    int               // reconciles with such a cause; a reconcile can count for several triggers
	Probable int               // those of them whose link to a write of this process is only probable
}

// TriggerOf returns the class of a cause, without a count.
func (a *Analysis) TriggerOf(id CauseID) Trigger {
	c := &a.Causes[id]
	t := Trigger{Kind: c.Kind}
	if c.Kind == ByAdd {
		t.Site = c.Site
	}
	if c.Kind != ByEvent {
		return t
	}
	l := a.Link(id)
	t.Informer = a.firstLike(a.Rec.ComponentOf(a.Calls[c.Call].Listener))
	switch by := a.Keys[a.Reconciles[l.From].Key].Controller; {
	case l.Confidence == Unknown:
	case l.Write == 0:
		t.Source, t.Manager = OtherClient, a.Manager(l.Change)
	case by == 0:
		t.Source = SameProcess
	case by == a.Keys[c.Key].Controller:
		t.Source = OwnWrite
	default:
		t.Source, t.By = OtherController, by
	}
	return t
}

// Triggers returns what caused a controller's reconciles, most frequent first.
func (a *Analysis) Triggers(c ControllerID) []Trigger {
	return a.TriggersOf(a.Controllers[c].Reconciles)
}

// TriggersOf returns what caused some reconciles, most frequent first.
func (a *Analysis) TriggersOf(reconciles []ReconcileID) (list []Trigger) {
	index, sites := map[Trigger]int{}, map[trace.Frame]trace.ID{}
	var counted []ReconcileID // the last reconcile of each trigger
	for _, r := range reconciles {
		for id := a.Reconciles[r].cause; id != 0; id = a.Causes[id].next {
			t := a.TriggerOf(id)
			if t.Site != 0 { // one line can have many site IDs
				frame := a.Frame(t.Site)
				t.Site = cmp.Or(sites[frame], t.Site)
				sites[frame] = t.Site
			}
			i, ok := index[t]
			if !ok {
				i, index[t] = len(list), len(list)
				list, counted = append(list, t), append(counted, 0)
			}
			if counted[i] != r {
				counted[i] = r
				list[i].Count++
				if t.Source != OtherClient && t.Source != UnknownSource && a.Link(id).Confidence == Probable {
					list[i].Probable++
				}
			}
		}
	}
	sort.SliceStable(list, func(i, j int) bool { return list[i].Count > list[j].Count })
	return list
}

// ObjectKind names the objects of an informer or a resource: "Pod", or "pods" if the kind is unknown.
func (a *Analysis) ObjectKind(id trace.ComponentID) string {
	all := a.Rec.Components()
	c := all[id]
	for i := 0; i < len(all) && c.ObjectKind == "" && c.Resource != ""; i++ {
		if all[i].Resource == c.Resource {
			c.ObjectKind = all[i].ObjectKind
		}
	}
	return cmp.Or(c.ObjectKind, builtInKind(c.Resource), c.Resource, c.Name)
}
