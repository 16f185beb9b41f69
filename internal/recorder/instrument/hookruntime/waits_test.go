package hookruntime

import (
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

// The analysis reads the annotations by their text, so this test uses the real reader.
func TestPausesAndOwnWritesAreNotWorkerTime(t *testing.T) {
	r, now := testRecorder(t, 1), time.Duration(0)
	r.clock = func() int64 { return int64(now) }
	q := r.NewQueue("web", false)
	reconcile(q, "first", func() {
		add(q, "second")
		now += time.Second
		q.Pause(true)
		q.Pause(true)
		now += 20 * time.Second
		q.Pause(false)
		end := r.AwaitWrite(t.Context())
		now += 300 * time.Second
		end()
		now += 2 * time.Second
	})
	r.AwaitWrite(t.Context())() // outside a reconcile
	q.Get("second")
	rec, _ := load(t, r)
	a := analysis.Of(rec)
	if worked, waited := time.Duration(a.WorkTime(1)), time.Duration(a.Reconciles[2].Blocked); worked != 23*time.Second || waited != 3*time.Second {
		t.Errorf("the first key worked for %v and the second waited for a worker for %v, want 23s and 3s", worked, waited)
	}
}
