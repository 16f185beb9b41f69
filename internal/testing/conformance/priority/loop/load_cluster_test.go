//go:build trials

package loop

import (
	"context"
	"math/rand/v2"
	"strconv"
	"sync"
	"testing"
	"time"

	dto "github.com/prometheus/client_model/go"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"github.com/informerscope/informerscope/core/load"
	"github.com/informerscope/informerscope/internal/cli/testcluster"
)

const (
	trialObjects  = 1000
	trialPoll     = 10 * time.Second
	trialScrapeAt = 15 * time.Second
	trialChangeAt = 40 * time.Second
	newObjectName = "new"
)

// TestLoadOnCluster reads the model's inputs from the metrics of an overloaded manager, and predicts two times that
// have not passed yet. Then it restarts the manager with the suggested fix. It runs on the real clock.
func TestLoadOnCluster(t *testing.T) {
	cluster := must(testcluster.Start(t.Context(), testcluster.Options{}))
	t.Cleanup(func() { check(cluster.Stop()) })
	user := must(client.New(cluster.AdminConfig(), client.Options{}))
	for i := range trialObjects {
		check(user.Create(t.Context(), trialObject(strconv.Itoa(i))))
	}

	before := startPoller(t, cluster.AdminConfig(), "before", 1)
	time.Sleep(trialScrapeAt)
	s := load.Defaults()
	s.Objects = trialObjects
	s.Poll = trialPoll
	s.ChangeAt = trialChangeAt
	s.Work = before.meanReconcile()
	s.Workers = int(before.metric("controller_runtime_max_concurrent_reconciles").GetGauge().GetValue())
	t.Logf("from the metrics after %v: workers %d, reconcile %v", trialScrapeAt, s.Workers, s.Work)
	study := studyOf(s)
	if study.Limit == nil || study.Limit.Name != load.MoreWorkers {
		t.Fatalf("the limit is %+v, want the workers", study.Limit)
	}
	before.confirm(t, user, study.Base)

	after := startPoller(t, cluster.AdminConfig(), "after", study.Limit.Settings.Workers)
	after.confirm(t, user, study.Limit.Result)
}

func trialObject(name string) *corev1.ConfigMap {
	return &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: name}}
}

// poller reads each object from the API server, and then waits 20 to 40 ms as if for an external service.
type poller struct {
	name   string
	reader client.Reader
	stop   func()

	began                    time.Time // the first reconcile
	started, drained, sawNew chan time.Time

	mu        sync.Mutex
	succeeded map[string]bool
}

// startPoller starts a manager, and returns when its first reconcile starts.
func startPoller(t *testing.T, cfg *rest.Config, name string, workers int) *poller {
	manager := must(ctrl.NewManager(cfg, ctrl.Options{
		Metrics: metricsserver.Options{BindAddress: "0"},
		Cache:   cache.Options{DefaultNamespaces: map[string]cache.Config{metav1.NamespaceDefault: {}}},
	}))
	p := &poller{
		name: name, reader: manager.GetAPIReader(), succeeded: map[string]bool{},
		started: make(chan time.Time, 1), drained: make(chan time.Time, 1), sawNew: make(chan time.Time, 1),
	}
	options := controller.Options{MaxConcurrentReconciles: workers, UsePriorityQueue: new(false)}
	check(ctrl.NewControllerManagedBy(manager).Named(name).For(&corev1.ConfigMap{}).WithOptions(options).Complete(p))

	ctx, cancel := context.WithCancel(t.Context())
	var running sync.WaitGroup
	running.Go(func() { check(manager.Start(ctx)) })
	p.stop = func() {
		cancel()
		running.Wait()
	}
	t.Cleanup(p.stop)
	p.began = <-p.started
	return p
}

// keepFirstTime sends the time, unless the channel holds an earlier one.
func keepFirstTime(c chan time.Time) {
	select {
	case c <- time.Now():
	default:
	}
}

func (p *poller) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	keepFirstTime(p.started)
	if req.Name == newObjectName {
		keepFirstTime(p.sawNew)
		return ctrl.Result{}, nil
	}
	if err := p.reader.Get(ctx, req.NamespacedName, &corev1.ConfigMap{}); err != nil {
		return ctrl.Result{}, err
	}
	time.Sleep(20*time.Millisecond + rand.N(20*time.Millisecond))

	p.mu.Lock()
	defer p.mu.Unlock()
	p.succeeded[req.Name] = true
	if len(p.succeeded) == trialObjects {
		keepFirstTime(p.drained)
	}
	return ctrl.Result{RequeueAfter: trialPoll}, nil
}

// metric returns the controller's series from the registry that /metrics serves, or nil.
func (p *poller) metric(name string) *dto.Metric {
	for _, family := range must(metrics.Registry.Gather()) {
		for _, series := range family.GetMetric() {
			if family.GetName() == name && series.GetLabel()[0].GetValue() == p.name {
				return series
			}
		}
	}
	return nil
}

func (p *poller) meanReconcile() time.Duration {
	h := p.metric("controller_runtime_reconcile_time_seconds").GetHistogram()
	seconds := h.GetSampleSum() / float64(h.GetSampleCount())
	return time.Duration(seconds * float64(time.Second)).Round(100 * time.Microsecond)
}

// confirm creates an object at the model's time, compares the run with the prediction, and stops the manager.
func (p *poller) confirm(t *testing.T, user client.Client, predicted *load.Result) {
	compare := func(what string, want, got time.Duration) {
		t.Logf("workers %d, %s: predicted %.3f s, measured %.3f s", predicted.Settings.Workers, what, want.Seconds(), got.Seconds())
		if (want - got).Abs() > max(got/5, time.Second) {
			t.Errorf("%s: the error is above 20%% and 1 s", what)
		}
	}
	time.Sleep(time.Until(p.began.Add(predicted.Change.At)))
	createdAt := time.Now()
	check(user.Create(t.Context(), trialObject(newObjectName)))
	compare("wait of a new object", predicted.Change.Wait, (<-p.sawNew).Sub(createdAt))
	compare("first round", predicted.Drain, (<-p.drained).Sub(p.began))
	t.Logf("mean reconcile of the whole run: %v", p.meanReconcile())
	p.stop()
	check(user.Delete(t.Context(), trialObject(newObjectName)))
}
