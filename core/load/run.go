package load

import (
	"time"

	"github.com/informerscope/informerscope/core/machine"
	"github.com/informerscope/informerscope/core/trace"
)

// Forever is later than the end of every run.
const Forever time.Duration = machine.Forever

// Run is a simulation in progress. The same settings always give the same run.
type Run struct {
	// Observe, if set, is called with each event.
	Observe func(Event)

	settings Settings
	queue    queue
	backoff  machine.Limiter[int]
	bucket   *machine.Bucket[int] // nil if the queue's rate limiter has none
	client   *machine.Bucket[int] // nil without a client limit
	objects  []Object
	workers  []Worker
	idle     []int // a stack of workers
	sleeping []int // the busy workers; the last one wakes first
	// applying has the time of each key's oldest change that a reconcile has seen, but not yet finished.
	applying map[int]time.Duration

	now        time.Duration
	end        time.Duration // Forever until the run has chosen its duration
	nextList   time.Duration // the start, and then the next resync
	nextChange time.Duration
	emptyAt    time.Duration // when the queue was last empty
	steps      int
	maxSteps   int
	isOver     bool

	// Until these times, a worker waits for the client limit, and a key waits for the queue's bucket.
	throttledUntil, bucketEmptyUntil time.Duration

	result  Result
	backlog backlog
}

// NewRun returns a run in which nothing has happened yet. The settings must pass [Settings.Check].
func NewRun(s Settings) *Run {
	s.ChangeAt = s.firstChange()
	r := &Run{
		settings: s,
		queue:    newQueue(&s),
		backoff:  machine.NewExponential[int](int64(s.BaseDelay), int64(s.MaxDelay), trace.Tap{}, nil),
		applying: map[int]time.Duration{},
		maxSteps: MaxSteps,
		objects:  make([]Object, s.Objects, s.Keys()),
		workers:  make([]Worker, s.Workers),
		end:      s.Duration,
		result:   Result{Unfinished: s.Objects, Series: newSeries()},
	}
	if s.Duration == Auto {
		r.end = Forever
	}
	if s.HasBucket() {
		r.bucket = machine.NewBucket[int](s.BucketQPS, s.BucketBurst, trace.Tap{}, nil)
	}
	if s.HasClientLimit() {
		r.client = machine.NewBucket[int](s.QPS, s.Burst, trace.Tap{}, nil)
	}
	for i := s.Workers - 1; i >= 0; i-- {
		r.idle = append(r.idle, i)
	}
	r.scheduleChange(s.ChangeAt)
	return r
}

// Simulate computes a whole run. The settings must pass [Settings.Check].
func Simulate(s Settings) *Result {
	r := NewRun(s)
	for done := false; !done; {
		done = r.Advance(Forever, MaxSteps)
	}
	return r.Result()
}

// Advance applies everything that happens up to and including a time. It returns false if it stopped early, after
// about budget steps, and true if it reached that time or the end of the run.
func (r *Run) Advance(until time.Duration, budget int) bool {
	pauseAt := r.steps + budget
	for !r.isOver {
		end := min(r.end, MaxDuration)
		next := r.nextEvent()
		switch {
		case next > min(until, end):
			r.moveClock(min(until, end))
			r.isOver = until >= end
			r.result.IsCut = r.isOver && r.end == Forever
			return true
		case r.steps > r.maxSteps:
			r.isOver = true
			r.result.IsCut = true
		case r.steps >= pauseAt:
			return false
		default:
			r.moveClock(next)
			r.instant()
			r.watchBacklog()
		}
	}
	return true
}

func (r *Run) nextEvent() time.Duration {
	return min(r.nextList, r.nextChange, orForever(r.queue.nextDue()), r.nextWake())
}

func orForever(at machine.Time, ok bool) time.Duration {
	if !ok {
		return Forever
	}
	return time.Duration(at)
}

func (r *Run) moveClock(to time.Duration) {
	if to > r.now {
		r.result.Series.hold(r.now, to, r.queue.depth(), len(r.workers)-len(r.idle))
		r.now = to
	}
}

// instant applies everything that is due now. Real goroutines race here, so the order is a choice.
func (r *Run) instant() {
	for orForever(r.queue.nextDue()) <= r.now {
		key, priority, ready := r.queue.expire(r.now)
		r.objects[key].DueAt = 0
		if r.objects[key].HasSucceeded {
			r.result.used.hasPolled = true
		}
		r.arrive(Due, key, priority, ready)
	}
	if r.nextList == r.now {
		r.list()
	}
	r.dispatch()
	for r.nextWake() <= r.now {
		r.proceed(pop(&r.sleeping))
		r.dispatch()
	}
	for r.nextChange == r.now {
		r.change()
		r.dispatch()
	}
}

// list passes every object to the event handler, at the start or in a resync.
func (r *Run) list() {
	s := &r.settings
	kind, priority := Listed, lowPriority
	if r.now > 0 {
		kind = Resynced
		r.result.used.hasResynced = true
	} else if s.Start == Create {
		priority = 0
	}
	for key := range s.Objects {
		r.handle(kind, key, priority)
	}
	r.nextList = Forever
	if s.Resync > 0 {
		r.nextList = r.now + s.Resync
	}
}

// change makes the user's next change.
func (r *Run) change() {
	key := r.settings.ChangedKey(r.result.Changes)
	if key == len(r.objects) {
		r.objects = append(r.objects, Object{})
	}
	if o := &r.objects[key]; !o.IsChanged {
		o.IsChanged = true
		o.ChangedAt = r.now
		r.result.Unseen++
	}
	if r.result.Changes == 0 {
		r.result.Change = Change{Key: key, At: r.now}
	} else {
		r.backlog.successes = 0 // a series of changes ends, so it cannot keep the queue full for ever
	}
	r.result.Changes++
	r.handle(Changed, key, 0)
	r.scheduleChange(r.now + r.settings.ChangeEvery)
}

func (r *Run) scheduleChange(at time.Duration) {
	r.nextChange = Forever
	if r.result.Changes < r.settings.Changes {
		r.nextChange = at
	}
}

// handle is the event handler.
func (r *Run) handle(kind EventKind, key, priority int) {
	r.steps++
	if r.settings.Handler == LimitedAdd {
		r.delay(key, priority, r.limiterDelay(key))
		r.tell(Event{Kind: kind, Key: key})
		return
	}
	if r.settings.Queue == PriorityQueue {
		r.objects[key].DueAt = 0 // an Add ends the delay
	}
	r.arrive(kind, key, priority, r.queue.add(r.now, key, priority, 0))
}

// arrive records an Add without a delay.
func (r *Run) arrive(kind EventKind, key, priority int, ready bool) {
	if ready {
		r.objects[key].IsDirty = true
		r.objects[key].dirtyAt = r.now
	}
	isLow := priority < 0 && r.settings.Queue == PriorityQueue
	r.tell(Event{Kind: kind, Key: key, IsMerged: !ready, IsLow: isLow})
}

// delay adds a key after a positive time.
func (r *Run) delay(key, priority int, after time.Duration) {
	r.queue.add(r.now, key, priority, after)
	o := &r.objects[key]
	isIgnored := o.IsDirty && r.settings.Queue == PriorityQueue
	isSooner := o.DueAt == 0 || r.now+after < o.DueAt
	if isSooner && !isIgnored {
		o.DelayedAt = r.now
		o.DueAt = r.now + after
	}
}

func (r *Run) tell(e Event) {
	if r.Observe != nil {
		e.At = r.now
		r.Observe(e)
	}
}
