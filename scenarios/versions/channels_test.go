package versions

import (
	"fmt"
	"math/rand/v2"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/scenarios"
)

// sameOnClientGo checks a scenario on the simulator and on client-go, and returns what was compared.
func sameOnClientGo(t *testing.T, o *Oracle, text string) Seen {
	t.Helper()
	l, err := scenarios.Parse("test.iq", text)
	if err != nil {
		t.Fatal(err)
	}
	out, err := Try(o, l, text)
	if err != nil || out.Differs != "" || len(out.Ours) > 0 {
		t.Fatalf("%s %v %v\n%s", out.Differs, out.Ours, err, text)
	}
	return out.Seen
}

// randomScenario returns steps of random commands, with the simulator's results as their assertions.
func randomScenario(t *testing.T, seed uint64, header, views string, step func(r *rand.Rand, n int) []string) string {
	t.Helper()
	g := &gen{r: rand.New(rand.NewPCG(seed, 0))}
	if err := g.begin(fmt.Sprintf("%s\nseed: %d", header, seed), views); err != nil {
		t.Fatal(err)
	}
	for n := range randomSteps {
		if _, _, err := g.step(time.Duration(g.r.Int64N(int64(4*time.Second))), step(g.r, n)...); err != nil {
			t.Fatal(err)
		}
	}
	l, err := scenarios.Parse("random.iq", g.text.String())
	if err != nil {
		t.Fatal(err)
	}
	run, err := l.Run(l.Engines[0])
	if err != nil {
		t.Fatal(err)
	}
	return l.Update(run)
}

func TestRandomDelaysMatchClientGo(t *testing.T) {
	o := inProcess(t)
	step := func(r *rand.Rand, n int) (lines []string) {
		key := func() string { return string(rune('a' + r.IntN(randomKeys))) }
		for range r.IntN(3) {
			choices := []string{
				"hold delay", "release delay", "delay wake", "Forget " + key(), "AddAfter " + key() + " 0s",
				fmt.Sprintf("AddAfter %s %v", key(), time.Duration(r.Int64N(int64(time.Second)))),
				fmt.Sprintf("AddAfter %s %v", key(), time.Duration(r.Int64N(int64(20*time.Second)))),
			}
			lines = append(lines, choices[r.IntN(len(choices))])
		}
		if r.IntN(2) == 0 { // only once, because client-go leaves the order of equal times open
			lines = append(lines, "AddRateLimited "+key())
		}
		if n%4 == 0 {
			lines = append(lines, "Add "+key(), "W1 Get", "W1 Done")
		}
		if n == randomSteps-3 {
			lines = append(lines, "ShutDown")
		}
		return lines
	}
	var all strings.Builder
	for seed := range uint64(60) {
		header := fmt.Sprintf("channels: on\nworkers: W1\nlimiter: fast=300ms slow=7s attempts=%d", 1+seed%3)
		text := randomScenario(t, seed, header, "q=[x]  heap=[x]  array=[x]  rq={x}  chan=[x]  woke=x", step)
		if seen := sameOnClientGo(t, o, text); seen["chan"] != randomSteps || seen["woke"] != randomSteps {
			t.Fatalf("seed %d compared %s", seed, seen)
		}
		all.WriteString(text)
	}
	for _, want := range []string{"woke=channel", "woke=timer", "woke=heartbeat", "chan=[a@", "delay wake"} {
		if !strings.Contains(all.String(), want) {
			t.Errorf("no scenario has %s", want)
		}
	}
}

func TestRandomRingBuffersMatchClientGo(t *testing.T) {
	o := inProcess(t)
	step := func(r *rand.Rand, n int) []string {
		if n == 0 {
			return []string{"start"}
		}
		return []string{fmt.Sprintf("update p1 x%d", 1+r.IntN(3))}
	}
	for seed := range uint64(10) {
		header := "channels: on\nengines: atomic\nworkers: W1\nhandlers: fast=500ms slow=2s\nserver: p1@1"
		text := randomScenario(t, seed, header, "ring={x}  pend={x}  woke=x", step)
		if seen := sameOnClientGo(t, o, text); seen["ring"] != randomSteps || !strings.Contains(text, "ring={fast:1 slow:") {
			t.Fatalf("seed %d compared %s:\n%s", seed, seen, text)
		}
	}
}

func TestEdgeCasesOfDelaysMatchClientGo(t *testing.T) {
	o := inProcess(t)
	for name, text := range map[string]string{
		"full channel":            "channels: on\n\nhold delay\n\nAddAfter a 1s x1000\n----\nchan=[...1000]  heap=[]\n\nAddAfter b 2s\n----\nchan=[b@2s]  heap=[a@1s]",
		"timer at a heartbeat":    "channels: on\n\nAddAfter a 10s\n\nrun until t=10s\n----\nq=[a]  heap=[]  woke=heartbeat",
		"missed heartbeats":       "channels: on\n\nhold delay\n\n+35s release delay\n\nAddAfter a 4s\n\nrun until t=39s\n----\nheap=[]  woke=timer\n\nrun until t=40s\n----\nwoke=heartbeat",
		"fast-slow with a bucket": "limiter: fast=1ms slow=9s attempts=1 qps=1 burst=1\n\nAddRateLimited a\n\nAddRateLimited b\n\n+1ms AddRateLimited a\n----\nheap=[b@1s a@9.001s]",
	} {
		if seen := sameOnClientGo(t, o, "id: edge\n"+text+"\n"); seen["heap"] == 0 {
			t.Errorf("%s: compared %s", name, seen)
		}
	}
}

func TestClientGoAnswersEveryStepOfTheChannelFigures(t *testing.T) {
	o := inProcess(t)
	for id, view := range map[string]string{"waiting-loop": "woke", "processor-listener": "ring", "fast-slow": "heap", "factory": "heard", "custom-resync": "resync", "list-watch": "S"} {
		text, err := os.ReadFile("../../internal/figure/catalog/scenarios/" + id + ".iq")
		if err != nil {
			t.Fatal(err)
		}
		if got, want := sameOnClientGo(t, o, string(text))[view], strings.Count(string(text), view+"="); got != want {
			t.Errorf("%s: compared %s %d times, want %d", id, view, got, want)
		}
	}
}
