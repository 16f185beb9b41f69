package replay

import (
	"cmp"
	"time"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/diagram/running"
)

// The playing time of a finding's stretch.
const (
	stretchWanted  = 14 * time.Second
	stretchLongest = 25 * time.Second
)

// stretchCycles is the most reconciles that are added on each side of the example.
const stretchCycles = 5

// StretchOf returns a controller and a short stretch that shows the example of a finding. It fits in a clip at the
// speed Auto.
func StretchOf(a *analysis.Analysis, f analysis.Finding) (c analysis.ControllerID, from, to time.Duration) {
	c = cmp.Or(controllerOfFinding(a, &f), Opening(a, nil))
	example := cmp.Or(f.Reconcile, a.ReconcileAt(f.Key, cmp.Or(f.Seq, analysis.Latest)))
	r := &a.Reconciles[example]
	s := findingStretch{a: a, player: New(Source{Analysis: a, System: state.NewSystem(a.Rec)}, c)}
	start, end := s.player.Span()
	at := time.Duration(a.Until(cmp.Or(f.Seq, r.Start)))
	// The shutdown would replace the sentence about the example.
	if shut := time.Duration(a.At(a.Controllers[c].ShutDown())); shut > at {
		end = shut - 1
	}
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
	return c, s.from, s.to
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
