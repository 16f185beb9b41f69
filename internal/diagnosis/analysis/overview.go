package analysis

import (
	"cmp"
	"slices"
	"sort"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
)

// Overview says what a trace contains and what the rules could not check.
type Overview struct {
	Controllers []ControllerSummary // most reconciles first
	Informers   []InformerSummary   // most objects first
	Requests    []RequestCount      // most frequent first
	Unchecked   []Unchecked
}

// ControllerSummary adds up all instances of a controller.
type ControllerSummary struct {
	Controller ControllerID // the first instance
	Instances  int
	Keys       int // with different names
	Reconciles []ReconcileID
	Failed     int
	Errors     []ErrorCount // most frequent first
}

// ErrorCount counts the errors that differ only in names and numbers.
type ErrorCount struct {
	Example trace.ID
	Count   int
}

// InformerSummary is the size of a cache at the end of the trace.
type InformerSummary struct {
	Informer trace.ComponentID
	Objects  int
	Bytes    int64 // an estimate; 0 if sizes were not recorded
	Synced   bool
}

// RequestCount counts the API requests with one verb, resource and status.
type RequestCount struct {
	Verb     string // such as "Update"
	Resource string // such as "deployments.apps/status"
	Code     int    // 0 without a response
	Count    int
}

// Unchecked is a reason why findings can be missing.
type Unchecked struct {
	Reason string // its message is "unchecked.REASON"
	Count  int
	Args   []string // name and value pairs for the message
}

// Overview summarises the events read so far.
func (a *Analysis) Overview() Overview {
	return Overview{a.summariseControllers(), a.summariseInformers(), a.countRequests(), a.unchecked()}
}

// ErrorOf returns the error of a reconcile. If it has neither a recorded result nor a reported error, it is that
// of its last failed write.
func (a *Analysis) ErrorOf(id ReconcileID) trace.ID {
	if r := &a.Reconciles[id]; r.Reported || r.Handled != 0 {
		return r.Error
	}
	for w := range a.LatestWrites(id) {
		if a.Writes[w].Error != 0 {
			return a.Writes[w].Error
		}
	}
	return 0
}

// ErrorClass returns an error without the parts that differ between keys: their names, quoted text, and
// words with digits.
func ErrorClass(message, key string) string {
	namespace, name, _ := strings.Cut(key, "/")
	var kept []string
	for i, part := range strings.Split(message, `"`) {
		for word := range strings.FieldsSeq(part) {
			if quoted := i%2 == 1; !quoted && !hasName(word, namespace) && !hasName(word, name) && !strings.ContainsAny(word, "0123456789") {
				kept = append(kept, word)
			}
		}
	}
	return strings.Join(kept, " ")
}

// hasName reports whether a word contains a name that no letter adjoins.
func hasName(word, name string) bool {
	isLetter := func(i int) bool { return i >= 0 && i < len(word) && word[i] >= 'a' && word[i] <= 'z' }
	i := strings.Index(word, name)
	return name != "" && i >= 0 && !isLetter(i-1) && !isLetter(i+len(name))
}

func (a *Analysis) summariseControllers() (list []ControllerSummary) {
	instances := make([][]ControllerID, len(a.Controllers))
	for id := ControllerID(1); int(id) < len(a.Controllers); id++ {
		if c := &a.Controllers[id]; !c.Hidden {
			instances[c.First] = append(instances[c.First], id)
		}
	}
	for _, ids := range instances {
		if len(ids) == 0 {
			continue
		}
		s, names := ControllerSummary{Controller: ids[0], Instances: len(ids)}, map[trace.ID]int{}
		for _, id := range ids {
			s.Reconciles = append(s.Reconciles, a.Controllers[id].Reconciles...)
			for _, k := range a.Controllers[id].Keys {
				names[a.Keys[k].Name]++
			}
		}
		s.Keys = len(names)
		s.Failed, s.Errors = a.CountErrors(s.Reconciles)
		list = append(list, s)
	}
	sort.SliceStable(list, func(i, j int) bool { return len(list[i].Reconciles) > len(list[j].Reconciles) })
	return list
}

// CountErrors returns the number of failed reconciles, and their errors with the most frequent first. The errors
// include those that a worker reported without a retry.
func (a *Analysis) CountErrors(reconciles []ReconcileID) (failed int, errors []ErrorCount) {
	byClass, byText := map[string]int{}, map[trace.ID]int{} // to the index in errors
	for _, r := range reconciles {
		if a.Reconciles[r].Errored() {
			failed++
		} else if a.Reconciles[r].Handled == 0 {
			continue
		}
		text := a.ErrorOf(r)
		if text == 0 {
			continue
		}
		if _, known := byText[text]; !known {
			class := ErrorClass(a.Rec.Text(text), a.KeyName(a.Reconciles[r].Key))
			if _, known := byClass[class]; !known {
				byClass[class] = len(errors)
				errors = append(errors, ErrorCount{Example: text})
			}
			byText[text] = byClass[class]
		}
		errors[byText[text]].Count++
	}
	sort.SliceStable(errors, func(i, j int) bool { return errors[i].Count > errors[j].Count })
	return failed, errors
}

func (a *Analysis) summariseInformers() (list []InformerSummary) {
	for id := range a.components {
		if inf := a.components[id].informer; inf != nil {
			objects, bytes := a.CacheSize(inf.id)
			// If the trace starts after an informer's list, an empty cache has no event that shows the sync.
			list = append(list, InformerSummary{inf.id, objects, bytes, inf.synced || len(inf.lists) == 0 && inf.failure == 0 && (a.Rec.Process.Cut || len(a.Gaps) > 0)})
		}
	}
	sort.SliceStable(list, func(i, j int) bool { return list[i].Objects > list[j].Objects })
	return list
}

func (a *Analysis) countRequests() (list []RequestCount) {
	type class struct {
		verb        string
		resource    trace.ComponentID
		subresource trace.ID
		code        int32
	}
	index := map[class]int{}
	firstFake := map[string]trace.ComponentID{} // by resource; all fakes share a row
	count := func(c class) {
		if name := a.Rec.Components()[c.resource].Resource; a.IsFake(c.resource) {
			c.resource = cmp.Or(firstFake[name], c.resource)
			firstFake[name] = c.resource
		}
		i, known := index[c]
		if !known {
			resource := a.Rec.Components()[c.resource]
			name := strings.TrimSuffix(cmp.Or(resource.Resource, resource.Name)+"/"+a.Rec.Text(c.subresource), "/")
			i, index[c] = len(list), len(list)
			list = append(list, RequestCount{Verb: c.verb, Resource: name, Code: int(c.code)})
		}
		list[i].Count++
	}
	for i := 1; i < len(a.Writes); i++ {
		w := &a.Writes[i]
		count(class{w.Method(), w.Resource, w.Subresource, w.Code})
	}
	for i := 1; i < len(a.Requests); i++ {
		q := &a.Requests[i]
		count(class{q.Method(), q.Resource, 0, q.Code})
	}
	sort.SliceStable(list, func(i, j int) bool { return list[i].Count > list[j].Count })
	return list
}

func (a *Analysis) unchecked() (list []Unchecked) {
	add := func(reason string, count int, args ...string) { list = append(list, Unchecked{reason, count, args}) }
	for _, name := range a.missingFromCut {
		add("cut-missing", 0, "kind", string(name.Kind), "subject", cmp.Or(strings.TrimSpace(name.Controller+" "+name.Key), a.Rec.Process.Program))
	}
	if a.emptyCut {
		add("cut-empty", 0)
	} else if a.Rec.Process.Cut {
		add("cut", 0)
	}
	idle := len(a.Reconciles) == 1
	switch outside := a.writesOutsideReconciles(); {
	case !a.Recorded():
	case idle && len(a.Calls) > 1 && len(a.Causes) == 1 && !a.IsTest() && !slices.ContainsFunc(a.Calls, func(c Call) bool { return c.Panicked }):
		add("own-queue", outside)
	case idle && len(a.Calls) == 1 && a.IsTest():
		add("no-manager", outside)
	case idle && len(a.Calls) == 1 && len(a.informers) == 0:
		add("no-informer", outside)
	case idle:
		add("idle", outside)
	case outside > 0 && !a.IsTest():
		add("outside", outside)
	}
	if n := a.directCalls(); n > 0 {
		add("direct", n)
	}
	if len(a.Gaps) > 0 {
		lost := int(max(a.Dropped, 1))
		if lost > int(a.seq) {
			add("mostly-lost", lost)
		} else {
			add("lost", lost)
		}
	}
	if n := a.Inconsistent(); n > 0 {
		add("inconsistent", n)
	}
	if a.Provoked.Plan.Kinds != 0 {
		add("unprovoked", 0)
	}
	if a.Recorded() && !a.HasSupplement() {
		add("older", 0)
	}
	if a.Recorded() {
		list = append(append(list, a.unfinished()...), Unchecked{Reason: OtherServices})
	}
	return list
}

// OtherServices is the reason that applies to every recording: only calls to the API server are recorded.
const OtherServices = "services"

// maxUnfinished limits the reconciles that an overview lists as unfinished.
const maxUnfinished = 5

// unfinished lists the reconciles that were running when the recording ended, with their unanswered writes.
func (a *Analysis) unfinished() (list []Unchecked) {
	if a.Rec.Process.Cut {
		return nil // the whole recording has their ends
	}
	open := 0
	for k := range a.Keys {
		id := a.Keys[k].open
		if id == 0 || a.NeverBegan(id) {
			continue
		}
		open++
		u := Unchecked{Reason: "unfinished", Args: []string{"key", a.KeyLabel(KeyID(k)), "number", strconv.Itoa(int(a.Reconciles[id].Number))}}
		if a.Controllers[a.Keys[k].Controller].shut != 0 {
			u.Reason = "abandoned"
		}
		if open <= maxUnfinished {
			list = append(list, u)
		}
	}
	if open > maxUnfinished {
		list = append(list, Unchecked{Reason: "unfinished-more", Count: open - maxUnfinished})
	}
	unanswered := Unchecked{Reason: "unanswered"}
	for i := range a.Writes {
		if w := &a.Writes[i]; w.Reconcile != 0 && w.effect == InFlight {
			unanswered.Count++
			unanswered.Args = []string{"write", strings.TrimSpace(w.Method() + " " + a.ObjectKind(w.Resource) + " " + a.Rec.Text(w.Object) + " " + a.Rec.Text(w.Subresource)),
				"site", cmp.Or(a.Site(w.Site), "?")}
		}
	}
	if unanswered.Count > 0 {
		list = append(list, unanswered)
	}
	return list
}

// writesOutsideReconciles counts the writes that no rule about reconciles sees. Leases, Events and access
// reviews are always written that way.
func (a *Analysis) writesOutsideReconciles() (n int) {
	for i := 1; i < len(a.Writes); i++ {
		w := &a.Writes[i]
		resource, _, _ := strings.Cut(a.Rec.Components()[w.Resource].Resource, ".")
		if w.Reconcile == 0 && !a.IsLease(w.Resource) && !a.IsEvent(w.Resource) && !strings.HasSuffix(resource, "reviews") {
			n++
		}
	}
	return n
}
