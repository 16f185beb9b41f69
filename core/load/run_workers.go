package load

import (
	"sort"
	"time"
)

// dispatch gives keys to the idle workers.
func (r *Run) dispatch() {
	for len(r.idle) > 0 {
		key, priority, ok := r.queue.get()
		if !ok {
			return
		}
		r.start(pop(&r.idle), key, priority)
	}
}

func pop(workers *[]int) int {
	last := len(*workers) - 1
	worker := (*workers)[last]
	*workers = (*workers)[:last]
	return worker
}

func (r *Run) nextWake() time.Duration {
	if len(r.sleeping) == 0 {
		return Forever
	}
	return r.workers[r.sleeping[len(r.sleeping)-1]].Until
}

func (r *Run) start(worker, key, priority int) {
	r.steps++
	r.result.Reconciles++
	o := &r.objects[key]
	r.result.noteWaits(key, o, r.now)
	r.result.Series.taken(r.now, r.now-o.dirtyAt)
	r.result.steady.seconds += (r.now - o.dirtyAt).Seconds()
	r.result.steady.reconciles++
	if o.IsChanged {
		r.result.Unseen--
	}
	if o.IsChanged && !o.isApplying {
		o.isApplying = true
		r.applying[key] = o.ChangedAt
	}
	o.IsDirty = false
	o.IsChanged = false

	r.workers[worker] = Worker{IsBusy: true, IsThrottled: true, Key: key, priority: priority}
	if r.client != nil {
		r.workers[worker].callsLeft = r.settings.CallsOf(key, o.attempts)
	}
	r.tell(Event{Kind: Started, Key: key, Worker: worker})
	r.proceed(worker)
}

// proceed continues a reconcile until it has to wait. A reconcile makes its API calls, and then does its work.
func (r *Run) proceed(worker int) {
	s := &r.settings
	w := &r.workers[worker]
	for w.callsLeft > 0 {
		r.steps++
		w.callsLeft--
		if r.sleep(worker, r.clientDelay()) {
			return
		}
	}
	if w.IsThrottled {
		w.IsThrottled = false
		work := s.Work
		if s.IsSlow(w.Key) {
			work = s.SlowWork
		}
		r.result.used.working += work.Seconds()
		if r.sleep(worker, work) {
			return
		}
	}
	r.finish(worker)
}

// sleep reports whether the worker has to wait. Workers that wake together keep their order.
func (r *Run) sleep(worker int, d time.Duration) bool {
	if d <= 0 {
		return false
	}
	r.workers[worker].Since = r.now
	r.workers[worker].Until = r.now + d
	place := sort.Search(len(r.sleeping), func(i int) bool { return r.workers[r.sleeping[i]].Until <= r.now+d })
	r.sleeping = append(r.sleeping, 0)
	copy(r.sleeping[place+1:], r.sleeping[place:])
	r.sleeping[place] = worker
	return true
}

// finish treats a reconcile's result as controller-runtime does.
func (r *Run) finish(worker int) {
	w := &r.workers[worker]
	o := &r.objects[w.Key]
	kind := Succeeded
	o.HasFailed = r.now < r.settings.Outage || r.settings.Fails(w.Key, o.attempts)
	o.attempts++
	if o.HasFailed {
		kind = Failed
		r.countFailure()
		r.delay(w.Key, w.priority, r.limiterDelay(w.Key))
	} else {
		r.backoff.Forget(w.Key)
		r.poll(w.Key, w.priority)
		r.countSuccess(w.Key)
	}
	r.queue.done(w.Key)
	w.IsBusy = false
	r.idle = append(r.idle, worker)
	r.tell(Event{Kind: kind, Key: w.Key, Worker: worker})
}

// countFailure records the cause of a reconcile's error.
func (r *Run) countFailure() {
	if r.now < r.settings.Outage {
		r.result.used.hasOutageError = true
	} else {
		r.result.used.hasRandomError = true
	}
}

func (r *Run) poll(key, priority int) {
	if r.settings.Poll == 0 {
		return
	}
	switch r.settings.PollPriority {
	case LowPriority:
		priority = lowPriority
	case NormalPriority:
		priority = 0
	}
	r.delay(key, priority, r.settings.Poll)
}
