package walk

import (
	"math"
	"strconv"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

// limiterAnswer returns the LimitWhen with which the next events start, and the delay of its token, if any.
func (w queueWalk) limiterAnswer() (when trace.Event, tokenDelay int64, ok bool) {
	when = w.peek(0)
	if when.Op == trace.LimitToken && when.Key != 0 {
		tokenDelay = max(0, when.Token()-when.At)
		when = w.peek(1)
	}
	return when, tokenDelay, when.Op == trace.LimitWhen
}

func (w queueWalk) addRateLimited(e trace.Event) {
	when, _, ok := w.limiterAnswer()
	if !ok {
		return
	}
	w.enter("rateLimitingType.AddRateLimited", e.Key)
	w.run("158", "delay", state.Duration(when.Wait()))
	w.limiterWhen()
	w.addAfter()
	w.leave()
}

// limiterWhen adds the calls of When for limiterAnswer, and applies its events.
func (w queueWalk) limiterWhen() {
	when, tokenDelay, _ := w.limiterAnswer()
	hasBucket := w.peek(0).Op == trace.LimitToken
	own, known := w.perKeyDelay(when, tokenDelay)
	if !known {
		w.call().Remark = "limiter-unknown"
		if hasBucket {
			w.skip()
		}
		w.skip()
		return
	}
	if !hasBucket {
		w.perKeyWhen(when, own)
		w.applyAtLastStop()
		return
	}
	w.enter("TypedMaxOfRateLimiter.When", when.Key)
	w.run("224 225 226/key", "delay", state.Duration(own.delay))
	w.perKeyWhen(when, own)
	w.run("227+ 228", "longest", "0s")
	w.run("225 226/bucket", "delay", state.Duration(tokenDelay), "longest", state.Duration(own.delay))
	w.enter("TypedBucketRateLimiter.When", when.Key)
	if tokenDelay > 0 {
		w.run("69!/empty", "delay", state.Duration(tokenDelay))
	} else {
		w.run("69!")
	}
	w.leave()
	if w.test("227", tokenDelay > own.delay) {
		w.run("228")
	}
	w.run("225 232!*", "delay", state.Duration(when.Wait()))
	w.leave()
}

// perKey is the answer of the limiter that counts a key's failures.
type perKey struct {
	function, path string
	delay, base    int64
}

// perKeyDelay returns the answer that leads to the event. It fails if no setting does, or if two settings
// that do take different paths.
func (w queueWalk) perKeyDelay(when trace.Event, tokenDelay int64) (answer perKey, known bool) {
	if l := w.s.FastSlow; l.Valid() {
		answer = perKey{function: "TypedItemFastSlowRateLimiter.When", path: "183 184 186 188+* 189", delay: l.Delay(when.Failures())}
		if when.Failures() > int64(l.Attempts) {
			answer.path = "183 184 186 188-* 192"
		}
		return answer, true
	}
	for _, b := range w.backoffs {
		candidate := b.answer(when.Failures())
		if max(candidate.delay, tokenDelay) != when.Wait() {
			continue
		}
		if known && candidate != answer {
			return answer, false
		}
		answer, known = candidate, true
	}
	return answer, known
}

func (b Backoff) answer(failures int64) perKey {
	answer := perKey{function: "TypedItemExponentialFailureRateLimiter.When", delay: b.Max, base: b.Base}
	switch doubled := math.Ldexp(float64(b.Base), int(failures-1)); {
	case doubled > math.MaxInt64:
		answer.path = "117 118 120 121 124 125+* 126"
	case doubled > float64(b.Max):
		answer.path = "117 118 120 121 124 125- 129 130+* 131"
	default:
		answer.path = "117 118 120 121 124* 125- 129 130- 134"
		answer.delay = int64(doubled)
	}
	return answer
}

func (w queueWalk) perKeyWhen(when trace.Event, answer perKey) {
	w.enter(answer.function, when.Key)
	failures := int(when.Failures())
	w.set("failures", strconv.Itoa(failures), "earlier", strconv.Itoa(failures-1), "attempts", strconv.Itoa(w.s.FastSlow.Attempts))
	w.run(answer.path, "base", state.Duration(answer.base), "delay", state.Duration(answer.delay))
	w.leave()
}

// limiterForget adds the limiters' calls of Forget, and applies the event.
func (w queueWalk) limiterForget(e trace.Event) {
	name, path := "TypedItemExponentialFailureRateLimiter.Forget", "145 146 148!*"
	if w.s.FastSlow.Valid() {
		name, path = "TypedItemFastSlowRateLimiter.Forget", "203 204 206!*"
	} else if len(w.backoffs) == 0 {
		w.call().Remark = "limiter-unknown"
		w.applyAtLastStop()
		return
	}
	hasBucket := w.s.Bucket.Burst > 0
	if hasBucket {
		w.enter("TypedMaxOfRateLimiter.Forget", e.Key)
		w.run("257 258/key")
	}
	key, _ := w.s.Key(e.Key)
	w.enter(name, e.Key)
	w.run(path, "failures", strconv.FormatInt(key.Failures, 10))
	w.leave()
	if hasBucket {
		w.run("257 258/bucket 257")
		w.leave()
	}
}
