package analysis_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

// layered records a queue that is built as Knative builds it: a lane, the workers' queue and the delays.
type layered struct {
	*synthetic.Process
	lane, queue, delay uint16
}

func newLayered(creators ...string) *layered {
	l := &layered{Process: synthetic.New()}
	for i, part := range []*uint16{&l.lane, &l.queue, &l.delay} {
		site := l.Rec.AddSite(trace.Frame{Func: creators[i], File: "queue.go", Line: i + 1})
		id := l.Rec.AddComponent(trace.Component{Kind: trace.ControllerComponent, Name: []string{"lane", "inner", "widgets"}[i], Site: site})
		*part = l.Rec.AddPartTo(id, "queue", "queue").Part()
	}
	return l
}

func (l *layered) emit(op trace.Op, part uint16, key string, cause uint64) uint64 {
	e := trace.Event{Op: op, Part: part, Key: l.Rec.Intern(key)}
	if op == trace.QueueGet {
		e.Before = trace.Queued | trace.Dirty
	}
	if op == trace.Enqueue && part == l.delay {
		e.Before = trace.CallAddRateLimited
	}
	return l.Emit(e, cause, l.Rec.AddSite(trace.Frame{Func: "main.run", File: "main.go", Line: int(part)}))
}

// play adds two keys. The lane releases both before the first arrives, and the first fails once.
func (l *layered) play() {
	release := func(key string) { l.emit(trace.QueueDone, l.lane, key, l.emit(trace.QueueGet, l.lane, key, 0)) }
	take := func(key string) uint64 {
		l.emit(trace.QueueAdd, l.queue, key, l.emit(trace.Enqueue, l.queue, key, 0))
		return l.emit(trace.QueueGet, l.queue, key, 0)
	}
	for _, key := range []string{"a", "b"} {
		l.emit(trace.QueueAdd, l.lane, key, l.emit(trace.Enqueue, l.lane, key, 0))
	}
	release("a")
	release("b")
	get := take("a")
	retry := l.emit(trace.Enqueue, l.delay, "a", get)
	l.emit(trace.QueueDone, l.queue, "a", get)
	l.emit(trace.QueueDone, l.queue, "b", take("b"))
	l.emit(trace.QueueAdd, l.lane, "a", retry)
	release("a")
	l.emit(trace.QueueDone, l.queue, "a", take("a"))
}

func TestLayersOfOneQueueAreOneController(t *testing.T) {
	l := newLayered("newQueue", "newQueue", "newQueue")
	l.play()
	a := analysis.Of(l.Rec)
	var got []string
	for id := analysis.ReconcileID(1); int(id) < len(a.Reconciles); id++ {
		r := &a.Reconciles[id]
		got = append(got, fmt.Sprint(a.Controllers[a.Keys[r.Key].Controller].Name, " ", a.KeyName(r.Key), " ", kinds(a, a.CausesOf(id)), " ", r.Outcome))
	}
	if want := []string{"widgets a add failed", "widgets b add succeeded", "widgets a retry succeeded"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	if n := len(a.Overview().Controllers); n != 1 {
		t.Errorf("%d controllers, want 1", n)
	}
}

func TestUnrelatedQueuesStayApart(t *testing.T) {
	l := newLayered("newA", "newB", "newC")
	l.play()
	if n := len(analysis.Of(l.Rec).Overview().Controllers); n != 3 {
		t.Errorf("%d controllers, want 3", n)
	}
}

func TestCertificateQueueIsNotAController(t *testing.T) {
	p := synthetic.New()
	p.Controller("DynamicClientCertificate").Start("key").Done()
	if a := analysis.Of(p.Rec); len(a.Overview().Controllers) != 0 || a.Unexplained() != 0 {
		t.Errorf("got %+v with %d unexplained reconciles", a.Overview().Controllers, a.Unexplained())
	}
}

func TestFrameIsInTheUsersModule(t *testing.T) {
	p := synthetic.New()
	site := p.Rec.AddSite(
		trace.Frame{Func: "k8s.io/client-go/rest.(*Request).Do", File: "/mod/k8s.io/client-go@v1/rest/request.go", Line: 1},
		trace.Frame{Func: "example.com/kit.Apply", File: "/mod/example.com/kit@v1.2.0/apply.go", Line: 2},
		trace.Frame{Func: "example.com/operator.save", File: "/src/save.go", Line: 3},
		trace.Frame{Func: "example.com/kit.Run", File: "/mod/example.com/kit@v1.2.0/run.go", Line: 4},
		trace.Frame{Func: "example.com/operator.Reconcile", File: "/src/controller.go", Line: 5})
	a := analysis.Of(p.Rec)
	if frames := a.UserFrames(site); a.Site(site) != "save.go:3" || len(frames) != 2 || frames[1].Line != 5 {
		t.Errorf("got %s and %+v", a.Site(site), frames)
	}
}

func TestServerErrorLeavesTheWriterUnknown(t *testing.T) {
	for code, want := range map[int64]analysis.Confidence{500: analysis.Unknown, 409: analysis.Exact} {
		o := newOperator("Widget", "")
		o.Start(web).Reject(o.objects, request{Verb: trace.VerbUpdate, Key: web}, code, "failed")
		o.edit()
		a := analysis.Of(o.Rec)
		if w, got := a.Writer(analysis.ChangeID(len(a.Changes) - 1)); got != want || (w != 0) != (code == 500) {
			t.Errorf("%d: write %d is %v, want %v", code, w, got, want)
		}
	}
}

func TestSuccessiveQueuesAreNotLayers(t *testing.T) {
	for _, end := range []trace.Op{trace.QueueShut, trace.TestEnd} {
		p := synthetic.New()
		site, key := p.Rec.AddSite(trace.Frame{Func: "main.newQueue"}), p.Rec.Intern("a")
		for range 3 {
			part := p.Rec.AddPartTo(p.Rec.AddComponent(trace.Component{Kind: trace.ControllerComponent, Site: site}), "q", "queue").Part()
			for _, op := range []trace.Op{trace.Enqueue, trace.QueueAdd, trace.QueueGet, trace.QueueDone, end} {
				p.Emit(trace.Event{Op: op, Part: part, Key: key}, 0, 0)
			}
		}
		if n := len(analysis.Of(p.Rec).Reconciles) - 1; n != 3 {
			t.Errorf("after %s: %d reconciles, want 3", end, n)
		}
	}
}
