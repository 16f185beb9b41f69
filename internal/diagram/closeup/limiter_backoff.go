package closeup

import (
	"math"
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// stair is a step of the backoff. It stands for the failure counts from first to last.
type stair struct {
	first, last int64
	keys        []trace.ID
}

// lastStair returns the failure count from which the delay stays the same.
func (s *sheet) lastStair() int64 {
	if s.state.FastSlow.Valid() {
		return int64(s.state.FastSlow.Attempts) + 1
	}
	n := int64(1)
	for s.backoff(n) < s.view.Cap {
		n++
	}
	return n
}

// mostToScale is the number of steps whose heights can be to scale.
const mostToScale = 6

// stairCount returns how many steps the chapter needs. While all keys are low, only the first steps are drawn.
func (l *rateLimiter) stairCount(s *sheet) int64 {
	const fewest = 4
	count := min(s.lastStair(), max(fewest, l.highest+1))
	if mostFailures(s.step.Prev, s.state, s.step.State) < mostToScale {
		return min(count, mostToScale)
	}
	return count
}

// stairs returns at most room steps with their keys, of which the focus comes last. If there are more, those far
// from the step's last call are joined.
func (l *rateLimiter) stairs(s *sheet, room int64, focus trace.ID) []stair {
	count := l.stairCount(s)
	near := mostFailures(s.step.Prev, s.step.State)
	if i := latest(s.step.Events, []trace.Op{trace.LimitWhen}); i >= 0 {
		near = s.step.Events[i].Failures()
	}
	page := max(1, room-3)
	skipped := max(0, min((near-3)/page*page, count-room))
	stairs := make([]stair, min(count, room))
	for i := range stairs {
		n := skipped + int64(i) + 1
		stairs[i] = stair{first: n, last: n}
	}
	stairs[0].first = 1
	if top := &stairs[len(stairs)-1]; top.last == s.lastStair() || top.last < mostFailures(s.state) {
		top.last = math.MaxInt64
	}
	place := func(k state.Key) {
		if k.Failures > 0 {
			on := &stairs[max(0, min(int(k.Failures-skipped), len(stairs))-1)]
			on.keys = append(on.keys, k.ID)
		}
	}
	for _, k := range s.state.Keys {
		if k.ID != focus {
			place(k)
		}
	}
	k, _ := s.state.Key(focus)
	place(k)
	return stairs
}

// paintBackoff draws a step for each failure count, and every key on its step.
func (l *rateLimiter) paintBackoff(s *sheet, r layout.Rect, p limiterPose) {
	const narrowest, titleH, lowest = usualTokenH + 2, 30, 6
	const mostAbove = 4 // names that stand above each other
	groundW := s.groundW()
	s.frame(r, delayBox).ID = "zone:backoff"
	title := "closeup.limiter.backoff"
	if s.state.FastSlow.Valid() {
		title = "closeup.limiter.fastslow"
	} else if l.stairCount(s) > mostToScale {
		title = "closeup.limiter.unscaled"
	}
	s.title(point(r.X+pad, r.Y+16), r.W-2*pad, title)
	left, floor := r.X+pad+groundW, r.Bottom()-2*lineH-6
	s.Line(r.X+pad, floor, r.Right()-pad, floor, draw.Soft, 1.5)
	before, _ := s.step.Prev.Key(p.call.Key)
	focus, _ := s.state.Key(p.call.Key)
	crowd := stairCrowd{sheet: s, room: layout.Rect{X: r.X + pad/2, Y: r.Y + titleH - 4, W: r.W - pad, H: floor - r.Y - titleH + 4}}
	if p.call.Key != 0 && focus.Failures == 0 {
		at := point(left-groundW/2, floor-s.tokenH/2-2)
		s.token(s.queueID("key", p.call.Key), s.step.Key(p.call.Key), at)
		crowd.taken = append(crowd.taken, s.step.Key(p.call.Key).Rect(at, s.tokenH))
	}
	stairs := l.stairs(s, int64(max(3, (r.Right()-pad-left)/narrowest)), p.call.Key)
	pitch := (r.Right() - pad - left) / float64(len(stairs))
	tallest := floor - r.Y - titleH - s.tokenH - 2
	if l.isCrowded() {
		tallest -= lineH
	}
	if s.growth() > usualTokenH && l.failing > 1 { // names on neighbouring steps stand above each other
		tallest = max(tallest/3, tallest+lineH-float64(min(l.failing, mostAbove)-1)*(s.tokenH+2))
	}
	tops := make([]layout.Rect, len(stairs)) // the room above each step
	forgotten := -1
	reached := max(1, mostFailures(s.state, s.step.Prev))
	delays, counts, lit := make([]string, len(stairs)), make([]string, len(stairs)), -1
	for i, st := range stairs {
		isSecret := l.isQuizzed && st.first > reached
		level := st.first
		if isSecret && s.step.Asked { // its height would give the delay away
			level = min(level, max(1, mostFailures(s.step.Prev, s.step.State)))
		}
		h := lowest + max(0, tallest-lowest)*s.stairHeight(level, stairs[len(stairs)-1].first)
		gap := min(4, pitch/16)
		box := s.Box(left+float64(i)*pitch+gap, floor-h, pitch-2*gap, h, 3, draw.Wait, draw.Wait, 1)
		box.FillAlpha, box.StrokeAlpha = 0.14, 0.45
		delays[i], counts[i] = st.labels(s)
		if isSecret {
			box.Fill, box.Dash = draw.None, [2]float64{3, 3}
			delays[i], counts[i] = "", draw.Int(st.first)
		}
		if isSecret && st.first == reached+1 {
			delays[i] = "?"
		}
		tops[i] = layout.Rect{X: left + float64(i)*pitch, Y: crowd.room.Y, W: pitch, H: floor - h - r.Y - titleH + 3}
		crowd.taken = append(crowd.taken, layout.Rect{X: tops[i].X + 1, Y: floor - h, W: pitch - 2, H: h})
		stoodHere := st.first <= before.Failures && before.Failures <= st.last
		if stoodHere && p.call.Op == trace.LimitForget && st.keys == nil {
			forgotten = i
		}
		hasOnlyKey := p.call.Key == 0 && st.keys != nil && !l.isCrowded()
		if hasOnlyKey || slices.Contains(st.keys, p.call.Key) {
			box.Fill, box.Stroke, box.StrokeWidth = draw.Lit, draw.Text, 2
			box.FillAlpha, box.StrokeAlpha = 0, 0
			lit = i
		}
		if len(st.keys) == 1 {
			k, _ := s.state.Key(st.keys[0])
			delays[i], counts[i] = stair{first: k.Failures, last: k.Failures}.labels(s)
		}
	}
	// The call's key gets its place first. But a few wide names all have room, and would cover the stems of lower steps.
	first := lit
	if allHaveRoom := l.failing <= mostAbove; allHaveRoom && s.growth() > usualTokenH {
		first = -1
	}
	if first >= 0 {
		crowd.pile(tops[first], stairs[first].keys)
	}
	for i, st := range stairs {
		if i != first && st.keys != nil {
			crowd.pile(tops[i], st.keys)
		}
	}
	if forgotten >= 0 {
		outline := s.step.Key(p.call.Key)
		outline.Hollow = true
		crowd.stand(s.queueID("forgotten", p.call.Key), outline, tops[forgotten])
	}
	row := layout.Rect{X: left, Y: floor + 3, W: r.Right() - pad - left, H: lineH}
	if !l.isForeign {
		s.note(point(r.X+pad, row.Centre().Y), draw.Start, s.Msg("closeup.limiter.bar.delay"))
		s.columnLabels(row, delays, lit)
	}
	row.Y += lineH
	s.Box(r.X+pad-4, row.Y, r.W-2*pad+8, lineH, 0, draw.None, draw.None, 0).Part = "failures"
	s.note(point(r.X+pad, row.Centre().Y), draw.Start, s.Msg("closeup.limiter.failures"))
	s.columnLabels(row, counts, lit)
}

// stairHeight returns the height of step n as a share of the top step's. A few steps are to scale. Many steps also
// rise by their number, or else the first ones would all be flat.
func (s *sheet) stairHeight(n, top int64) float64 {
	share := float64(s.backoff(n)) / float64(max(1, s.backoff(top)))
	if top <= mostToScale || s.state.FastSlow.Valid() {
		return share
	}
	return (share + float64(n)/float64(top)) / 2
}

func (st stair) labels(s *sheet) (delay, count string) {
	delay, count = draw.Exact(s.backoff(st.first)), draw.Int(st.first)
	if s.backoff(st.last) != s.backoff(st.first) {
		delay += "+"
	}
	if st.last == math.MaxInt64 {
		count += "+"
	} else if st.last > st.first {
		count += "–" + draw.Int(st.last)
	}
	return delay, count
}

// columnLabels writes a text in each column of a row, as far as they have room. The lit one, if any, comes first.
func (s *sheet) columnLabels(row layout.Rect, texts []string, lit int) {
	const gap = 5
	var taken []layout.Rect
	for n := range texts {
		i := (max(0, lit) + len(texts) - n) % len(texts)
		run := draw.Inked(texts[i], draw.Text2)
		if i == lit {
			run = draw.Bold(texts[i])
		}
		place := layout.Rect{W: s.width(run) + gap, H: lineH}
		place.X = min(row.X+(float64(i)+0.5)*row.W/float64(len(texts))-place.W/2, row.Right()+pad-place.W)
		if run.Text != "" && !slices.ContainsFunc(taken, place.Overlaps) {
			taken = append(taken, place)
			s.label(point(place.Centre().X, row.Centre().Y), draw.Middle, run)
		}
	}
}
