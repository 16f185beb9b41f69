package liveindex

import (
	"encoding/json"
	"errors"
	"slices"

	"github.com/informerscope/informerscope/core/cluster"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/kube/objectpath"
	"github.com/informerscope/informerscope/internal/kube/rawjson"
	"github.com/informerscope/informerscope/internal/screen/live/feed"
	"github.com/informerscope/informerscope/internal/story/tell"
)

const (
	maxSharedBytes = 1 << 20 // of the contents that a Tracker remembers
	maxSamples     = 8       // objects that are fetched to correct a path
	maxKeys        = 100     // of a map at which a path ends
)

// Tracker follows the objects of one informer. It counts their entries, and finds out why an index is
// empty. A Tracker with only List set is ready to use.
type Tracker struct {
	List

	shared      map[string]content
	sharedBytes int
	entries     map[objectName]int // of each watched object
	total       int                // the sum of entries
	hints       [MaxIndexes]hint   // in the order of List
	sampled     bool
	owners      map[string]string // the Content of the objects of each owner; nil until an object has one
	rejection   tell.Saying       // why the form did not add an index
}

type objectName struct{ namespace, name string }

// content is the JSON that the indexes read in an object, and the number of entries that it gives.
type content struct {
	json    string
	entries int
}

// hint is what the objects have shown about a path.
type hint struct {
	matched    bool                // an object had a value, or the path is known to be right
	endsAt     objectpath.MapError // with the keys of all objects
	correction string
}

// Observe takes an answer of the server before the informer does. Objects with equal fields get the same
// Content string. It returns false if the indexes would exceed MaxEntries.
func (t *Tracker) Observe(a feed.Answer) (fits bool) {
	if len(t.List) == 0 {
		return true
	}
	if t.entries == nil {
		t.entries = make(map[objectName]int, len(a.List))
	}
	for _, o := range a.List {
		t.count(o, t.share(o))
	}
	if a.Obj != nil {
		entries := t.share(a.Obj)
		if a.Type == trace.WatchDeleted {
			entries = 0
		}
		t.count(a.Obj, entries)
	}
	return t.total <= MaxEntries
}

// OwnerIndex gives summaries the Content that the default index by owner reads. It returns that index the first time
// that an object has an owner, and otherwise "". Most resources have no owners, and the index would stay empty.
func (t *Tracker) OwnerIndex(objects ...*cluster.Object) (spec string) {
	const maxOwners = 10_000 // that are remembered
	for _, o := range objects {
		if len(t.List) > 0 || o.Owner == "" {
			continue
		}
		if t.owners == nil {
			spec = ownerSpec
		}
		if t.owners == nil || len(t.owners) > maxOwners {
			t.owners = map[string]string{}
		}
		if o.Content = t.owners[o.Owner]; o.Content == "" {
			name, _ := json.Marshal(o.Owner) // a string always encodes
			o.Content = `{"metadata":{"ownerReferences":[{"name":` + string(name) + `}]}}`
			t.owners[o.Owner] = o.Content
		}
	}
	return spec
}

// Relist says that all objects are about to arrive again.
func (t *Tracker) Relist() { t.entries, t.total = nil, 0 }

func (t *Tracker) count(o *cluster.Object, entries int) {
	name := objectName{o.Namespace, o.Name}
	t.total += entries - t.entries[name]
	if entries == 0 {
		delete(t.entries, name)
	} else {
		t.entries[name] = entries
	}
}

// share interns the object's Content, and returns its number of entries.
func (t *Tracker) share(o *cluster.Object) (entries int) {
	received := o.Content
	c, known := t.shared[received]
	if !known {
		if t.shared == nil || t.sharedBytes > maxSharedBytes {
			t.shared, t.sharedBytes = map[string]content{}, 0
		}
		c = t.read(received)
		t.shared[received] = c
		t.sharedBytes += len(received)
	}
	o.Content = c.json
	return c.entries
}

func (t *Tracker) read(received string) content {
	object, _ := rawjson.Compact([]byte(received))
	c := content{json: string(object)}
	for i, x := range t.List {
		values, err := x.Path.Values(object)
		if found, isMap := errors.AsType[*objectpath.MapError](err); isMap {
			t.hints[i].addKeys(found)
		}
		slices.Sort(values)
		c.entries += len(slices.Compact(values))
		if !t.hints[i].matched && (len(values) > 0 || x.isDefault()) {
			t.hints[i].matched = true
		}
	}
	return c
}

func (h *hint) addKeys(found *objectpath.MapError) {
	h.endsAt.Path = found.Path
	for _, key := range found.Keys {
		at, known := slices.BinarySearch(h.endsAt.Keys, key)
		if !known && len(h.endsAt.Keys) < maxKeys {
			h.endsAt.Keys = slices.Insert(h.endsAt.Keys, at, key)
		}
	}
}

func (h hint) foundNothing() bool { return !h.matched && h.endsAt.Keys == nil }

// Samples returns the keys of the objects to fetch for Correct, if a path has matched nothing in the store.
// It returns them only once.
func (t *Tracker) Samples(s *state.State) (keys []string) {
	items := s.Store.Items
	if t.sampled || !slices.ContainsFunc(t.hints[:len(t.List)], hint.foundNothing) {
		return nil
	}
	n := min(len(items), maxSamples)
	for i := range n {
		keys = append(keys, s.Text(items[i*len(items)/n].Key))
	}
	t.sampled = n > 0
	return keys
}

// Correct looks in a whole object for paths that are similar to those that match nothing.
func (t *Tracker) Correct(object []byte) {
	object, _ = rawjson.Compact(object)
	for i, x := range t.List {
		if h := &t.hints[i]; h.foundNothing() && h.correction == "" {
			h.correction = x.Path.Correction(object)
		}
	}
}
