package closeup

import (
	"slices"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// delayBar is the delay that one limiter gave.
type delayBar struct {
	name string // the end of its message's key
	ns   int64
}

// delayBars returns the delays of a call. A limiter that the scenario hides has a bar only if it decides.
func (l *rateLimiter) delayBars(s *sheet, call trace.Event) []delayBar {
	if !s.hasBucket() || l.isForeign {
		return []delayBar{{"delay", call.Wait()}}
	}
	bars := []delayBar{{"backoff", s.backoff(call.Failures())}, {"bucket", max(0, s.state.Bucket.Last-call.At)}}
	return slices.DeleteFunc(bars, func(b delayBar) bool {
		decides := call.Op == trace.LimitWhen && b.ns == call.Wait()
		return !s.shows(b.name) && !decides
	})
}

// paintDelays names the call, and draws a bar for each delay. The key stands at the end of the longest.
func (l *rateLimiter) paintDelays(s *sheet, r layout.Rect, p limiterPose) {
	const nameW, thickness = 70, 14
	keyW := s.tokenRoom(r.W / 3)
	valueW := keyW + 70
	bars := l.delayBars(s, p.call)
	message := "closeup.limiter.idle"
	switch {
	case p.call.Op == trace.LimitForget && s.hasBucket():
		message = "closeup.limiter.forget.bucket"
	case p.call.Op == trace.LimitForget:
		message = "closeup.limiter.forget"
	case p.call.Op == trace.LimitWhen && len(bars) > 1:
		message = "closeup.limiter.maxof"
	case p.call.Op == trace.LimitWhen:
		message = "closeup.limiter.when"
	}
	y, clock := r.Y+lineH/2, s.say("closeup.limiter.now", "t", instant(s.now))
	clockW := s.width(clock...) + pad
	if isBeforeCall := p.call.Op == trace.None && latest(s.step.Events, limiterOps) >= 0; !isBeforeCall {
		s.title(point(r.X, y), r.W-clockW, message, "key", s.wholeKey(p.call.Key), "n", draw.Int(p.call.Failures()))
	}
	s.label(point(r.Right(), y), draw.End, clockW, clock...).Part = clockMark

	full := max(1, l.longest, p.call.Wait())
	if top := s.backoff(l.stairCount(s)); p.call.Wait() <= top { // short delays take the scale of the steps
		full = max(1, min(full, top))
	}
	isDecided := p.call.Op == trace.LimitWhen && p.stage == limiterDecided
	winner := slices.IndexFunc(bars, func(b delayBar) bool { return isDecided && b.ns == p.call.Wait() })
	for i, bar := range bars {
		start := point(r.X+nameW, r.Y+lineH+3+(float64(i)+0.5)*delayBarH)
		name, value := draw.Regular(s.Msg("closeup.limiter.bar."+bar.name)), draw.Regular(draw.Exact(bar.ns))
		name.Bold = i == winner
		value.Bold = i == winner && len(bars) > 1
		s.label(point(r.X, start.Y), draw.Start, nameW-TokenSize/2, name)
		if !isDecided {
			s.Box(start.X, start.Y-thickness/2, r.W-nameW-valueW, thickness, 3, draw.Panel, draw.None, 0)
			continue
		}
		w := max(2, (r.W-nameW-valueW)*float64(bar.ns)/float64(full))
		fill := s.Box(start.X, start.Y-thickness/2, w, thickness, min(3, w/2), draw.Wait, draw.None, 0)
		end := point(start.X+w, start.Y)
		if i == winner {
			token := fit(s.step.Key(p.call.Key), keyW)
			start.X += (widthOf(token) - TokenSize) / 2
			end.X += widthOf(token)/2 + 5
			s.places[barStart] = start
			s.tracks.Lay(start, end)
			s.token(s.queueID("ticket", p.call.Key), token, end)
			end.X += widthOf(token) / 2
		} else {
			fill.FillAlpha = 0.4
		}
		s.label(point(end.X+7, end.Y), draw.Start, r.Right()-end.X-7, value)
	}
}
