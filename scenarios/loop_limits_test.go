package scenarios

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"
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

func TestAPlainlyTooLargeRunIsRefusedEarly(t *testing.T) {
	for name, text := range map[string]string{
		"polls":      repeating("", 1, "return RequeueAfter 1m"),
		"backlog":    repeating("", 2, "Sleep 1s\nreturn RequeueAfter 1s"),
		"retries":    repeating("", 1, `return error "down"`),
		"resyncs":    repeating("resync: 30s", 1, ""),
		"heartbeats": repeating("", 1, heartbeat+"return RequeueAfter 1m"),
	} {
		l, err := Parse("x.iq", text+"kubectl create W w{1..300}\nrun for 9000h")
		if err != nil {
			t.Fatal(err)
		}
		r, err := l.Run(l.Engines[0])
		if !strings.Contains(fmt.Sprint(err), "load scenario") || r.Recorder.Len() > maxLoopEvents/100 {
			t.Errorf("%s: got %v after %d events", name, err, r.Recorder.Len())
		}
	}
}

const heartbeat = "w.status.at = now\nStatus.Update w\n"

func repeating(header string, workers int, body string) string {
	const text = "id: x\n%s\n\nkind W status.n:int status.at:time\ncontroller w {\nFor W\nWithEventFilter GenerationChanged\n" +
		"MaxConcurrentReconciles %d\nRateLimiter 1s 20s\nReconcile {\nw = Get W\n%s\n}\n}\nstart\n"
	return fmt.Sprintf(text, header, workers, body)
}

// A forecast that is too high would refuse a run that fits.
func TestAForecastNeverExceedsTheRun(t *testing.T) {
	steady := 0
	for seed := range uint64(200) {
		random := rand.New(rand.NewPCG(seed, 0))
		pick := func(of ...string) string { return of[random.IntN(len(of))] }
		result := func() string {
			return pick("", "", "Sleep 300ms\n", "Sleep 9s\n") + pick("return", `return error "down"`, "return RequeueAfter 7s", "return RequeueAfter 2s, Priority 5")
		}
		header := "queue: " + pick("priority", "client-go") + "\nengines: " + pick(engines[1:]...) + pick("", "", "\nresync: 5s")
		body := pick("", "", heartbeat, "if w.status.n < 20 {\nw.status.n++\nStatus.Update w\n}\n", "if attempt > 20 {\nDelete w\n}\n") +
			"if " + pick(`name == "w1"`, `name != "w1"`, "w.status.n == 20") + " {\n" + result() + "\n}\n" + result()
		text := strings.Replace(repeating(header, 1+random.IntN(3), body), pick("WithEventFilter GenerationChanged", "RateLimiter 1s 20s", "#"), "", 1) +
			"kubectl create W w{1..6}\nrun for 40s\n" + pick("", "", "", "lag W 30s\nkubectl delete W --all\n", "forbid update W\n", "stop\n") + pick("", "run for 20s")
		l, err := Parse("x.iq", text)
		if err != nil {
			t.Fatal(err)
		}
		r, err := l.Run(l.Engines[0])
		if err != nil {
			t.Fatal(err)
		}
		before, end := r.Recorder.Len(), r.World.Now()+int64(5*time.Minute)
		least := r.World.Loop().LeastEvents(end)
		if least == 0 {
			continue
		}
		steady++
		r.World.AdvanceTo(end)
		if actual := r.Recorder.Len() - before; least > float64(actual) {
			t.Errorf("seed %d: the forecast is %.0f events, but the run has %d:\n%s", seed, least, actual, text)
		}
	}
	if steady < 25 {
		t.Errorf("only %d runs had a forecast", steady)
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
