package running

import (
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/kube/health"
)

// legendStates are the states that a legend explains, the most important first.
var legendStates = [...]health.State{health.Failing, health.NotReady, health.Cordoned, health.Deleting, health.Finished, health.Ready, health.Unknown}

// present returns a bit for each of legendStates that an object has. It is 0 if no object reports a state.
func (s *states) present() (bits int) {
	for i, state := range legendStates {
		if s.counts[state] > 0 {
			bits |= 1 << i
		}
	}
	if !s.areReported() {
		return 0
	}
	return bits
}

// areReported is false for kinds such as ConfigMaps. Their tokens are plain, and claim nothing.
func (s *states) areReported() bool {
	return slices.ContainsFunc(legendStates[:], func(state health.State) bool {
		return s.counts[state] > 0 && state != health.Unknown && state != health.Deleting
	})
}

func (g *Graph) states() *states {
	if g.chain != nil {
		return &g.chain.states
	}
	return &g.cache.states
}

// addState makes a token show the state of a version. f can be nil.
func (p *painter) addState(l *look, f *Facts) {
	if f != nil && (f.State != health.Unknown || p.g.states().areReported()) {
		l.hasState, l.state = true, f.State
	}
}

// paintStateLegend explains the states that objects have, as far as they fit between left and the end of a line.
// It returns the x that is still free.
func (p *painter) paintStateLegend(c *draw.Canvas, s *states, left float64, end point) float64 {
	const sampleW, gap = 17, 10
	for i, state := range legendStates {
		if s.present()&(1<<i) == 0 {
			continue
		}
		words := c.Msg("running.state." + StateName(state))
		x := end.X - smallWidth(words) - sampleW
		if x < left+gap {
			break
		}
		at := pt(x+6.5, end.Y-4.5)
		switch state {
		case health.Failing:
			diagram.PaintFailure(c, at, diagram.BadgeReach)
		case health.Deleting:
			diagram.PaintDeletion(c, at, draw.Text)
		case health.Finished:
			diagram.PaintCheck(c, at)
		case health.Cordoned:
			diagram.PaintCordon(c, at)
		default:
			diagram.Token{Ink: draw.Neutral, Real: diagram.Real{HasState: true, State: state}}.Paint(c, at, 12)
		}
		paintSmall(c, pt(x+sampleW, end.Y), draw.Start, words)
		end.X = x - gap
	}
	return end.X
}

// StateName returns the end of the name of a state's message.
func StateName(state health.State) string {
	if state == health.Unknown {
		return "unknown"
	}
	return string(state)
}

// noteOf returns the words beside an object's token: its counts, or why it is not ready.
func (p *painter) noteOf(c *draw.Canvas, o *object, isBrief bool) []draw.Run {
	f := o.facts
	say := func(key string) string {
		if isBrief {
			key += ".short"
		}
		return c.Msg("running.note."+key, "have", draw.Number(f.Have), "wanted", draw.Number(f.Wanted))
	}
	strong := func(words string) draw.Run { return draw.Run{Text: words, Ink: draw.Text, Bold: true} }
	var runs []draw.Run
	switch {
	case f.State == health.Failing && f.Reason != "" && o.cached:
		return []draw.Run{{Text: p.name(f.Reason), Ink: draw.Err, Bold: true}}
	case f.Evicted && f.Node != "":
		return []draw.Run{strong(c.Msg("running.note.evicted", "node", p.name(f.Node)))}
	case !o.cached:
		return nil
	case f.Cordoned:
		return []draw.Run{strong(c.Msg("running.state.cordoned"))}
	case f.Reason == "Unschedulable", f.Reason == health.Suspended:
		return []draw.Run{strong(f.Reason)}
	case f.Counts == "", f.Counts == health.Active && f.Have == 0:
		return nil
	case p.hasNews(o) && o.wanted != f.Wanted:
		return []draw.Run{draw.Regular(draw.Number(o.wanted) + " → "), strong(draw.Number(f.Wanted))}
	case f.Rolling || p.hasNews(o) && f.IsComplete():
		runs = append(runs, strong(c.Msg(rolloutMessage(o))), draw.Regular(" · "))
	}
	return append(runs, draw.Regular(say(string(f.Counts))))
}

// rolloutMessage returns the message of a workload whose rollout is under way, or has just finished.
func rolloutMessage(o *object) string {
	message := "running.note.rollout"
	if o.newest != nil && o.newest.facts.Reused {
		message = "running.note.rollback"
	}
	if !o.facts.Rolling {
		message += ".done"
	}
	return message
}

// hasNews reports whether an owner has just been scaled, or has just finished a rollout.
func (p *painter) hasNews(o *object) bool { return o.hasNews(p.g.cacheClock()) }

func (o *object) hasNews(now time.Duration) bool {
	return o.notedAt > 0 && now < o.notedAt+scaleNoteTime
}

// noteGap returns the space between a token and its note, which leaves room for a badge.
func noteGap(o *object) float64 {
	if state := o.facts.State; o.cached && (state == health.Ready || state == health.NotReady) {
		return 6
	}
	return 9
}
