package loop

import (
	"context"
	"errors"
	"sync"
	"time"

	"golang.org/x/time/rate"
	"k8s.io/client-go/util/flowcontrol"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/informerscope/informerscope/core/load"
)

// realLoad runs a load on controller-runtime's controller, with the real queues and rate limiters.
type realLoad struct {
	load.Settings
	began  time.Time
	turns  turns
	queue  priorityqueue.PriorityQueue[int] // the controller gives client-go's queue this interface too
	client flowcontrol.RateLimiter

	mu        sync.Mutex
	positions map[int][]int // of the model's remaining reconciles, by key

	// Only the goroutine whose turn it is uses these fields.
	pauses               int
	attempts             map[int]int
	succeeded            map[int]bool
	changedAt            map[int]time.Duration
	starts               []load.Event
	wait, lastNewSuccess time.Duration
}

// runRealLoad needs a synctest bubble. It uses the model's events only to order simultaneous turns.
func runRealLoad(s load.Settings, model []load.Event) *realLoad {
	r := &realLoad{
		Settings: s, began: time.Now(), turns: turns{posted: make(chan struct{}, 1)},
		client:    flowcontrol.NewFakeAlwaysRateLimiter(),
		positions: map[int][]int{},
		attempts:  map[int]int{}, succeeded: map[int]bool{}, changedAt: map[int]time.Duration{},
	}
	for i, e := range model {
		if e.Kind == load.Started {
			r.positions[e.Key] = append(r.positions[e.Key], i)
		}
	}
	if s.QPS > 0 {
		r.client = flowcontrol.NewTokenBucketRateLimiter(float32(s.QPS), s.Burst)
	}
	c := must(controller.NewTypedUnmanaged("load", r.options()))
	check(c.Watch(source.TypedFunc[int](r.scheduleEvents)))

	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { check(c.Start(ctx)) })
	r.turns.runFor(s.Duration)
	cancel()
	running.Wait()
	return r
}

func (r *realLoad) options() controller.TypedOptions[int] {
	options := controller.TypedOptions[int]{
		Reconciler: r, MaxConcurrentReconciles: r.Workers, UsePriorityQueue: new(r.Queue == load.PriorityQueue),
		SkipNameValidation: new(true), RecoverPanic: new(false),
	}
	if r.Limiter != load.DefaultLimiter {
		options.RateLimiter = workqueue.NewTypedItemExponentialFailureRateLimiter[int](r.BaseDelay, r.MaxDelay)
	}
	if r.Limiter == load.BucketLimiter {
		bucket := &workqueue.TypedBucketRateLimiter[int]{Limiter: rate.NewLimiter(rate.Limit(r.BucketQPS), r.BucketBurst)}
		options.RateLimiter = workqueue.NewTypedMaxOfRateLimiter(options.RateLimiter, bucket)
	}
	return options
}

// position returns the index of the key's next reconcile among the model's events.
func (r *realLoad) position(key int) int {
	r.mu.Lock()
	defer r.mu.Unlock()
	remaining := r.positions[key]
	if len(remaining) == 0 {
		return 0
	}
	r.positions[key] = remaining[1:]
	return remaining[0]
}

func (r *realLoad) now() time.Duration { return time.Since(r.began) }

// scheduleEvents takes the place of the informer.
func (r *realLoad) scheduleEvents(_ context.Context, queue workqueue.TypedRateLimitingInterface[int]) error {
	r.queue = queue.(priorityqueue.PriorityQueue[int])
	schedule := func(at time.Duration, phase int, run func()) {
		time.AfterFunc(at, func() { r.turns.post(phase, 0, run) })
	}
	all := make([]int, r.Objects)
	for key := range all {
		all[key] = key
	}
	priority := 0
	if r.Start == load.Restart {
		priority = handler.LowPriority
	}
	schedule(0, listPhase, func() { r.handle(priority, all...) })
	for at := r.Resync; at > 0 && at < r.Duration; at += r.Resync {
		schedule(at, listPhase, func() { r.handle(handler.LowPriority, all...) })
	}
	for i := range r.Changes {
		key := r.ChangedKey(i)
		schedule(r.ChangeAt+time.Duration(i)*r.ChangeEvery, changePhase, func() {
			if _, isWaiting := r.changedAt[key]; !isWaiting {
				r.changedAt[key] = r.now()
			}
			r.handle(0, key)
		})
	}
	return nil
}

func (r *realLoad) handle(priority int, keys ...int) {
	isLimited := r.Handler == load.LimitedAdd
	r.queue.AddWithOpts(priorityqueue.AddOpts{RateLimited: isLimited, Priority: &priority}, keys...)
}

// pause calls block. Workers that wake together continue in the order in which they paused. It returns false at
// the end of the run.
func (r *realLoad) pause(ctx context.Context, block func()) bool {
	r.pauses++
	order, since := r.pauses, r.now()
	block()
	return r.now() == since || r.turns.await(ctx, wakePhase, order)
}

func (r *realLoad) Reconcile(ctx context.Context, key int) (reconcile.Result, error) {
	if !r.turns.await(ctx, startPhase, r.position(key)) {
		return reconcile.Result{}, nil
	}
	r.starts = append(r.starts, load.Event{Key: key, At: r.now()})
	if at, isChanged := r.changedAt[key]; isChanged {
		r.wait = max(r.wait, r.now()-at)
		delete(r.changedAt, key)
	}
	for range r.CallsOf(key, r.attempts[key]) {
		if !r.pause(ctx, r.client.Accept) {
			return reconcile.Result{}, nil
		}
	}
	work := r.Work
	if r.IsSlow(key) {
		work = r.SlowWork
	}
	if !r.pause(ctx, func() { time.Sleep(work) }) {
		return reconcile.Result{}, nil
	}
	return r.result(key)
}

func (r *realLoad) result(key int) (reconcile.Result, error) {
	attempt := r.attempts[key]
	r.attempts[key]++
	if r.now() < r.Outage || r.Fails(key, attempt) {
		return reconcile.Result{}, errors.New("failed")
	}
	if key < r.Objects && !r.succeeded[key] {
		r.succeeded[key] = true
		r.lastNewSuccess = r.now()
	}
	priorities := map[string]*int{load.LowPriority: new(handler.LowPriority), load.NormalPriority: new(0)}
	return reconcile.Result{RequeueAfter: r.Poll, Priority: priorities[r.PollPriority]}, nil
}
