package sequencerows_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/scenarios"
)

// run is a played scenario, with a name that reproduces it.
type run struct {
	name string
	*film.Film
}

func play(text string) (*film.Film, error) {
	l, err := scenarios.Parse("test.iq", text)
	if err != nil {
		return nil, err
	}
	return film.Record(l, l.Engines[len(l.Engines)-1])
}

func mustPlay(t testing.TB, text string) *film.Film {
	t.Helper()
	f, err := play(text)
	if err != nil {
		t.Fatal(err)
	}
	return f
}

const controllers = `kind Widget spec.size:int status.phase
object Widget web spec.size=1
controller widget {
  For Widget
  Owns Pod
  MaxConcurrentReconciles 2
  Reconcile {
    w = Get Widget
    pods = List Pod ownedBy w
    if len(pods) < w.spec.size {
      Create Pod generateName=name+"-" owner=w
    }
    Sleep 20ms
    w.status.phase = "Size" + w.spec.size
    Status.Update w
    if w.spec.size == 2 {
      return RequeueAfter 300ms
    }
  }
}
controller labeller {
  For Widget with GenerationChanged
  Reconcile {
    w = Get Widget
    w.labels.seen = "at" + w.generation
    Patch w
  }
}
`

// randomScenario returns a workqueue, an informer or a control loop with steps that all succeed.
func randomScenario(seed uint64) string {
	r := rand.New(rand.NewPCG(seed, 1))
	pick := func(words ...string) string { return words[r.IntN(len(words))] }
	key := func() string {
		return pick("a", "b", "shop/checkout-api-7d9f8b6c5d-x7k2p", "billing/payments-gateway-canary-5c8d7f9b64-q2w9z")
	}
	worker := func() string { return pick("W1", "W2", "W3") }
	queue := func() string {
		return pick("Add "+key(), "Add "+key()+" x3", "AddAfter "+key()+" "+pick("1s", "3s"), "AddRateLimited "+key(), "+1s", "Done "+key(), pick("Pause", "Resume", "Resume"),
			worker()+" Get", worker()+" Get", worker()+" Get", worker()+" "+pick("Done", "ok", "fail", "read", "read", "panic caught", "quit"))
	}
	text, next := "workers: W1 W2 W3\nqueue: "+pick("client-go", "priority")+"\n\n", queue
	switch seed % 3 {
	case 1:
		text = "id: random\nworkers: W1 W2 W3\nhandlers: h1 slow=2s\nserver: a@1 b@2\nengines: " + pick("classic", "ordered", "atomic", "coalesced") + "\n" +
			pick("start: stream", "pages: 1", "resync: 5s", "seed: 1") + "\n\nstart\nrun until synced\n"
		next = func() string {
			return pick(queue(), queue(), pick("create ", "update ", "update ", "delete ")+key(), "update "+key()+" "+pick("n1", "n2"),
				"run until idle", "run until idle", "step", pick("partition", "heal", "heal error(410)", "close", "bookmark", "error(410)", "restart", "+3s"))
		}
	case 2:
		text = "queue: " + pick("client-go", "priority") + "\n\n" + controllers + "\nstart\n"
		next = func() string {
			return pick("kubectl patch Widget web spec.size="+pick("1", "2", "3"), "kubectl create Widget "+pick("db", "cache")+" spec.size=1",
				"kubectl delete "+pick("Pod --all", "Widget db"), "lag "+pick("Pod ", "Widget ")+pick("50ms", "200ms"), "run for 100ms",
				"run until write", "run until read", "run until idle", pick("step", "step", "restart"))
		}
	}
	for range 36 {
		longer := text + next() + "\n"
		if _, err := play(longer); err == nil {
			text = longer
		}
	}
	return text
}

// allRuns returns random scenarios, and every lesson on its oldest and its newest engine.
func allRuns(t *testing.T) (runs []run) {
	for seed := range uint64(45) {
		text := randomScenario(seed)
		runs = append(runs, run{fmt.Sprintf("seed %d:\n%s", seed, strings.TrimPrefix(text, controllers)), mustPlay(t, text)})
	}
	for _, l := range scenarios.List() {
		for i, engine := range l.Engines {
			if f, _ := film.Record(l, engine); f != nil && (i == 0 || i == len(l.Engines)-1) {
				runs = append(runs, run{l.ID + " on " + engine, f})
			}
		}
	}
	return runs
}
