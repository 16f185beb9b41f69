package scenarios

import (
	"fmt"
	"strings"
	"testing"
)

func polling(workers int, steps string) string {
	const text = "id: x\n\nkind W\ncontroller w {\nFor W\nMaxConcurrentReconciles %d\nReconcile {\nSleep 1s\nreturn RequeueAfter 1m\n}\n}\n"
	return fmt.Sprintf(text, workers) + "start\nrun until synced\n" + steps + "\n"
}

// Of 1,000 keys, 4 are being reconciled and 240 are delayed. The other 756 keep 4 workers busy for 189 s.
func TestLongPollingGivesTheRightWait(t *testing.T) {
	steps := "kubectl create W w{1..1000}\nrun until t=6h1ms\nkubectl create W new\nrun until reconcile new\n----\nt=6h3m10s loop={}"
	if r := runLoop(t, polling(4, steps)); len(r.Failures) > 0 || r.Recorder.Len() <= MaxEvents {
		t.Errorf("%d events, failures %v", r.Recorder.Len(), r.Failures)
	}
}

func TestTheSizeOfAControlLoopIsCheckedBeforeItRuns(t *testing.T) {
	if _, err := Parse("x.iq", polling(256, "kubectl create W w{1..200000}\nrun for 1s")); err != nil {
		t.Error(err)
	}
	for limit, text := range map[string]string{
		"256":    polling(257, ""),
		"200000": polling(1, "kubectl create W w{1..200001}"),
		"500000": polling(1, strings.Repeat("kubectl delete W w{1..200000}\n", 1000)),
	} {
		if _, err := Parse("x.iq", text); err == nil || !strings.Contains(err.Error(), limit) {
			t.Errorf("got %v, want the limit %s", err, limit)
		}
	}
}

func Benchmark100000ObjectsOn200Workers(b *testing.B) {
	text := polling(200, "kubectl create W w{1..100000}\nrun for 499s\n----\nreconciles=100000")
	for b.Loop() {
		if r := runLoop(b, text); len(r.Failures) > 0 {
			b.Fatal(r.Failures)
		}
	}
}
