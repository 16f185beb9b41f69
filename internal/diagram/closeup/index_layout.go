package closeup

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

// Distances between the rows of an index, px.
const (
	usualKeyRow   = 36.0
	highestKeyRow = 56.0
)

// maxObjects is how many objects a close-up draws in any room.
const maxObjects = 16

// indexForm is a way to set the indices.
type indexForm struct {
	rowPerKey    bool    // otherwise the keys of a value share a row
	headingLines float64 // above each index; with 0, its name stands beside its values
}

// indexForms lists the forms from the clearest to the lowest.
var indexForms = []indexForm{{true, 2}, {false, 2}, {false, 1}, {false, 0}}

// indexSlots has a place for everything that some steps draw, so that nothing jumps between their states.
type indexSlots struct {
	objects      []string
	indices      []indexSlot
	form         indexForm
	footerH      float64
	indexColumns // of the form

	isShort      bool // something has no place
	lacksObjects bool
}

type indexSlot struct {
	state.Indexer
	entries []entrySlot
}

type entrySlot struct {
	name   string // INDEX=VALUE
	keys   []string
	pinned bool // a step reads or writes it
}

func (e entrySlot) value() string {
	_, value, _ := strings.Cut(e.name, "=")
	return value
}

// slotsOf returns the slots of some steps for up to n objects. Those that the steps read or write come first.
func slotsOf(steps []*sheet, n int) *indexSlots {
	objects := keyList{most: n}
	for _, s := range steps {
		end := s.step.State
		for _, ref := range slices.Concat(s.lookup().Found, s.directCall().Returned) {
			objects.add(end, ref.Key)
		}
		for _, e := range s.step.Events {
			if e.Op == trace.StorePut || e.Op == trace.StoreDel {
				objects.add(end, e.Key)
			}
		}
		for _, item := range end.Store.Items[:min(n+1, len(end.Store.Items))] {
			objects.add(end, item.Key)
		}
	}
	slices.Sort(objects.texts)
	slots := &indexSlots{objects: objects.texts, isShort: objects.isShort, lacksObjects: objects.isShort}
	for _, s := range steps {
		if s.shows("indices") {
			slots.addEntries(s)
		}
	}
	return slots
}

func (x *indexSlots) addEntries(s *sheet) {
	for _, indexer := range s.state.Indexers {
		if x.index(indexer.Name) == nil {
			x.indices = append(x.indices, indexSlot{Indexer: indexer})
		}
	}
	for _, p := range s.state.Index {
		for _, key := range p.Keys {
			x.addKey(p.Name, s.state.Text(key), false)
		}
	}
	for _, e := range s.step.Events {
		if e.Op == trace.IndexAdd || e.Op == trace.IndexDel {
			x.addKey(s.state.Text(e.Val), s.state.Text(e.Key), true)
		}
	}
	for _, name := range s.lookup().entries() {
		x.entry(name).pinned = true
	}
}

func (x *indexSlots) index(name string) *indexSlot {
	if i := slices.IndexFunc(x.indices, func(in indexSlot) bool { return in.Name == name }); i >= 0 {
		return &x.indices[i]
	}
	return nil
}

// entry returns the slot of an entry, and adds it in alphabetical order if it is new.
func (x *indexSlots) entry(name string) *entrySlot {
	indexName, _, _ := strings.Cut(name, "=")
	in := x.index(indexName)
	if in == nil { // a restart has removed it
		return &entrySlot{}
	}
	i, found := slices.BinarySearchFunc(in.entries, name, func(e entrySlot, name string) int { return strings.Compare(e.name, name) })
	if !found {
		in.entries = slices.Insert(in.entries, i, entrySlot{name: name})
	}
	return &in.entries[i]
}

func (x *indexSlots) addKey(entry, key string, pinned bool) {
	if !slices.Contains(x.objects, key) {
		return
	}
	e := x.entry(entry)
	e.pinned = e.pinned || pinned
	if i, found := slices.BinarySearch(e.keys, key); !found {
		e.keys = slices.Insert(e.keys, i, key)
	}
}

func (f indexForm) rowsOf(e entrySlot) float64 {
	if f.rowPerKey {
		return float64(max(1, len(e.keys)))
	}
	return 1
}

// keyRows returns the number of rows if each key has its own.
func (x *indexSlots) keyRows() (rows float64) {
	for _, in := range x.indices {
		own := 0.0
		for _, e := range in.entries {
			own += indexForms[0].rowsOf(e)
		}
		rows += max(1, own)
	}
	return rows
}

// widestRow returns how many keys stand side by side.
func (x *indexSlots) widestRow() (keys int) {
	for _, in := range x.indices {
		for _, e := range in.entries {
			keys = max(keys, len(e.keys)/int(x.form.rowsOf(e)))
		}
	}
	return max(1, keys)
}

// fit chooses the first form that fits in a height. If none does, it leaves entries out.
func (x *indexSlots) fit(h float64, isNarrow bool, columns func() indexColumns) {
	forms := indexForms
	if isNarrow {
		forms = forms[:len(forms)-1]
	}
	if x.lacksObjects { // a row of keys can count them
		forms = forms[1:]
	}
	fits := func() bool {
		x.indexColumns = columns()
		namesFit := x.values.X <= x.cards.Right()/3 // in the form in which they stand beside the values
		return namesFit && x.height(x, x.rowH) <= h
	}
	for _, x.form = range forms {
		if fits() {
			return
		}
	}
	if x.values.X > x.cards.Right()/3 {
		x.form = forms[len(forms)-2]
	}
	x.isShort = true
	for !fits() && len(x.indices) > 0 {
		x.dropEntry()
	}
}

// dropEntry removes the last entry of the longest index, and pinned entries after all others. An index goes with
// its last entry.
func (x *indexSlots) dropEntry() {
	const unpinnedFirst = 1 << 20
	index, entry, best := 0, 0, 0
	for i, in := range x.indices {
		for j := range max(1, len(in.entries)) {
			score := len(in.entries)
			if len(in.entries) == 0 || !in.entries[j].pinned {
				score += unpinnedFirst
			}
			if score >= best {
				index, entry, best = i, j, score
			}
		}
	}
	if in := &x.indices[index]; len(in.entries) > 1 {
		in.entries = slices.Delete(in.entries, entry, entry+1)
	} else {
		x.indices = slices.Delete(x.indices, index, index+1)
	}
}
