package priority

// These tests check the short answers of internal/screen/search/topics.txt against controller-runtime,
// on both of its queues. Each test names its topic.

import (
	"errors"
	"reflect"
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

var (
	failure      = outcome{err: errors.New("failed")}
	requeueAfter = outcome{Result: reconcile.Result{RequeueAfter: time.Minute}}
	//lint:ignore SA1019 the answers mention the deprecated Result.Requeue
	requeueTrue = outcome{Result: reconcile.Result{Requeue: true}}
)

// Topic requeue-resets. The default rate limiter's delay shows the failure count.
func TestWhichResultsResetTheFailureCount(t *testing.T) {
	const reset, unchanged, raised = 5 * time.Millisecond, 40 * time.Millisecond, 80 * time.Millisecond
	for name, c := range map[string]struct {
		fourth outcome
		want   time.Duration
	}{
		"RequeueAfter":              {requeueAfter, reset},
		"empty result":              {outcome{}, reset},
		"error":                     {failure, raised},
		"RequeueAfter and an error": {outcome{requeueAfter.Result, failure.err}, raised},
		"Requeue":                   {requeueTrue, raised},
		"TerminalError":             {outcome{err: reconcile.TerminalError(failure.err)}, unchanged},
	} {
		onBothQueues(t, name, func(t *testing.T, o *operator) {
			o.outcomes = []outcome{failure, failure, failure, c.fourth, failure}
			o.start(t)
			if o.wait(2 * time.Minute); len(o.calls) == 4 { // nothing was requeued
				o.update(func(pod *corev1.Pod) { pod.Spec.Hostname = "changed" })
				o.wait(time.Second)
			}
			o.wantCalls(t, 6)
			if got := o.calls[5].at.Sub(o.calls[4].at); got != c.want {
				t.Errorf("the next failure waits %v, want %v", got, c.want)
			}
		})
	}
}

// Topic requeue-resets.
func TestAddAfterKeepsTheFailureCount(t *testing.T) {
	onBothQueues(t, "AddAfter", func(t *testing.T, o *operator) {
		o.start(t)
		other := reconcile.Request{}
		o.queue.AddRateLimited(other)
		o.queue.AddAfter(other, time.Minute)
		o.wait(time.Millisecond) // the priority queue adds in the background
		if n := o.queue.NumRequeues(other); n != 1 {
			t.Errorf("the count is %d after AddAfter, want 1", n)
		}
		o.queue.Forget(other)
		if n := o.queue.NumRequeues(other); n != 0 {
			t.Errorf("the count is %d after Forget, want 0", n)
		}
	})
}

// Topic unchanged-reconcile. Each cause adds one reconcile to the one at startup.
func TestWhyAnUnchangedObjectIsReconciled(t *testing.T) {
	for name, c := range map[string]struct {
		first outcome
		cause func(*operator)
		want  int
	}{
		"startup":      {want: 1},
		"relist":       {cause: func(o *operator) { o.watch("Pod").Error(&apierrors.NewResourceExpired("too old").ErrStatus) }, want: 2},
		"error":        {first: failure, want: 2},
		"RequeueAfter": {first: requeueAfter, want: 2},
		"Requeue":      {first: requeueTrue, want: 2},
		"Owns": {want: 2, cause: func(o *operator) {
			owner := metav1.NewControllerRef(o.pod, corev1.SchemeGroupVersion.WithKind("Pod"))
			o.watch("Secret").Add(&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "child", OwnerReferences: []metav1.OwnerReference{*owner}}})
		}},
		"Watches": {want: 2, cause: func(o *operator) {
			o.watch("ConfigMap").Add(&corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "settings"}})
		}},
		"channel":  {cause: func(o *operator) { o.channel <- event.GenericEvent{Object: o.pod} }, want: 2},
		"status":   {cause: func(o *operator) { o.update(func(p *corev1.Pod) { p.Status.Phase = corev1.PodRunning }) }, want: 2},
		"metadata": {cause: func(o *operator) { o.update(func(p *corev1.Pod) { p.Labels = map[string]string{"a": "b"} }) }, want: 2},
	} {
		onBothQueues(t, name, func(t *testing.T, o *operator) {
			o.outcomes = []outcome{c.first}
			o.start(t)
			if c.cause != nil {
				c.cause(o)
			}
			o.wait(5 * time.Minute)
			o.wantCalls(t, c.want)
		})
	}
}

// Topic unchanged-reconcile. The first resync is skipped, because the controller adds its handler after
// the informer's timer has started.
func TestAResyncReconcilesAboutEveryTenHours(t *testing.T) {
	onBothQueues(t, "resync", func(t *testing.T, o *operator) {
		o.start(t)
		o.wait(34 * time.Hour)
		o.wantCalls(t, 3)
		if period := o.calls[2].at.Sub(o.calls[1].at); period < 9*time.Hour || period > 11*time.Hour {
			t.Errorf("the resyncs are %v apart, want 9 to 11 hours", period)
		}
	})
}

// Topic retry-or-event.
func TestARetryLooksLikeAnEvent(t *testing.T) {
	if fields := reflect.VisibleFields(reflect.TypeFor[reconcile.Request]()); len(fields) != 3 {
		t.Errorf("a request has the fields %v, want only NamespacedName, Namespace and Name", fields)
	}
	change := func(pod *corev1.Pod) { pod.Spec.Hostname += "x" }
	slowLimiter := func() workqueue.TypedRateLimiter[reconcile.Request] {
		return workqueue.NewTypedItemExponentialFailureRateLimiter[reconcile.Request](time.Minute, time.Hour)
	}
	onBothQueues(t, "count", func(t *testing.T, o *operator) {
		o.limiter = slowLimiter()
		o.outcomes = []outcome{failure, failure}
		o.start(t)
		o.wait(time.Minute) // the retry fails, and the next is due in two minutes
		o.wantCalls(t, 2)
		o.update(change)
		o.wantCalls(t, 3)
		var counts []int
		for _, call := range o.calls {
			counts = append(counts, call.failures)
		}
		if want := []int{0, 1, 2}; !slices.Equal(counts, want) {
			t.Errorf("NumRequeues is %v at startup, in the retry and after the event, want %v", counts, want)
		}
		if retry, changed := o.calls[1].request, o.calls[2].request; retry != changed {
			t.Errorf("the retry has the request %v, and the event %v", retry, changed)
		}
	})
	onBothQueues(t, "merged", func(t *testing.T, o *operator) {
		o.limiter = slowLimiter()
		o.outcomes = []outcome{failure}
		o.start(t)
		o.queue.Add(slowRequest) // the only worker is busy when the retry is due
		o.wait(2 * time.Minute)
		o.update(change)
		o.wantCalls(t, 1)
		o.wait(time.Hour)
		o.wantCalls(t, 2)
	})
}
