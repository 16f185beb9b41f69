// Package story gives the evidence about one object: its state, its history across all processes and keys,
// and the lines that its last reconcile ran. It judges nothing, and prints nothing. All strings are plain
// text in one language, without control characters.
package story

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"sort"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/text"
)

// End is later than every event. Other times are in ns since the first of a process and its peers started.
const End int64 = math.MaxInt64 / 2

// Object is a name on one API server. Several objects can have it in turn.
type Object struct {
	Key      string             // "namespace/name", or "name"
	Resource string             // such as "deployments.apps"; "" for a queue key that names no known object
	First    *analysis.Analysis // the first process that used the API server
	Fake     string             // the cluster of a fake client in that process, or the test's calls if they read no object; else ""
}

// Reconcile is a reconcile of one process. The zero Reconcile means none.
type Reconcile struct {
	Process *analysis.Analysis
	ID      analysis.ReconcileID
}

// Story is what a recording shows about an object up to some time.
type Story struct {
	Object
	Kind       string // "Widget"; can be ""
	Headline   string
	Facts      []Fact // the state comes first
	Unfinished bool   // a fact shows unfinished work
	Last       Reconcile
	Lasts      []Reconcile // one for each controller; Last is the first
	History    []Event     // nil from Brief
	Until      int64       // the time that the story was told for

	Since int64 // if it is not 0, earlier events belong to another test's object with this name

	owned bool
	test  Test // that used its fake
}

// Fact is one statement about an object.
type Fact struct {
	Topic      string `json:"topic"` // state, name, next or missed
	Label      string `json:"-"`     // the topic in words
	Kind       string `json:"kind"`  // such as deleting, finalizer or idle
	Text       string `json:"text"`
	Unfinished bool   `json:"unfinished"`
	InHeadline bool   `json:"-"`
}

// Teller tells the stories of one recording. Make a new one after the analyses have grown.
type Teller struct {
	// Focus reports whether a controller is the one asked about. Nil means all.
	Focus func(*analysis.Analysis, analysis.ControllerID) bool

	processes []*analysis.Analysis
	lang      string
	showsAll  bool
	objects   map[Object][]*share
	hasStatus map[string]bool // by resource: some version has a recorded status
	tests     []Test          // nil until it is needed
}

// share is what one process knows about an object.
type share struct {
	*analysis.Analysis
	x      *explain.Explainer
	kind   string
	latest []analysis.ChangeID // the last change in each run of each informer
	keys   []analysis.KeyID
}

// New indexes the objects of some processes. Call analysis.Join first.
func New(processes []*analysis.Analysis, lang string) *Teller {
	t := &Teller{processes: processes, lang: lang, objects: map[Object][]*share{}, hasStatus: map[string]bool{}}
	for _, a := range slices.SortedStableFunc(slices.Values(processes), func(a, b *analysis.Analysis) int { return cmp.Compare(a.Offset, b.Offset) }) {
		t.index(a)
	}
	return t
}

func objectOf(a *analysis.Analysis, component trace.ComponentID, key string) Object {
	c := &a.Rec.Components()[component]
	if a.IsFake(component) {
		return Object{key, c.Resource, a, c.Cluster}
	}
	if isDirectController(a, component) {
		return Object{key, "", a, "call " + number(int64(component))}
	}
	return Object{key, c.Resource, cmp.Or(a.FirstPeer, a), ""}
}

func (t *Teller) index(a *analysis.Analysis) {
	x, kinds := explain.New(a, t.lang), map[trace.ComponentID]string{0: ""}
	shareOf := func(component trace.ComponentID, key string) *share {
		o := objectOf(a, component, key)
		shares := t.objects[o]
		if len(shares) == 0 || shares[len(shares)-1].Analysis != a {
			if _, known := kinds[component]; !known && !isDirectController(a, component) {
				kinds[component] = a.ObjectKind(component)
			}
			shares = append(shares, &share{Analysis: a, x: x, kind: kinds[component]})
			t.objects[o] = shares
		}
		return shares[len(shares)-1]
	}
	superseded, hasStatus := make([]bool, len(a.Changes)), make([]bool, len(a.Rec.Components()))
	for i := range a.Changes {
		c := &a.Changes[i]
		superseded[c.Previous] = true
		if !hasStatus[c.Informer] && a.Rec.Meta(c.Value).Status != 0 {
			hasStatus[c.Informer], t.hasStatus[a.Rec.Components()[c.Informer].Resource] = true, true
		}
	}
	for id := range analysis.ChangeID(len(a.Changes)) {
		if c := &a.Changes[id]; !superseded[id] {
			s := shareOf(c.Informer, a.Rec.Text(c.Object))
			s.latest = append(s.latest, id)
		}
	}
	for k := analysis.KeyID(1); int(k) < len(a.Keys); k++ {
		name, _ := a.KeyObject(k)
		for _, component := range componentsOfKey(a, k, name) {
			s := shareOf(component, name)
			s.keys = append(s.keys, k)
		}
	}
	written := map[analysis.Target]bool{{}: true}
	for i := range a.Writes {
		if w := &a.Writes[i]; !written[w.Target()] && w.Object != 0 && w.Verb != trace.VerbDeleteCollection {
			written[w.Target()] = true
			shareOf(w.Resource, a.Rec.Text(w.Object))
		}
	}
}

// componentOfKey returns a component with the resource that a key stands for. If there is none, it returns the
// controller for a key that a test made up, because each test has its own, and otherwise 0.
func componentOfKey(a *analysis.Analysis, k analysis.KeyID, name string) trace.ComponentID {
	key := &a.Keys[k]
	if own := a.Controllers[key.Controller].Component; a.Rec.Components()[own].Resource != "" {
		return own
	}
	for _, r := range key.Reconciles[:min(1, len(key.Reconciles))] {
		if resource := a.RequestedResource(r); a.IsFake(resource) || resource != 0 && a.IsDirect(r) {
			return resource
		}
		for _, id := range a.ReadsOf(r) {
			if read := &a.Reads[id]; !read.List && a.Rec.Text(read.Object) == name {
				return read.Informer
			}
		}
	}
	for _, id := range key.Causes {
		if call := &a.Calls[a.Causes[id].Call]; call.Object != 0 && a.Rec.Text(call.Object) == name {
			return a.Rec.ComponentOf(call.Listener)
		}
	}
	if len(key.Causes) > 0 { // a reconcile can pass its key on to another queue
		if from := a.Reconciles[a.Causes[key.Causes[0]].From].Key; from != 0 && from < k && a.KeyName(from) == name {
			return componentOfKey(a, from, name)
		}
	}
	if c := &a.Controllers[key.Controller]; c.Direct {
		return c.Component
	}
	return 0
}

// Objects returns the objects that match, in order of key and resource.
func (t *Teller) Objects(match func(Object) bool) []Object {
	list := slices.DeleteFunc(slices.Collect(maps.Keys(t.objects)), func(o Object) bool { return !match(o) })
	sort.Slice(list, func(i, j int) bool {
		a, b := &list[i], &list[j]
		return cmp.Or(strings.Compare(a.Key, b.Key), strings.Compare(a.Resource, b.Resource), a.First.Started().Compare(b.First.Started()), a.First.Rec.Process.PID-b.First.Rec.Process.PID,
			len(a.Fake)-len(b.Fake), strings.Compare(a.Fake, b.Fake)) < 0
	})
	return list
}

// ObjectOfKey returns the object that a key stands for.
func (t *Teller) ObjectOfKey(a *analysis.Analysis, k analysis.KeyID) Object {
	name, _ := a.KeyObject(k)
	return objectOf(a, componentOfKey(a, k, name), name)
}

// Keys returns the keys of one process that stand for an object.
func (t *Teller) Keys(o Object, process *analysis.Analysis) []analysis.KeyID {
	for _, s := range t.objects[o] {
		if s.Analysis == process {
			return s.keys
		}
	}
	return nil
}

// Kind returns the kind of an object, or "".
func (t *Teller) Kind(o Object) (kind string) {
	for _, s := range t.objects[o] {
		if kind == "" || kind == o.Resource {
			kind = s.kind
		}
	}
	return kind
}

// telling is one story while it is put together.
type telling struct {
	*Teller
	*Story
	shares          []*share
	versions        []version
	unfinishedSince int64
}

// Brief returns a story without its history. It takes time in proportion to the object's own events.
func (t *Teller) Brief(o Object, until int64) *Story { return t.begin(o, 0, until).Story }

// Tell returns a brief story with its history.
func (t *Teller) Tell(brief *Story) *Story {
	s := t.begin(brief.Object, brief.Since, brief.Until)
	s.History = s.history()
	return s.Story
}

func (t *Teller) begin(o Object, since, until int64) *telling {
	s := &telling{Teller: t, Story: &Story{Object: o, Kind: explain.Safe(t.Kind(o)), Since: since, Until: until}, shares: t.objects[o], unfinishedSince: End}
	s.versions = s.joinVersions()
	s.versions = slices.DeleteFunc(s.versions, func(v version) bool { return v.seen < since })
	if o.Fake != "" && until == End {
		s.test = s.testOfFake()
	}
	s.stateFacts()
	s.nameFact()
	if since != 0 {
		s.add("name", "reused", s.say("reused.test"))
	}
	activity := s.workFacts()
	s.Headline = s.say("fact", "label", s.Title(), "fact", activity)
	// A generation or a finalizer says little, unless it shows unfinished work.
	if lead := s.Facts[0]; activity == "" {
		s.Headline = s.say("fact", "label", s.Title(), "fact", lead.Text)
		s.Facts[0].InHeadline = true
	} else if lead.Unfinished || !slices.Contains([]string{"generation", "finalizer", "unrecorded", "exists"}, lead.Kind) {
		s.Headline = s.say("headline", "object", s.Title(), "state", lead.Text, "activity", activity)
		s.Facts[0].InHeadline = true
	}
	if i := slices.IndexFunc(s.Facts, func(f Fact) bool { return f.Text == activity }); i >= 0 {
		s.Facts[i].InHeadline = true
	}
	return s
}

// Title names the object, as in "Widget shop/web".
func (s *Story) Title() string {
	title := strings.TrimSpace(s.Kind + " " + explain.Safe(s.Key))
	if s.test.Name != "" {
		title += " (" + explain.Safe(s.test.Name) + ")"
	}
	return title
}

// OnlyExists reports whether a story says no more than that the object exists.
func (s *Story) OnlyExists() bool {
	saysMore := func(f Fact) bool { return !slices.Contains([]string{"exists", "no-status", "never"}, f.Kind) }
	return !slices.ContainsFunc(s.Facts, saysMore)
}

// ShowAll stops stories from shortening their lists of writes and fields.
func (t *Teller) ShowAll() {
	t.showsAll = true
	for _, shares := range t.objects {
		for _, s := range shares {
			s.x.All = true
		}
	}
}

func (t *Teller) say(key string, args ...string) string {
	return text.In(t.lang, "story."+key, args...)
}

func (s *telling) add(topic, kind, words string) {
	s.Facts = append(s.Facts, Fact{Topic: topic, Label: s.say("topic." + topic), Kind: kind, Text: words})
}

// markUnfinished says that the last fact has shown unfinished work since a time.
func (s *telling) markUnfinished(since int64) {
	s.Facts[len(s.Facts)-1].Unfinished, s.Story.Unfinished, s.unfinishedSince = true, true, min(s.unfinishedSince, since)
}

// end returns the last event of a process that the story covers.
func (s *telling) end(p *share) analysis.Seq { return p.SeqAt(s.Until - p.Offset) }

// now returns the time at which the story ends.
func (s *telling) now() (now int64) {
	for _, p := range s.shares {
		now = max(now, p.Offset+p.End())
	}
	return min(now, s.Until)
}

func (p *share) at(seq analysis.Seq) int64 { return p.Offset + p.At(seq) }

// Clock formats a time of a story, as in "+1.477s".
func Clock(at int64) string { return "+" + strconv.FormatFloat(float64(at)/1e9, 'f', 3, 64) + "s" }

// short leaves the object's own namespace out of the names in a title.
func (s *telling) short(title string) string {
	if namespace, _, ok := strings.Cut(s.Key, "/"); ok {
		return strings.ReplaceAll(title, " "+namespace+"/", " ")
	}
	return title
}
