package scenarios

import (
	"bytes"
	"fmt"
	"strings"
	"testing"
	"time"
)

func inController(line string) string {
	return "\nkind W spec.n:int\nobject W w\ncontroller c {\nFor W\n" + line + "\n}\nstart\nrun for 5m\n"
}

func inReconcile(line string) string { return inController("Reconcile {\n" + line + "\n}") }

const failingReconcile = "\nReconcile {\nreturn error \"down\"\n}"

// spelled returns the trace of a scenario in which a value replaces each $.
func spelled(t *testing.T, template, value string) ([]byte, error) {
	t.Helper()
	l, err := Parse("x.iq", "id: x\n"+strings.ReplaceAll(template, "$", value))
	if err != nil {
		return nil, err
	}
	r, err := l.Run(l.Engines[0])
	if err != nil {
		return nil, err
	}
	if len(r.Failures) > 0 {
		return nil, fmt.Errorf("%v", r.Failures)
	}
	var events []byte
	for e := range r.Recorder.Range(1, r.Recorder.Len()) {
		events = fmt.Appendln(events, e.At, e.Op, e.A, e.B, r.Recorder.Text(e.Key))
	}
	return events, nil
}

// checkSpellings checks that every spelling gives the same run, and that an ambiguous value names its readings.
func checkSpellings(t *testing.T, templates, spellings []string, ambiguous, readings string) {
	t.Helper()
	for _, template := range templates {
		want, _ := spelled(t, template, spellings[0])
		for _, value := range spellings {
			if got, err := spelled(t, template, value); err != nil || !bytes.Equal(got, want) {
				t.Errorf("%q with %s gives another run: %v", template, value, err)
			}
		}
		_, err := spelled(t, template, ambiguous)
		if got := ErrorText("zh", fmt.Sprint(err)); !strings.Contains(got, readings) {
			t.Errorf("%q with %s: got %s, want %s", template, ambiguous, got, readings)
		}
	}
}

func TestEveryDurationTakesEverySpelling(t *testing.T) {
	const informer = "\nengines: atomic\n\ncreate p1\nstart\nrun until t=5m\n"
	checkSpellings(t, []string{
		"\nAddAfter a $",
		"\nAddAfter 5 $ x2",
		"\nq.AddAfter(\"a\", $)",
		"\nAddAfter a 90s\n----\nheap=[a@$] q=[]",
		"\n+$ Add a",
		"\nrun until t=$ within $..$",
		"workers: W1\n\nAdd a\nW1 Get\nW1 AddAfter $",
		"workers: W1\n\nworker W1 = get, sleep $, ok\nauto on\nAdd a\n+5m Add b",
		"workers: W1\n\nset duration $\nauto on\nAdd a\n+5m Add b",
		"limiter: client-go base=$ max=1h\n\nAddRateLimited a",
		"resync: $" + informer,
		"handlers: h=$,resync=$ other" + informer,
		informer[1:] + "latency $\nrestart resync=$\nadd-handler slow=$\nstart\nrun until t=1h",
		inReconcile("Sleep $\ntime.Sleep($)\nreturn RequeueAfter $, Priority 1"),
		inReconcile("return ctrl.Result{RequeueAfter: $}, nil"),
		inController("RateLimiter $ 1h\nReconciliationTimeout $" + failingReconcile),
		inReconcile("") + "lag W $\nkubectl create W b\nrun for $",
		strings.Replace(inReconcile(""), "5m", "90s", 1) + "----\nt=$ reconciles=1",
	}, []string{"90s", "1.5min", "90 seconds", "1 min 30 s", "1分30秒", "９０秒", "90*time.Second", "time.Minute + 30 * time.Second", "time.Duration(90) * time.Second"},
		"1:30", "可能是 1m30s，也可能是 1h30m")
}

func TestEveryCountTakesEverySpelling(t *testing.T) {
	checkSpellings(t, []string{
		"\nAdd k{998..$}",
		"\nAdd a x$",
		"queue: Priority queue\n\nAdd a prio=$",
		"limiter: qps=$ burst=$\n\nAddRateLimited a",
		"seed: $\npages: $\n\nstart",
		inReconcile("if attempt<$ {\nreturn RequeueAfter 1m, Priority $\n}"),
		inReconcile("") + "client qps=$ burst=$\nkubectl create W w{998..$} spec.n=$\n----\nreconciles=1..$",
	}, []string{"1000", "1k", "1,000", "1_000", "1e3", "1千", "１０００"}, "1.000", "可能是 1，也可能是 1000")
}

func TestNeighboursOfANumberKeepTheirMeaning(t *testing.T) {
	for _, text := range []string{
		"workers: q\n\nc.workqueue.Add(\"a\")\nq.Get()\n----\np={a:q}",
		"\nAdd x1k\nAdd 1min\n----\nq=[x1k 1min]",
		"workers: W1\n\nW1 AddAfter 1m 30s\nW1 AddAfter 5 100ms\n----\nheap~=[1m@30s 5@100ms]",
		inController("RateLimiter 1m 90s"+failingReconcile) + "----\nreconciles=4",
	} {
		if _, err := spelled(t, text, ""); err != nil {
			t.Errorf("%q: %v", text, err)
		}
	}
	l, err := Parse("x.iq", "id: x\nresync: Node=1m 30s\n\nstart")
	if err != nil || l.config.Resync != 30*time.Second {
		t.Errorf("the default period after that of a kind: %v", err)
	}
}

func TestAStoredFractionKeepsItsMeaningAndGetsAWarning(t *testing.T) {
	l, err := Parse("x.iq", "id: x\nlimiter: qps=2.500 burst=1\n\nAddRateLimited a")
	if err != nil {
		t.Fatal(err)
	}
	if got := fmt.Sprint(l.Warnings("en")); l.config.QPS != 2.5 || !strings.Contains(got, "2.5 / 2500") {
		t.Errorf("qps is %v, with the warnings %s", l.config.QPS, got)
	}
}
