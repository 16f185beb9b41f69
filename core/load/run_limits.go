package load

import "time"

// usage records which settings played a part in a run.
type usage struct {
	throttled, working float64 // the seconds of all workers at the client limit, and in the rest of their reconciles

	hasResynced, hasPolled          bool
	hasOutageError, hasRandomError  bool
	hasEmptiedBucket, hasMaxBackoff bool

	// The longest backoff during the outage, of the first objects and of those with an unfinished change.
	outageBackoff, changeBackoff time.Duration
}

// steadyWaits sums the waits in the queue and for both token buckets, after the first round.
type steadyWaits struct {
	seconds    float64
	reconciles int
}

func (w steadyWaits) mean() float64 { return w.seconds / float64(max(w.reconciles, 1)) }

// clientDelay takes a token for an API call, and returns the wait for it.
func (r *Run) clientDelay() time.Duration {
	delay := time.Duration(r.client.When(int64(r.now), 0))
	r.throttledUntil = r.now + delay
	r.result.used.throttled += delay.Seconds()
	r.result.steady.seconds += delay.Seconds()
	return delay
}

// limiterDelay returns the delay of AddRateLimited: the longer of the key's backoff and the wait for the bucket.
func (r *Run) limiterDelay(key int) time.Duration {
	backoff := time.Duration(r.backoff.When(int64(r.now), key))
	if backoff == r.settings.MaxDelay {
		r.result.used.hasMaxBackoff = true
	}
	if r.now < r.settings.Outage {
		r.noteOutageBackoff(key, backoff)
	}
	if r.bucket == nil {
		return backoff
	}
	wait := time.Duration(r.bucket.When(int64(r.now), key))
	if wait > 0 {
		r.result.steady.seconds += wait.Seconds()
		r.result.used.hasEmptiedBucket = true
		r.bucketEmptyUntil = r.now + min(wait, MaxDuration)
	}
	return max(backoff, wait)
}

// noteOutageBackoff records a backoff that starts during the outage.
func (r *Run) noteOutageBackoff(key int, backoff time.Duration) {
	used := &r.result.used
	if key < r.settings.Objects {
		used.outageBackoff = max(used.outageBackoff, backoff)
	}
	if r.objects[key].isApplying {
		used.changeBackoff = max(used.changeBackoff, backoff)
	}
}
