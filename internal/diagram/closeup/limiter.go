package closeup

import (
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// rateLimiter draws the per-key backoff, the token bucket, and the delays that both gave for the latest call.
type rateLimiter struct {
	legendH   float64
	highest   int64 // failure count in the chapter
	longest   int64 // delay in the chapter, ns
	isCrowded bool  // several keys have failures at one time
	isQuizzed bool  // the chapter has a question, so a step shows its delay only once a key has reached it
	isForeign bool  // the settings do not explain the delays, as in a recorded trace

	pose limiterPose // of a posed sheet
}

// limiterPose is a moment of a call of When or Forget.
type limiterPose struct {
	call  trace.Event // or the zero value
	stage limiterStage

	bucket state.Bucket
	seq    uint64 // of the last event that bucket includes
}

// limiterStage is how far a call has come.
type limiterStage int

const (
	limiterCalled  limiterStage = iota
	limiterCounted              // the key stands on its new step
	limiterAsking               // it stands beside the bucket
	limiterServed               // it has taken or reserved a token
	limiterDecided              // the bars show the delays
)

var limiterOps = []trace.Op{trace.LimitWhen, trace.LimitForget}

// delayBarH is the height of a row with a bar, px.
const delayBarH = 26.0

func (*rateLimiter) exists(*state.State) bool { return true }

func (s *sheet) hasBucket() bool { return s.state.Bucket.Every > 0 && s.state.Bucket.Burst > 0 }

// backoff returns the per-key delay after n failures, ns.
func (s *sheet) backoff(n int64) int64 {
	if s.state.FastSlow.Valid() {
		return s.state.FastSlow.Delay(n)
	}
	delay := max(1, s.view.Base)
	for ; n > 1 && delay < s.view.Cap; n-- {
		delay += min(delay, s.view.Cap-delay)
	}
	return min(delay, s.view.Cap)
}

func (l *rateLimiter) measure(chapter []*sheet) (w, h float64) {
	for _, s := range chapter {
		l.isQuizzed = l.isQuizzed || s.step.Asked
		l.isCrowded = l.isCrowded || s.state.Totals().Failing > 1
		l.highest = max(l.highest, mostFailures(s.state, s.step.Prev))
		var token int64
		for _, e := range s.step.Events {
			switch e.Op {
			case trace.LimitToken:
				token = e.Token()
			case trace.LimitWhen:
				l.highest, l.longest = max(l.highest, e.Failures()), max(l.longest, e.Wait())
				l.isForeign = l.isForeign || e.Wait() != max(s.backoff(e.Failures()), token-e.At)
			}
		}
	}
	s := chapter[len(chapter)-1]
	w, h = 630+3*s.growth(), 270
	if backoff, bucket := s.limiterParts(); backoff && bucket && s.isNarrow() {
		h += 170
	}
	l.legendH = s.legendHeight(w)
	return w, h + l.legendH
}

func mostFailures(states ...*state.State) (n int64) {
	for _, s := range states {
		for i := range s.Keys {
			n = max(n, s.Keys[i].Failures)
		}
	}
	return n
}

// limiterParts reports which limiters are drawn. At least one is.
func (s *sheet) limiterParts() (backoff, bucket bool) {
	bucket = s.hasBucket() && s.shows("bucket")
	return !bucket || s.shows("backoff"), bucket
}

func (l *rateLimiter) paint(s *sheet) {
	pose := l.pose
	if s.phase != posed {
		pose = limiterPose{stage: limiterDecided, bucket: s.state.Bucket, seq: s.state.Seq}
		if i := latest(s.happened(), limiterOps); i >= 0 {
			pose.call = s.step.Events[i]
		}
	}
	hasBackoff, hasBucket := s.limiterParts()
	least, barsH := 140.0, lineH+10+delayBarH
	if s.hasBucket() {
		barsH += delayBarH
	}
	isStacked := hasBackoff && hasBucket && s.isNarrow()
	if isStacked {
		least *= 2
	}
	r := s.aboveLegend(l.legendH, least+barsH)
	r.H -= barsH
	steps, bucket := r, r
	if isStacked {
		steps.H = (r.H - pad) / 2
		bucket.Y, bucket.H = steps.H+pad, steps.H
	} else if hasBackoff && hasBucket {
		bucket.W = max(280, min(0.46*r.W, 290+s.growth()), min(0.53*r.W, 220+s.tokenW))
		bucket.X = r.W - bucket.W
		steps.W = bucket.X - pad
	}
	if hasBackoff {
		l.paintBackoff(s, steps, pose)
	}
	if hasBucket {
		pose.paintBucket(s, bucket)
	}
	l.paintDelays(s, layout.Rect{Y: r.H + 5, W: r.W}, pose)
	s.legendBelow(r.H + barsH)
}

// The places of the limiter that hold no key.
const (
	bucketEntrance = "bucket"
	topCoin        = "coin"
	takenCoin      = "taken"
	barStart       = "bar"
)

func (l *rateLimiter) play(m *motion) {
	const mostCalls = 3
	m.eachCall(limiterOps, mostCalls, func(i int) {
		e, first := m.events[i], i
		if i > 0 && m.events[i-1].Op == trace.LimitToken {
			first--
		}
		m.advance(first)
		l.pose = limiterPose{call: e, bucket: m.state.Bucket, seq: m.state.Seq}
		paint := func(stage limiterStage) *sheet {
			l.pose.stage = stage
			return m.paint(posed)
		}
		m.hold(paint(limiterCalled), diagram.TrainMs)
		m.advance(i + 1)
		token, id := m.step.Key(e.Key), m.shown.queueID("key", e.Key)
		m.hop(paint(limiterCounted), leg{token: token, from: id, to: id, leaves: true})
		if e.Op == trace.LimitForget {
			return
		}
		if _, hasBucket := m.shown.limiterParts(); hasBucket {
			trip := leg{token: token, from: bucketEntrance, to: m.shown.queueID("slot", e.Key)}
			if m.state.Bucket.Last <= e.At {
				m.hop(paint(limiterAsking), trip)
				trip = leg{token: diagram.Token{Ink: draw.Wait, IsKey: true}, from: topCoin, to: takenCoin, leaves: true}
				m.Token = 2 * coinRadius
			}
			l.pose.bucket, l.pose.seq = m.state.Bucket, m.state.Seq
			m.hop(paint(limiterServed), trip)
			m.Token = TokenSize
		}
		m.hold(m.paint(0), 0)
		m.follow(leg{token: token, from: barStart, to: m.shown.queueID("ticket", e.Key)})
	})
}

// hop brings a token to its place in the next sheet. It rises first and drops last, so it clears the steps.
func (m *motion) hop(after *sheet, l leg) {
	from, to := m.shown.places[l.from], after.places[l.to]
	if from == to {
		m.hold(after, diagram.SettleMs)
		return
	}
	top := min(from.Y, to.Y)
	l.way = []layout.Point{from, point(from.X, top), point(to.X, top), to}
	m.bring(after, l)
}
