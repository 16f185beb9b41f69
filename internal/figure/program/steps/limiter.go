package steps

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/recorder/instrument/hookruntime"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/scenarios/viewname"
)

// limiter has the settings of a rate limiter, or of those that it combines. Times are in ns.
type limiter struct {
	base, longest        int64
	fast, slow, attempts int64
	every, burst         int64
	lastToken            int64
	// isCustom says that the settings do not explain the delays.
	isCustom bool
}

func waitText(ns int64) string { return tell.Wait(time.Duration(ns)) }

func setting(s *structure, name string) int64 {
	for _, value := range s.Values {
		if value.Key == name {
			return trace.Number(value.Text)
		}
	}
	return 0
}

// limiterCalls returns the calls of When that a call of When or AddRateLimited consists of.
func limiterCalls(c *call) []*call {
	return slices.DeleteFunc(append([]*call{c}, c.inner...), func(c *call) bool {
		return c.Name != "When" || c.of.Name != hookruntime.LimiterStructure
	})
}

func limiterOf(c *call) *limiter {
	l, perKey := &limiter{}, 0
	calls := limiterCalls(c)
	for _, when := range calls {
		s := when.of
		l.isCustom = l.isCustom || when != c && when.Site != nil
		if longest := setting(s, "maxDelay"); longest > 0 {
			l.longest = min(cmp.Or(l.longest, longest), longest)
		}
		switch {
		case setting(s, "baseDelay") > 0:
			l.base = setting(s, "baseDelay")
			perKey++
		case setting(s, "maxFastAttempts") > 0:
			l.fast, l.slow, l.attempts = setting(s, "fastDelay"), setting(s, "slowDelay"), setting(s, "maxFastAttempts")
			perKey++
		case setting(s, "every") > 0 && setting(s, "burst") > 0:
			l.every, l.burst = setting(s, "every"), setting(s, "burst")
			l.lastToken = -l.every * l.burst
		}
	}
	if l.isCustom || perKey > 1 || calls == nil {
		return &limiter{isCustom: true}
	}
	return l
}

func (l *limiter) countsFailures() bool { return l.base > 0 || l.attempts > 0 || l.every == 0 }

// showIn gives a scene the settings. l is nil for a queue whose limiter is never asked.
func (l *limiter) showIn(scene *Scene) {
	scene.tap(limiterPart)
	if l == nil {
		return
	}
	scene.Base, scene.Cap = l.base, l.longest
	if l.base == 0 { // the diagram would take 0 for the default backoff
		scene.Base, scene.Cap = 1, 1
	}
	if l.attempts > 0 {
		scene.put(0, fact{op: trace.LimitFastSlow, part: limiterPart, text: strconv.FormatInt(l.attempts, 10), a: l.fast, b: l.slow})
	}
	if l.every > 0 {
		scene.put(0, l.tokenFact(""))
	}
	if !l.countsFailures() {
		scene.Show = []string{"bucket"}
	}
}

func (l *limiter) tokenFact(key string) fact {
	return fact{op: trace.LimitToken, part: limiterPart, key: key, text: strconv.FormatInt(l.burst, 10), a: l.lastToken, b: l.every}
}

// token returns the token that a call takes from the bucket, or nil if there is no bucket.
func (l *limiter) token(c *call, now int64) *fact {
	if l == nil || l.every == 0 || c == nil {
		return nil
	}
	for _, when := range limiterCalls(c) {
		if setting(when.of, "every") == 0 {
			continue
		}
		if wait := trace.Number(when.result(0).Text); wait > 0 {
			l.lastToken = now + wait
		} else {
			l.lastToken = min(now, max(l.lastToken, now-l.every*l.burst)+l.every)
		}
	}
	return new(l.tokenFact(c.argument(0).Key))
}

func (r *run) castLimiter(s *structure) {
	scene := r.newScene(viewname.Limiter)
	s.showIn(scene)
	s.limiter.showIn(scene)
	for _, name := range []string{"when", "maxof"} {
		scene.Wording["closeup.limiter."+name] = say("limiter." + name)
	}
	if s.limiter != nil && !s.limiter.countsFailures() {
		scene.Wording["closeup.limiter.when"] = say("limiter.token")
		scene.Wording["closeup.limiter.forget.bucket"] = say("limiter.forget")
	}
}

// limiterCall adds a step for a call that the program makes of a rate limiter itself.
func (r *run) limiterCall(a *action) {
	c := a.call
	s := cmp.Or(c.of.owner, c.of)
	key, l := c.argument(0).Key, cmp.Or(s.limiter, c.of.limiter)
	switch {
	case c.Name == "When" && c.returned && !c.panicked:
		step := r.stepOf(a, s.scene, returns(time.Duration(delayOf(a)).String()), key)
		step.Walks = false // the lines belong to AddRateLimited
		if !r.start(s.scene, a) {
			return
		}
		when := fact{op: trace.LimitWhen, part: limiterPart, key: key, a: delayOf(a)}
		if l.countsFailures() {
			when.b = s.scene.failures(key) + 1
		} else {
			step = step.explain(say("bucket", "t", waitText(when.a)).about(key))
		}
		if token := l.token(c, r.now); token != nil {
			r.emit(s, *token)
			when.continues = true
		}
		r.emit(s, when)
		r.add(step)
	case c.Name == "Forget":
		step := r.stepOf(a, s.scene, forgetResult(s.scene.failures(key) > 0), key)
		step.Walks = false
		if l != nil && !l.countsFailures() {
			step = step.explain(say("bucket.forget").about(key))
		}
		r.change(a, s, step, fact{op: trace.LimitForget, part: limiterPart, key: key})
	default:
		result, caption := quietResult(c, s.scene)
		r.addRead(a, r.stepOf(a, s.scene, result, key).explain(caption), func() {})
	}
}
