package blocking

import (
	"hash/maphash"
	"iter"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/kube/conventions"
	"github.com/informerscope/informerscope/internal/kube/labelselector"
	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

// Snapshot is a Source for the objects of a file. It keeps them compressed, and indexes them by hashes.
// The zero value is empty. It is not safe for concurrent use.
type Snapshot struct {
	Damaged []Damage

	store   store
	spans   []span           // by ID; the zero span is an object that was replaced or removed
	cut     []span           // of the objects with MayBeCut, at most one for each file
	current map[uint64]int32 // IDs by the hash of a Ref
	// index has entries with the hash of a key in the upper half, and an ID in the lower half.
	// It has many parts, so that growing never copies all of it.
	index  [256][]uint64
	sorted bool
	kinds  map[string][]conventions.Ref // by their names in lower case
	names  map[conventions.Ref][]uint64 // by kind; see namesIn
	latest string                       // see advanceClock
}

// maxGroups limits the API groups that Kinds knows for one name.
const maxGroups = 100

var seed = maphash.MakeSeed()

// key is the name of an index and the values to look up.
type key [4]string

const idMask = 1<<32 - 1

func (k key) hash() uint64 { return maphash.Comparable(seed, k) &^ idMask }

func partOf(hash uint64) byte { return byte(hash >> 56) }

func keysOf(o Object) []key {
	ref := o.Ref
	keys := []key{{"name", ref.Name}}
	if o.isEvent() {
		if uid := o.subject("uid"); uid != "" {
			keys = append(keys, key{"event", uid})
		}
		return append(keys, key{"event", o.subject("name"), o.subject("kind")})
	}
	keys = append(keys, key{"kind", ref.Kind}, key{"namespace", ref.Namespace}, key{"object", ref.Kind, ref.Key()})
	for _, uid := range o.OwnerUIDs() {
		keys = append(keys, key{"owner", uid})
	}
	if ref.Kind == "Pod" || ref.Kind == "EndpointSlice" {
		for label := range rawjson.Members(o.field("metadata", "labels")) {
			keys = append(keys, key{"label", ref.Namespace, string(label.Name()), rawjson.Text(label.Value)})
		}
		for _, claim := range o.claims() {
			keys = append(keys, key{"claim", ref.Namespace, claim})
		}
		keys = append(keys, key{"node", o.text("spec", "nodeName")})
	}
	if o.is("", "PersistentVolume") {
		keys = append(keys, key{"reserved", o.reservation()})
	}
	if o.is("apps", workloadKinds...) {
		for label := range rawjson.Members(o.podLabels()) {
			keys = append(keys, key{"template", ref.Namespace, string(label.Name()), rawjson.Text(label.Value)})
		}
	}
	return keys
}

// Add adds an object, in place of any earlier one with its name.
func (s *Snapshot) Add(o Object) {
	if s.current == nil {
		s.current, s.kinds = map[uint64]int32{}, map[string][]conventions.Ref{}
		s.names = map[conventions.Ref][]uint64{}
	}
	clear(s.names)
	s.advanceClock(o.JSON())
	name, kind := strings.ToLower(o.Ref.Kind), conventions.Ref{Group: o.Ref.Group, Kind: o.Ref.Kind}
	if len(s.kinds[name]) < maxGroups && !slices.Contains(s.kinds[name], kind) {
		s.kinds[name] = append(s.kinds[name], kind)
	}
	s.Remove(o.Ref)
	id := len(s.spans)
	s.current[maphash.Comparable(seed, o.Ref)] = int32(id)
	s.spans = append(s.spans, s.store.add(o.JSON()))
	if o.MayBeCut {
		s.cut = append(s.cut, s.spans[id])
	}
	for _, k := range keysOf(o) {
		entry := k.hash() | uint64(id)
		s.index[partOf(entry)] = append(s.index[partOf(entry)], entry)
	}
	s.sorted = false
}

// Remove removes an object if it is there.
func (s *Snapshot) Remove(ref changes.Ref) {
	hash := maphash.Comparable(seed, ref)
	if id, ok := s.current[hash]; ok {
		s.spans[id] = span{}
		delete(s.current, hash)
	}
}

// Len returns the number of objects.
func (s *Snapshot) Len() int { return len(s.current) }

// Position returns the place of an object in the input, from 1.
func (s *Snapshot) Position(ref changes.Ref) int {
	return int(s.current[maphash.Comparable(seed, ref)]) + 1
}

// Object returns the object with a name.
func (s *Snapshot) Object(ref changes.Ref) (Object, bool) {
	if id, ok := s.current[maphash.Comparable(seed, ref)]; ok {
		return s.load(s.spans[id]), true
	}
	return Object{}, false
}

func (s *Snapshot) load(at span) Object {
	parsed, _ := changes.ParseDecoded(s.store.get(at), changes.Type{}) // it was parsed before
	o := Wrap(parsed)
	o.MayBeCut = slices.Contains(s.cut, at)
	return o
}

// All yields the objects in the order in which they were added.
func (s *Snapshot) All() iter.Seq[Object] {
	return func(yield func(Object) bool) {
		for _, at := range s.spans {
			if at != (span{}) && !yield(s.load(at)) {
				return
			}
		}
	}
}

func (s *Snapshot) entries(k key) []uint64 {
	if !s.sorted {
		for i, entries := range s.index {
			slices.Sort(entries)
			s.index[i] = slices.Compact(entries)
		}
		s.sorted = true
	}
	return withKey(s.index[partOf(k.hash())], k)
}

// withKey returns the part of a sorted index that has a key.
func withKey(entries []uint64, k key) []uint64 {
	from, _ := slices.BinarySearch(entries, k.hash())
	to, _ := slices.BinarySearch(entries, k.hash()|idMask)
	return entries[from:to]
}

// search calls each for the objects with a key that match. The match must be exact, because hashes can collide.
func (s *Snapshot) search(k key, matches func(Object) bool, each func(Object)) {
	for _, entry := range s.entries(k) {
		if at := s.spans[entry&idMask]; at != (span{}) {
			if o := s.load(at); matches(o) {
				each(o)
			}
		}
	}
}

// Get implements Source. A file can lack any object.
func (s *Snapshot) Get(r conventions.Reference) (o Object, missing Missing) {
	for _, namespace := range []string{r.Namespace, ""} {
		ref := changes.Ref{Group: r.Group, Kind: r.Kind, Namespace: namespace, Name: r.Name}
		if exact, ok := s.Object(ref); ok {
			return exact, ""
		}
		var found []Object
		matches := func(o Object) bool { return r.AnyGroup && o.Ref.String() == ref.String() }
		s.search(key{"object", ref.Kind, ref.Key()}, matches, func(o Object) { found = append(found, o) })
		if len(found) == 1 {
			return found[0], ""
		}
	}
	o.Ref = changes.Ref(r.Ref)
	return o, Unread
}

// Dependents implements Source.
func (s *Snapshot) Dependents(owner Object, each func(Object)) Coverage {
	coverage := s.coverage(func(d Damage) bool { return d.canHoldDependent(owner) })
	var replicas replicaCount
	s.search(key{"owner", owner.UID}, func(o Object) bool { return slices.Contains(o.OwnerUIDs(), owner.UID) }, func(o Object) {
		if coverage == Partial {
			replicas.add(o)
		}
		each(o)
	})
	if coverage == Partial && replicas.accountsFor(owner) {
		return InFile
	}
	return coverage
}

// List implements Source. It leaves out Events, and selects only Pods and EndpointSlices by their labels.
func (s *Snapshot) List(q Query, each func(Object)) Coverage {
	best := key{"namespace", q.Namespace}
	if q.Namespace == "" {
		best = key{"kind", q.Kind}
	}
	consider := func(applies bool, k key) {
		if applies && len(s.entries(k)) < len(s.entries(best)) {
			best = k
		}
	}
	consider(q.Node != "", key{"node", q.Node})
	consider(q.Claim != "", key{"claim", q.Namespace, q.Claim})
	consider(q.ReservedFor != "", key{"reserved", q.ReservedFor})
	consider(q.Kind != "", key{"kind", q.Kind})
	considerLabels := func(index string, selector labelselector.Selector) {
		for _, r := range selector {
			if len(r.Values) == 1 {
				consider(r.Operator == labelselector.Equals, key{index, q.Namespace, r.Key, r.Values[0]})
			}
		}
	}
	considerLabels("label", q.Labels)
	considerLabels("template", q.PodLabels)
	s.search(best, func(o Object) bool { return !o.isEvent() && q.matches(o) }, each)
	return s.coverage(func(d Damage) bool { return d.canHold(q) })
}

// Events implements Source.
func (s *Snapshot) Events(about Object, each func(Object)) {
	s.search(key{"event", about.Ref.Name, about.Ref.Kind}, Object.isEvent, each)
	s.search(key{"event", about.EventUID()}, Object.isEvent, each)
}

// Kinds implements Source.
func (s *Snapshot) Kinds(name string) []conventions.Ref { return s.kinds[strings.ToLower(name)] }

// Gaps implements Source.
func (s *Snapshot) Gaps() []Gap {
	gaps := []Gap{{Kind: GapFile}}
	for _, file := range s.DamagedFiles() {
		gaps = append(gaps, Gap{Kind: GapDamaged, What: file})
	}
	return gaps
}
