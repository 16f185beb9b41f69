package sequencerows_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/diagram/sequence"
	"github.com/informerscope/informerscope/internal/story/sequencerows"
)

const staleRead = `object Deployment my-deploy spec.replicas=3
controller scaler {
  For Deployment
  Reconcile {
    d = Get Deployment
    if d.spec.replicas == 3 {
      d.spec.replicas = 5
      Update d
      again = Get Deployment
    }
  }
}
lag Deployment 10ms
start
run until write
run until read
run until cached
`

// told returns the lanes, and then the rows as a screen reader gets them.
func told(t *testing.T, text string, c sequencerows.Choice) string {
	t.Helper()
	r := run{Film: mustPlay(t, text)}
	if c.Lang = "en"; c.Width == 0 {
		c.Width = 624
	}
	chart := r.draw(c, r.Last(), r.Last()).Chart
	var lanes []string
	for _, l := range chart.Lanes {
		lanes = append(lanes, l.Name)
	}
	lines := slices.Insert(sequencerows.List(chart, "en", 0, false), 0, strings.Join(lanes, " | "))
	return strings.ReplaceAll(strings.Join(lines, "\n"), "\u00a0", " ")
}

func TestTheCacheSkipsAnOverwrittenVersion(t *testing.T) {
	const batch = "\n\nstart\nrun until synced\nhold controller\ncreate a\nupdate a\nrun until idle\nrelease controller\nrun until idle\n"
	for engine, want := range map[string]string{
		"coalesced": "skip a @2: the batch changes it again, sent in row 4.\nReflector to Cache: store a @3",
		"atomic":    "store a @2",
	} {
		if got := told(t, "id: x\nengines: "+engine+batch, sequencerows.Choice{}); !strings.Contains(got, want) {
			t.Errorf("on %s, the rows lack %q:\n%s", engine, want, got)
		}
	}
}

func TestAPauseExplainsItsGets(t *testing.T) {
	got := told(t, "Add a\nPause\nPause\nW1 Get\nShutDown\nW1 Get\n", sequencerows.Choice{})
	for _, want := range []string{"Pause; no effect.", "Get blocks; the queue is paused.", "Get → shut down; the queue is paused."} {
		if !strings.Contains(got, want) {
			t.Errorf("the rows lack %q:\n%s", want, got)
		}
	}
}

func TestRows(t *testing.T) {
	for _, c := range []struct {
		name, scenario string
		choice         sequencerows.Choice
		want           string
	}{
		{name: "a read passes the event of its own write", scenario: staleRead, want: `
API server | Cache | Workqueue | W1
Set-up (7 rows): the cache has my-deploy.
Workqueue to W1: Get → my-deploy.
W1 to Cache: Get my-deploy, which returns @1, replicas: 3.
W1 to API server: Update my-deploy replicas: 3 → 5, which returns saved as @2.
W1 to Cache: Get my-deploy, which returns @1, replicas: 3, stale.
W1 to Workqueue: Done.
10 ms later.
API server to Cache: MODIFIED my-deploy @2, sent in row 4; stale for 10 ms.`},
		{name: "lanes selects and orders the parties", scenario: staleRead, choice: sequencerows.Choice{Lanes: "W1, cache API server"}, want: `
W1 | Cache | API server
Set-up (7 rows): the cache has my-deploy.
W1: starts on my-deploy.
W1 to Cache: Get my-deploy, which returns @1, replicas: 3.
W1 to API server: Update my-deploy replicas: 3 → 5, which returns saved as @2.
W1 to Cache: Get my-deploy, which returns @1, replicas: 3, stale.
W1: is done.
10 ms later.
API server to Cache: MODIFIED my-deploy @2, sent in row 4; stale for 10 ms.`},
		{name: "from folds the earlier steps", scenario: staleRead, choice: sequencerows.Choice{From: 4}, want: `
API server | Cache | Workqueue | W1
10 earlier rows.
W1 to Cache: Get my-deploy, which returns @1, replicas: 3, stale.
W1 to Workqueue: Done.
10 ms later.
API server to Cache: MODIFIED my-deploy @2, sent in row 1; stale for 10 ms.`},
		{name: "two workers and one key", scenario: "Add billing/invoice x3\nW1 Get\nAdd billing/invoice\nW2 Get\nW1 Done\nW2 fail\n+1s\n", want: `
Caller | Workqueue | W1 | W2
Caller to Workqueue: Add invoice ×3; merged.
Workqueue to W1: Get → invoice.
Caller to Workqueue: Add invoice; dirty, but not queued.
W2 to Workqueue: Get blocks.
W1 to Workqueue: Done; back in the queue.
Workqueue to W2: Get returns invoice.
W2 to Workqueue: AddRateLimited, Done; failure 1; waits 5 ms.
5 ms later.
Workqueue: invoice is due.`},
		{name: "key keeps one object", scenario: "Add shop/a\nAdd shop/b\nW1 Get\nW2 Get\nW2 Done\n", choice: sequencerows.Choice{Key: "b"}, want: `
Caller | Workqueue | W2
Caller to Workqueue: Add b.
Workqueue to W2: Get → b.
W2 to Workqueue: Done.
2 rows of other objects are not shown.`},
		{name: "workers share a lane on a phone", scenario: "Add k{1..4}\nW1 Get\nW2 Get\nW3 Get\nW4 Get\n", choice: sequencerows.Choice{Width: 332}, want: `
Caller | Workqueue | Workers
Caller to Workqueue: Add k1.
Caller to Workqueue: Add k2.
Caller to Workqueue: Add k3.
Caller to Workqueue: Add k4.
Workqueue to Workers: W1: Get → k1.
Workqueue to Workers: W2: Get → k2.
Workqueue to Workers: W3: Get → k3.
Workqueue to Workers: W4: Get → k4.`},
		{name: "a deletion is lost", scenario: "server: a@1 b@2\n\npartition\ndelete b\nheal error(410)\n", want: `
Client | API server | Reflector | Cache | h1 handler
Set-up (8 rows): the cache has a, b.
API server: the connection breaks.
Client to API server: delete b.
API server to Reflector: DELETED b @3 never arrives.
API server: the connection is back.
API server: discards history up to @3.
API server to Reflector: 410 Gone: too old resource version; the watch ends.
930 ms later.
Reflector to API server: LIST, which returns 1 object @3.
Reflector to API server: WATCH from @3.
Reflector to Cache: remove b; stale for 930 ms.
Cache to h1 handler: OnDelete b (tombstone of @2).
Cache to h1 handler: OnUpdate a (still @1).`},
		{name: "an event is on its way", scenario: "server: a@1\n\npartition\nupdate a | spec: {replicas: 2}\n", want: `
Client | API server | Cache
Set-up (5 rows): the cache has a.
API server: the connection breaks.
Client to API server: update a @2, replicas: 2.
API server to Cache: MODIFIED a @2 has not arrived.`},
		{name: "rounds are folded between the first and the last", scenario: "Add a\n" + strings.Repeat("W1 Get\nW1 fail\n+1s\n", 6), want: `
Caller | Workqueue | W1
Caller to Workqueue: Add a.
Workqueue to W1: Get → a.
W1 to Workqueue: AddRateLimited, Done; failure 1; waits 5 ms.
5 ms later.
Workqueue: a is due.
4 more times like this, over 5 s, 12 rows.
Workqueue to W1: Get → a.
W1 to Workqueue: AddRateLimited, Done; failure 6; waits 160 ms.
160 ms later.
Workqueue: a is due.`},
		{name: "a caption gives its main point", scenario: "Add a\n@one **`a` is queued,** and waits. Nobody has it.\nGet\n@two No bold. All of it.\n", want: `
Caller | Workqueue | W1
Caller to Workqueue: Add a.
Note: a is queued, and waits.
Workqueue to W1: Get → a.
Note: No bold. All of it.`},
		{name: "kubectl's call is named, and not its effect", scenario: `object Pod plain
object Pod kept finalizers=x.io/y
controller c {
  For Pod
  Reconcile {
    return
  }
}
kubectl delete Pod plain
kubectl delete Pod kept
kubectl patch Pod kept finalizers=
`, want: `
kubectl | API server
Set-up (2 rows): the API server has plain, kept.
kubectl to API server: delete plain.
kubectl to API server: delete kept; only sets deletionTimestamp @5.
kubectl to API server: remove the last finalizer of kept; deleted.`},
		{name: "a lane has no chosen row", scenario: "Add a\nAdd b\nW1 Get\n", choice: sequencerows.Choice{Key: "b", Lanes: "W1"},
			want: "W1\n2 rows of other objects are not shown. 1 row of another party is not shown."},
		{name: "nothing has happened", scenario: "+1ms\nworker W1 = get, ok\n", want: "Caller | Workqueue\n1 ms later."},
		{name: "a structure", scenario: "structure: DeltaFIFO\nknown: a b\n\nReplace a\nPop\nPop\nPop\nAdd c\n", want: `
Caller | DeltaFIFO
Set-up (2 rows): the cache has a, b.
Caller to DeltaFIFO: Replace a; Replaced a; DeletedFinalStateUnknown b.
Caller to DeltaFIFO: Pop, which returns a.
Caller to DeltaFIFO: Pop, which returns b.
Caller to DeltaFIFO: Pop blocks.
Caller to DeltaFIFO: Add c; Added c.
DeltaFIFO to Caller: Pop returns; c.`},
	} {
		if got := told(t, c.scenario, c.choice); got != strings.TrimSpace(c.want) {
			t.Errorf("%s:\n%s\nwant\n%s", c.name, got, c.want)
		}
	}
}

func TestAWindowShowsTheEventThatItsStepPasses(t *testing.T) {
	const staleStep = 4
	r := run{Film: mustPlay(t, staleRead+"run for 1s\n")}
	view := sequencerows.View{Step: staleStep, Window: 3, Legend: r.Line.Sizer(staleStep).Legend(r.Run.Recorder)}
	chart := r.Line.Story(r.Last()).Chart(sequencerows.Choice{Lang: "en", Width: 624}, view)
	got := strings.Join(sequencerows.List(chart, "en", 0, false), " ")
	if want := "stale. API server to Cache: MODIFIED my-deploy @2 has not arrived, sent in row 3. 6 more rows."; !strings.HasSuffix(got, want) {
		t.Errorf("the window is %q, and does not end with %q", got, want)
	}
}

func TestUnknownNamesAreReported(t *testing.T) {
	f := mustPlay(t, staleRead)
	for _, c := range [][3]string{
		{"my-deploy", "W1 Deployment Workqueue kubectl", "  []"},
		{"mydeploy", "", "key mydeploy [my-deploy]"},
		{"", "cache W2", "lanes W2 [client server reflector cache handler queue worker kubectl Deployment scaler W1]"},
	} {
		if option, value, known := f.Line.Story(f.Last()).Unknown(c[0], c[1]); fmt.Sprint(option, " ", value, " ", known) != c[2] {
			t.Errorf("key %q and lanes %q give %s %s %v, want %s", c[0], c[1], option, value, known, c[2])
		}
	}
}

// irregular returns a scenario whose calls do not repeat in rounds.
func irregular(calls int) string {
	var b strings.Builder
	for i := range calls {
		fmt.Fprintf(&b, []string{"Add k%d\n", "AddAfter k%d 1h\n", "AddRateLimited k%d\n"}[i*i/7%31%3], i*i%13)
		fmt.Fprint(&b, strings.Repeat("Forget k1\n", i*i*i%37/30))
	}
	return b.String()
}

func TestALongStoryKeepsEveryStepWithinReach(t *testing.T) {
	r := run{Film: mustPlay(t, irregular(150))}
	for step := 1; step <= r.Last(); step++ {
		d, rows := r.draw(sequencerows.Choice{Lang: "en", Width: 624}, step, r.Last()), 0
		for _, source := range d.sources {
			rows += source.Count
		}
		i := slices.IndexFunc(d.Rows, func(row sequence.Row) bool { return row.Step <= step && step <= row.LastStep })
		isCounted := i >= 0 && d.Rows[i].Kind == sequence.Fold && strings.Contains(d.Rows[i].Label[0].Text, "more rows")
		if len(d.Rows) > sequencerows.MaxRows || rows != r.Last() || i < 0 || isCounted {
			t.Fatalf("step %d is in row %d of %d, which stand for %d of %d calls", step, i, len(d.Rows), rows, r.Last())
		}
	}
}

func TestEventsPastTheLimitAreCounted(t *testing.T) {
	got := told(t, strings.Repeat("Add k{1..1000}\n", sequencerows.MaxRead/1000+1), sequencerows.Choice{})
	// Each call is two events.
	for _, want := range []string{"\n998 more times like this, with other keys.", "\n2000 later events are not drawn."} {
		if !strings.Contains(got, want) {
			t.Errorf("the rows are\n%s\nand lack%s", got, want)
		}
	}
}

// BenchmarkTenTimesTheEvents reports how much longer a chart of ten times the events takes. The target is 11.
func BenchmarkTenTimesTheEvents(b *testing.B) {
	for name, scenario := range map[string]func(n int) string{
		"workqueue": func(n int) string {
			return fmt.Sprintf("Add k{1..%d}\nset duration 1s\nworker W1 = get, ok\nauto on\nrun until idle\n", n)
		},
		"informer": func(n int) string {
			return fmt.Sprintf("server: a@1\n\nupdate a x%d\npartition\nupdate a x%[1]d\nheal error(410)\n", n)
		},
		"loop": func(n int) string {
			return fmt.Sprintf("%s\nlag Pod 1s\nstart\nkubectl create Widget w{1..%d} spec.size=1\nrun for 1m\n", controllers, n)
		},
	} {
		b.Run(name, func(b *testing.B) {
			runs := [2]run{{Film: mustPlay(b, scenario(100))}, {Film: mustPlay(b, scenario(1000))}}
			var took [2]float64
			for b.Loop() {
				for i, r := range runs {
					r.Line.Story(0) // only the latest story is kept
					start := b.Elapsed()
					sequence.Draw(r.draw(sequencerows.Choice{Lang: "en", Width: 624}, r.Last(), r.Last()).Chart, sequence.Look{W: 624})
					took[i] += (b.Elapsed() - start).Seconds()
				}
			}
			events := float64(runs[1].Run.Recorder.Len()) / float64(runs[0].Run.Recorder.Len())
			b.ReportMetric(took[1]/took[0]*10/events, "times-as-long")
			b.ReportMetric(took[1]/float64(b.N)*1000, "ms-large")
			b.ReportMetric(float64(runs[1].Run.Recorder.Len()), "events-large")
		})
	}
}
