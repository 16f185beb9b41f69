package replay

import (
	"cmp"
	"time"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagram/running"
)

// The playing time of a finding's stretch.
const (
	stretchWanted  = 14 * time.Second
	stretchLongest = 25 * time.Second
)

// stretchCycles is the most reconciles that are added on each side of the example.
const stretchCycles = 5

// Example is a short stretch that shows a finding. It fits in a clip at the speed Auto.
type Example struct {
	Controller analysis.ControllerID
	Kind       analysis.Kind
	Key        analysis.KeyID // that the finding is about, or 0
	Moment     analysis.Seq   // at which it goes wrong, or 0
	From, To   time.Duration
}

// Focus keeps the sentences to an example's key while its stretch plays, also in a clip. The zero Example ends that.
func (p *Player) Focus(e Example) { p.focus = e }

// focused returns the example whose key and finding the sentences describe, or the zero Example for all. A paused player
// describes every key. A long reconcile of another key is still told, because it can be the cause.
func (p *Player) focused() Example {
	isInStretch := p.focus.From <= p.now && p.now <= p.focus.To
	if p.mode == playing && isInStretch && p.focus.Controller == p.Controller() {
		return p.focus
	}
	return Example{}
}

// ExampleOf returns the stretch around the example of a finding.
func ExampleOf(a *analysis.Analysis, f analysis.Finding) Example {
	e := exampleAround(a, f, 0)
	// A long reconcile does not fit, and the moment at which it goes wrong matters more than its start.
	if at := time.Duration(a.At(e.Moment)); e.Moment != 0 && (at <= e.From || at > e.To) {
		return exampleAround(a, f, e.Moment)
	}
	return e
}

// exampleAround grows a stretch from an event, or from the start of the example for 0.
func exampleAround(a *analysis.Analysis, f analysis.Finding, from analysis.Seq) Example {
	c := cmp.Or(controllerOfFinding(a, &f), Opening(a, nil))
	example := cmp.Or(f.Reconcile, a.ReconcileAt(f.Key, cmp.Or(f.Seq, analysis.Latest)))
	r := &a.Reconciles[example]
	s := findingStretch{a: a, player: New(Source{Analysis: a, System: state.NewSystem(a.Rec)}, c)}
	start, end := s.player.Span()
	at := time.Duration(a.Until(cmp.Or(from, f.Seq, r.Start)))
	end = min(end, beforeShutdown(a, c, at))
	s.start, s.end = start, end
	s.from = max(start, min(at, end)-time.Microsecond)
	s.to = max(s.from+1, min(at+time.Microsecond, end))

	// The stretch grows by the most important things first, and leaves out what would make it too long.
	s.addReconcile(example)
	if f.Example < len(f.Occurrences) {
		for _, step := range f.Occurrences[f.Example].Steps {
			s.addStep(step)
		}
	}
	cycles := a.Keys[r.Key].Reconciles
	for _, direction := range []int{1, -1} {
		for n := 1; n <= stretchCycles && s.length < stretchWanted; n++ {
			if i := int(r.Number) - 1 + n*direction; i >= 0 && i < len(cycles) {
				s.addReconcile(cycles[i])
			}
		}
	}
	s.pad(&s.to, end)
	s.pad(&s.from, start)
	s.keepDelays(a.Keys[r.Key].Name)
	return Example{c, f.Kind, f.Key, momentOf(a, &f, f.Example).seq, s.from, s.to}
}

// beforeShutdown returns the last time after at that a controller's shutdown has not affected. The errors that a
// shutdown causes would read as the result of the example.
func beforeShutdown(a *analysis.Analysis, c analysis.ControllerID, at time.Duration) time.Duration {
	end := time.Duration(a.At(a.Controllers[c].ShutDown()))
	if end <= at {
		return unlimited
	}
	for _, id := range a.Controllers[c].Reconciles {
		r := &a.Reconciles[id]
		if start := time.Duration(a.At(r.Start)); start > at && endedInFailure(r) && a.Inconclusive(id) {
			end = min(end, start)
		}
	}
	return end - 1
}

// keepDelays moves an end at which a key is on its way to or from the delay heap. The key is then in no set, so a
// failing controller would look idle in the first or the last frame.
func (s *findingStretch) keepDelays(key trace.ID) {
	const searched = 64 // events
	next := func(seq analysis.Seq, direction int) (nearest cue) {
		for n := 0; n < searched && seq > 0; n, seq = n+1, seq+analysis.Seq(direction) {
			c, ok := s.player.cast.cueOf(seq)
			isOfQueue := c.Op.Bits() || c.Op.Group() == trace.GroupHeap
			if ok && isOfQueue && c.Key == key {
				return c
			}
		}
		return nearest
	}
	if c := next(s.player.seqAt(s.from), -1); c.Op == trace.HeapDue {
		s.from = max(s.start, time.Duration(c.At)-time.Microsecond)
	}
	if c := next(s.player.seqAt(s.to)+1, 1); c.move == delayMove || c.Origin == running.FromDelay {
		s.to = min(s.end, time.Duration(c.At)+time.Microsecond)
	}
}

type findingStretch struct {
	a          *analysis.Analysis
	player     *Player
	start, end time.Duration // the limits of from and to
	from, to   time.Duration
	length     time.Duration // playing time
}

// addTime extends the stretch to just beyond a time, and reports whether that fits.
func (s *findingStretch) addTime(at time.Duration) bool {
	from, to := min(s.from, max(s.start, at-time.Microsecond)), max(s.to, min(s.end, at+time.Microsecond))
	if from == s.from && to == s.to {
		return true
	}
	clip, err := s.player.Clip(from, to)
	if err != nil || clip.Length > stretchLongest {
		return false
	}
	s.from, s.to, s.length = from, to, clip.Length
	return true
}

func (s *findingStretch) addEvents(events ...analysis.Seq) {
	for _, seq := range events {
		if seq != 0 {
			s.addTime(time.Duration(s.a.At(seq)))
		}
	}
}

// addReconcile adds a reconcile, and as much of its cause as fits.
func (s *findingStretch) addReconcile(id analysis.ReconcileID) {
	r, cause := &s.a.Reconciles[id], s.a.FirstCause(id)
	link := s.a.Link(cause)
	s.addEvents(r.Start, s.a.Causes[cause].Ready, s.a.Changes[link.Change].Seq, r.End, s.a.Writes[link.Write].Sent)
}

func (s *findingStretch) addStep(step analysis.Step) {
	a := s.a
	s.addEvents(a.Writes[step.Write].Sent, a.Writes[step.Write].Answered, a.Reads[step.Read].Seq,
		a.Changes[cmp.Or(step.Change, step.Writer)].Seq, a.Causes[step.Cause].Seq, a.Calls[step.Call].End, a.Reconciles[step.Result].End)
	if step.Remark != nil {
		s.addEvents(step.Remark.Seq)
	}
}

// pad moves one side of a stretch that is still short towards a limit, in growing steps.
func (s *findingStretch) pad(side *time.Duration, limit time.Duration) {
	for step := 100 * time.Microsecond; step < time.Hour && s.length < stretchWanted; step *= 2 {
		if *side == limit || !s.addTime(*side+max(-step, min(step, limit-*side))) {
			return
		}
	}
}
