package report

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/story"
)

const (
	maxCauses  = 3
	maxActions = 15
)

// Why prints the story of an object, or of the objects that a test touched. For a simulation, for one reconcile
// or on request, it prints the causes of the reconciles.
func (r *Report) Why(w io.Writer, q Question) error {
	page := NewPage(w, r.Lang, r.All)
	if q.Field != "" {
		return r.whyField(page, q)
	}
	if q.Test != "" {
		test, err := r.Teller().FindTest(q.Test)
		if err != nil {
			return err
		}
		page.Header(r.printer(r.process(test.Process), page).header())
		if failures := r.Teller().FailuresIn(test); len(failures) > 0 {
			r.whyTest(page, failures[0], page.tell("hint.test"))
			r.failureCommands(page, failures[1:])
		} else {
			r.whyTest(page, test, page.tell("hint.test"))
		}
		return page.Flush()
	}
	processes, err := r.Resolve(&q)
	if err != nil {
		return err
	}
	stories := r.stories(q, processes)
	if len(stories) == 0 || q.Reconcile != 0 {
		return r.whyCauses(w, q, processes)
	}
	r.headers(page, processes, stories[0].First)
	r.story(page, stories[0])
	others := slices.DeleteFunc(stories[1:], func(s *story.Story) bool {
		return stories[0].Last.Process != nil && s.Last.Process == nil && !s.Unfinished && s.Key == stories[0].Key
	})
	r.others(page, page.tell("others"), others)
	if q.Causes {
		page.Line(0, "")
		return cmp.Or(page.Flush(), r.whyCauses(w, q, processes))
	}
	page.Heading(page.tell("causes", "command", r.whyCommand(stories[0], "--last", "3")))
	r.hints(page, stories[0])
	return page.Flush()
}

// whyCauses prints the causes of a key's reconciles, its pending requests and the events that led to nothing.
func (r *Report) whyCauses(w io.Writer, q Question, processes []*Process) error {
	return r.each(w, processes, func(p *printer) {
		keys := p.KeysOf(q)
		shown := p.shownKeys(keys, q)
		for _, k := range shown {
			p.key(k, q)
		}
		if n := len(keys) - len(shown); n > 0 {
			p.Heading(p.count("report.items", n))
		}
		if q.Reconcile == 0 {
			if len(keys) == 0 {
				p.object(q)
			}
			p.ignored(keys, q)
		}
	})
}

func last[T any](list []T, n int) []T { return list[max(0, len(list)-n):] }

// shownKeys returns the last few keys of each controller. If keys are pointers, every event makes a new one.
func (p *printer) shownKeys(keys []analysis.KeyID, q Question) (shown []analysis.KeyID) {
	seen := map[analysis.ControllerID]int{}
	for _, k := range slices.Backward(keys) {
		c := p.Keys[k].Controller
		if seen[c]++; seen[c] <= q.Last || p.report.All {
			shown = append(shown, k)
		}
	}
	slices.Reverse(shown)
	return shown
}

func shownReconciles(key *analysis.Key, q Question) []analysis.ReconcileID {
	if q.Reconcile == 0 {
		return last(key.Reconciles, q.Last)
	}
	return key.Reconciles[min(q.Reconcile-1, len(key.Reconciles)):min(q.Reconcile, len(key.Reconciles))]
}

// controllerLabel adds what a controller watches if its queue has no name and is named after a function.
func (p *printer) controllerLabel(c analysis.ControllerID) string {
	name, kinds := p.Controllers[c].Name, p.WatchedKinds(c)
	if len(kinds) == 0 || !strings.ContainsAny(name, ".(") || p.Rec.Process.Start == "" {
		return explain.Safe(name)
	}
	return explain.Join(explain.Safe(name), p.say("report.watches", "kinds", explain.Safe(strings.Join(kinds, p.say("comma")))))
}

func (p *printer) key(k analysis.KeyID, q Question) {
	key := &p.Keys[k]
	if q.Reconcile > len(key.Reconciles) {
		return
	}
	p.Line(0, "")
	p.triggers(0, explain.Join(p.controllerLabel(key.Controller), explain.Safe(p.KeyLabel(k))), key.Reconciles)
	for _, f := range p.Found {
		if f.Severity == analysis.Warning && slices.Contains(f.Affected, k) {
			p.warning(f)
		}
	}
	shown := shownReconciles(key, q)
	for i, id := range shown {
		p.reconcile(id, shown[:i], q.Depth)
		if q.Reconcile != 0 && p.Recorded() {
			p.lines(story.Reconcile{Process: p.Analysis, ID: id})
		}
	}
	if pending := p.Pending(k, analysis.Latest); len(pending) > 0 && q.Reconcile == 0 {
		p.Heading(p.x.WhyKey(k, analysis.Latest).Title)
		p.causes(pending)
	}
}

func (p *printer) warning(f analysis.Finding) {
	p.Line(1, fmt.Sprintf("%s [%s] %s", p.say("report.warning"), f.Kind, explain.Join(p.x.Summary(f).Title, explain.Safe(p.Site(f.Site)))))
}

func (p *printer) clock(seq analysis.Seq) string { return story.Clock(p.Offset + p.At(seq)) }

// wallClock returns the local time of an event, or of the start for 0. It returns "" for a simulation.
func (p *Process) wallClock(seq analysis.Seq) string {
	start, err := time.Parse(time.RFC3339, p.Rec.Process.Start)
	if err != nil {
		return ""
	}
	return start.Add(time.Duration(p.At(seq))).Local().Format("2006-01-02T15:04:05.000Z07:00")
}

func (p *printer) reconcileTitle(id analysis.ReconcileID) string {
	r := &p.Reconciles[id]
	message := "report.reconcile"
	if r.End == 0 || r.Outcome == analysis.Lost {
		message += ".open"
	}
	title := p.say(message, "number", fmt.Sprint(r.Number), "at", p.clock(r.Start), "time", explain.Duration(p.Until(r.End)-p.At(r.Start)))
	title = explain.Join(title, p.wallClock(r.Start))
	if r.ID != 0 {
		title = explain.Join(title, "reconcileID "+explain.Safe(p.Rec.Text(r.ID)))
	}
	return title
}

func (p *printer) reconcile(id analysis.ReconcileID, printed []analysis.ReconcileID, depth int) {
	p.Heading(p.reconcileTitle(id))
	p.causes(p.CausesOf(id))
	if wait := p.x.Why(id).Wait.Title; wait != "" {
		p.Line(1, wait)
	}
	if from := p.Link(p.Chain(id, 1)[0]).From; !slices.Contains(printed, from) {
		p.chain(1, from, depth)
	}
	p.Line(1, p.say("report.did"))
	actions := p.x.Did(id)
	p.Some(2, len(actions)-1, maxActions, func(i int) { p.Line(2, actions[i].String()) })
	p.Line(2, actions[len(actions)-1].String())
}

func (p *printer) causes(causes []analysis.CauseID) {
	p.Some(1, len(causes), maxCauses, func(i int) {
		indent := 1
		if len(causes) > 1 {
			p.Line(1, p.say("report.cause", "number", explain.Count(i+1), "total", explain.Count(len(causes))))
			indent++
		}
		p.steps(indent, p.x.Cause(causes[i]))
	})
}

func (p *printer) steps(indent int, steps []explain.Step) {
	for i, s := range steps {
		p.Line(indent, fmt.Sprintf("%d. %s", i+1, p.step(s)))
	}
}

func (p *printer) step(s explain.Step) string {
	if s.Confidence != analysis.Exact || s.Stage == explain.StageWrite && s.Reconcile != 0 {
		s.Title += " [" + p.x.Confidence(s.Confidence) + "]"
	}
	return explain.Join(s.Title, s.Detail)
}

// chain prints one line for the first cause of each earlier reconcile, starting with from.
func (p *printer) chain(indent int, from analysis.ReconcileID, depth int) {
	chain := p.Chain(from, depth)
	if len(chain) == 0 {
		return
	}
	p.Line(indent, p.say("report.before"))
	for _, id := range chain {
		first := p.x.Cause(id)[0]
		p.Line(indent+1, p.clock(first.Seq)+" "+p.step(first))
	}
	if p.Link(chain[len(chain)-1]).From != 0 {
		p.Line(indent+1, p.say("report.deeper"))
	}
}

// history returns the first and the last changes of an object, or its last writes if it was never cached.
func (p *printer) history(q Question) (changes []analysis.ChangeID, writes []analysis.WriteID) {
	name, _ := p.Rec.Lookup(q.Key)
	ofKind := p.ofKind(q)
	for id := 1; id < len(p.Changes); id++ {
		if c := &p.Changes[id]; c.Object == name && ofKind(c.Informer) {
			changes = append(changes, analysis.ChangeID(id))
		}
	}
	if len(changes) > q.Last { // keep the creation
		changes = append(changes[:1], last(changes, q.Last)...)
	}
	for id := 1; len(changes) == 0 && id < len(p.Writes); id++ {
		if w := &p.Writes[id]; w.Object == name && ofKind(w.Resource) {
			writes = append(writes, analysis.WriteID(id))
		}
	}
	return changes, last(writes, q.Last)
}

// object describes an object that is not a key of any queue, such as a child.
func (p *printer) object(q Question) {
	name, _ := p.Rec.Lookup(q.Key)
	changes, writes := p.history(q)
	if len(p.keysNamed(q.Key, q.Controller)) == 0 {
		p.Heading(p.say("report.never", "key", explain.Safe(q.Key)))
	}
	if len(changes) == 0 {
		p.Heading(p.say("report.uncached", "key", explain.Safe(q.Key)))
		for _, id := range writes {
			w := &p.Writes[id]
			p.Line(1, p.clock(w.Sent)+" "+explain.Join(p.x.WriteBy(id).String(), p.wallClock(w.Sent)))
			p.chain(2, w.Reconcile, q.Depth)
		}
		return
	}
	enqueued := map[analysis.ChangeID][]analysis.KeyID{}
	for _, c := range p.Causes {
		if call := &p.Calls[c.Call]; call.Object == name {
			enqueued[call.Change] = append(enqueued[call.Change], c.Key)
		}
	}
	p.Heading(p.say("report.object", "key", explain.Safe(q.Key)))
	for _, id := range changes {
		step, keys := p.x.Writer(id, 0), slices.Compact(enqueued[id])
		p.Line(1, p.clock(step.Seq)+" "+explain.Join(p.step(step), p.wallClock(step.Seq)))
		p.Some(2, len(keys), maxTriggers, func(i int) {
			p.Line(2, p.say("report.led", "key", explain.Safe(p.KeyLabel(keys[i])), "controller", explain.Safe(p.Controllers[p.Keys[keys[i]].Controller].Name)))
		})
		p.chain(2, step.Reconcile, q.Depth)
	}
}

// ignoredCalls returns the handler calls that enqueued nothing for the object, its children and the objects
// that its keys read, and the controller of each handler. Most handlers of a shared informer ignore most
// events, so it leaves out those of unrelated controllers.
func (p *printer) ignoredCalls(keys []analysis.KeyID, q Question) (calls []analysis.CallID, feeds map[uint16]string) {
	name, _ := p.Rec.Lookup(q.Key)
	asked, own := p.ControllersNamed(q.Controller), map[analysis.ControllerID]bool{}
	for _, k := range keys {
		own[p.Keys[k].Controller] = true
	}
	feeds = map[uint16]string{}
	feedsKey := map[uint16]bool{}
	for _, e := range p.Rec.Edges() {
		c := p.ControllerOf(e.To)
		if slices.Contains(asked, c) && (q.Controller != "" || len(keys) == 0 || e.Kind != "" || own[c]) {
			feeds[e.Listener] = explain.Safe(p.Controllers[c].Name)
		}
		feedsKey[e.Listener] = feedsKey[e.Listener] || own[c]
	}
	if name != 0 {
		calls = p.Ignored(name, analysis.Latest, len(p.Calls))
	}
	if q.Controller != "" || len(keys) > 0 && len(p.Controllers) > 2 && !p.report.All {
		calls = slices.DeleteFunc(calls, func(id analysis.CallID) bool { return feeds[p.Calls[id].Listener] == "" })
	}
	type cached struct {
		informer trace.ComponentID
		object   trace.ID
	}
	read := map[cached]bool{}
	for _, r := range p.Reads[1:] {
		if _, isOwn := slices.BinarySearch(keys, p.Reconciles[r.Reconcile].Key); isOwn && !r.List {
			read[cached{r.Informer, r.Object}] = true
		}
	}
	for id, c := range p.Calls {
		isIgnored := c.Enqueued == 0 && c.End != 0 && c.Kind == analysis.ByEvent
		isRelated := feedsKey[c.Listener] || feeds[c.Listener] == "" && c.FilteredBy != 0 && len(p.Controllers) == 2
		if isIgnored && isRelated && read[cached{p.Rec.ComponentOf(c.Listener), c.Object}] {
			calls = append(calls, analysis.CallID(id))
		}
	}
	slices.Sort(calls)
	return slices.Compact(calls), feeds
}

func (p *printer) ignored(keys []analysis.KeyID, q Question) {
	calls, feeds := p.ignoredCalls(keys, q)
	if len(calls) > 0 {
		p.Heading(explain.Join(p.say("report.ignored"), p.count("report.total", len(calls))))
	}
	for _, id := range last(calls, q.Last) {
		call := &p.Calls[id]
		p.Line(1, explain.Join(p.clock(call.Start), feeds[call.Listener], p.wallClock(call.Start)))
		p.steps(2, p.x.Ignored(id))
	}
}
