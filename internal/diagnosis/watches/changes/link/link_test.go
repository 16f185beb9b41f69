package link

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/detect"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

// These tests state the decisions one at a time. Package changes tests them together, through whole watches.

const kubernetes = "kubelet"

// series returns a warning about an object that changes every 20 seconds, from a start in seconds.
func series(kind, name, path, writer string, start int) *Node {
	return seriesAt(kind, name, path, writer, start, start+20, start+40, start+60)
}

func seriesAt(kind, name, path, writer string, seconds ...int) *Node {
	o := &history.Record{Ref: history.Ref{Group: "example.com", Kind: name, Namespace: "shop", Name: name}, Life: &history.Life{}}
	for _, s := range seconds {
		c := &history.Change{At: time.Unix(int64(1000+s), 0), Op: history.Updated, Writer: writer}
		c.Lead = path
		o.Changes = append(o.Changes, c)
	}
	n := newNode([]*history.Record{o}, path, o.Changes)
	n.Seen = &detect.Observation{Kind: kind, Level: detect.Warning, Paths: []string{path}, First: o.Changes[0].At, Last: o.Changes.Last().At}
	return n
}

func loop(name, path, writer string) *Node { return series(detect.KindLoop, name, path, writer, 0) }

func graphOf(edges ...edge) *graph {
	g := newGraph(history.New(), nil)
	for _, e := range edges {
		g.causes[e.effect] = e
		g.effects[e.cause] = append(g.effects[e.cause], e)
	}
	return g
}

func TestWhatCanCauseWhat(t *testing.T) {
	heartbeat, mixed := loop("a", "status.at", "op"), loop("a", "spec.x", kubernetes)
	for _, c := range heartbeat.Writes {
		c.Pattern = history.Timestamp
	}
	mixed.Writers = append(mixed.Writers, "op")
	recreated := series(detect.KindRecreate, "a", "", "op", 0)
	recreated.Seen.Level = detect.Note
	work, status := loop("a", "spec.x", "op"), loop("a", "status.x", "op")
	other, response := loop("b", "spec.x", "other"), loop("b", "spec.x", "kube-scheduler")
	for name, c := range map[string]struct {
		want          bool
		cause, effect *Node
		relation      string
	}{
		"Kubernetes reports work":      {true, work, loop("b", "status.x", kubernetes), reports},
		"a status reports no status":   {false, status, loop("b", "status.x", "op"), reports},
		"a status reports restarts":    {true, series(detect.KindRestart, "a", "status.n", kubernetes, 0), loop("b", "status.x", kubernetes), reports},
		"a recommendation":             {true, status, other, Named},
		"its own recommendation":       {false, status, loop("b", "spec.x", "op"), Named},
		"an object that names itself":  {false, work, status, Names},
		"a replaced owner":             {true, recreated, other, Owned},
		"a condition":                  {false, loop("a", "status.conditions", "op"), other, Named},
		"a heartbeat":                  {false, heartbeat, other, Named},
		"a status of Kubernetes":       {false, loop("a", "status.x", kubernetes), response, Named},
		"Kubernetes follows itself":    {true, loop("a", "spec.x", kubernetes), response, Names},
		"Kubernetes and a program":     {true, mixed, other, Names},
		"an unknown writer":            {true, loop("a", "spec.x", ""), other, Names},
		"the status of the object":     {true, work, status, same},
		"another status of the object": {false, loop("a", "status.y", "op"), status, same},
	} {
		if got := (edge{cause: c.cause, effect: c.effect, relation: c.relation}).isPlausible(); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
	if series(detect.KindFight, "a", "status.conditions", "op", 0).hasOwnCause() || !series(detect.KindRestart, "a", "", "", 0).hasOwnCause() {
		t.Error("turns in a condition can have a cause, and restarts cannot")
	}
}

func TestAStatusIsACauseOnlyInStep(t *testing.T) {
	effect := series(detect.KindLoop, "b", "spec.x", "other", 1)
	for name, seconds := range map[string][]int{"in step": {0, 20, 40, 60}, "all the time": {0, 10, 20, 30, 40, 50, 60}, "later": {3, 23, 43, 63}} {
		cause := seriesAt(detect.KindLoop, "a", "status.x", "op", seconds...)
		if got := (edge{cause: cause, effect: effect, Timing: timingOf(cause, effect)}).isTimely(); got != (name == "in step") {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhichWarningLeads(t *testing.T) {
	of := func(kind string) *Node { return series(kind, kind, "spec.x", "op", 0) }
	fast, evictions := of(detect.KindLoop), of(detect.KindRecreate)
	fast.Seen.Rate = 1
	evictions.Seen.Variant = detect.VariantEvicted
	for want, pair := range map[string][]*Node{
		"[hot-loop]":            {fast, of(detect.KindRollout)},
		"[rollout-loop]":        {of(detect.KindLoop), of(detect.KindRollout)},
		"[fight]":               {of(detect.KindFight), of(detect.KindPile)},
		"[hot-loop pile-up]":    {fast, of(detect.KindPile)},
		"[fight recreate-loop]": {of(detect.KindFight), evictions},
	} {
		if got := leads(graphOf(edge{cause: pair[0], effect: pair[1]}), pair...); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
	root, rollouts, recreations := &Node{}, of(detect.KindRollout), of(detect.KindRecreate)
	g := graphOf(edge{cause: root, effect: rollouts}, edge{cause: root, effect: recreations})
	if got := leads(g, rollouts, recreations) + leads(g, recreations, rollouts); got != "[rollout-loop recreate-loop][recreate-loop rollout-loop]" {
		t.Errorf("two effects of one cause: got %s", got)
	}
}

func leads(g *graph, nodes ...*Node) string {
	g.nodes = nodes
	var kinds []string
	for _, n := range nodes {
		if g.group(nodes)[n] != nil {
			kinds = append(kinds, n.Seen.Kind)
		}
	}
	return fmt.Sprint(kinds)
}

func TestWhatAChainShows(t *testing.T) {
	a, b := loop("a", "spec.x", "op"), series(detect.KindRollout, "b", "spec.x", "op", 1)
	long := []edge{{cause: a, effect: b, relation: Names}}
	for _, name := range strings.Fields("c d e f") {
		long = append(long, edge{cause: loop(name, "spec.x", "op"), effect: long[len(long)-1].cause, relation: Names})
	}
	link := func(relation string) []edge { return []edge{{cause: a, effect: b, relation: relation}} }
	for name, c := range map[string]struct {
		want    string
		problem Problem
		edges   []edge
	}{
		"the rollouts of a dependent": {"ab", Problem{Lead: a, Symptoms: []*Node{b}}, link(Owned)},
		"a problem of its own":        {"a", Problem{Lead: a}, link(Uses)},
		"a cause in the same object":  {"b", Problem{Lead: b}, link(same)},
		"only the nearest causes":     {"edcab", Problem{Lead: b}, long},
		"another user of the cause":   {"ab", Problem{Lead: b}, append(link(Names), edge{cause: a, effect: loop("c", "spec.x", "op"), relation: Uses})},
	} {
		graphOf(c.edges...).addChain(&c.problem)
		got := ""
		for _, s := range c.problem.Chain {
			for _, o := range s.Records {
				got += o.Ref.Name
			}
		}
		if got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}

func TestWhatCanBeADriver(t *testing.T) {
	at := func(seconds ...int) history.Run { return seriesAt("", "b", "spec.x", "op", seconds...).Writes }
	for name, change := range map[string]func(*Problem, *history.Record){
		"a driver":          func(*Problem, *history.Record) {},
		"another namespace": func(_ *Problem, o *history.Record) { o.Ref.Namespace = "lab" },
		"the same kind":     func(p *Problem, o *history.Record) { o.Ref.Kind = p.Lead.Object.Kind },
		"in the chain":      func(p *Problem, o *history.Record) { p.Chain = []Step{{Node: plainNode(o)}} },
		"in other rounds":   func(_ *Problem, o *history.Record) { o.Changes = at(0, 20, 50, 70) },
		"much more often":   func(_ *Problem, o *history.Record) { o.Changes = at(0, 10, 20, 30, 40, 50, 60, 70, 80, 90) },
		"two rounds":        func(p *Problem, _ *history.Record) { p.Lead = p.Lead.with(at(0, 20)) },
	} {
		g, p := graphOf(), &Problem{Lead: loop("a", "spec.x", "op")}
		g.repeating = loop("b", "spec.x", "op").Records
		change(p, g.repeating[0])
		if g.addCoincidences([]*Problem{p}); (p.Driver != nil) != (name == "a driver") {
			t.Errorf("%s: got %+v", name, p.Driver)
		}
	}
}

func TestWhatIsMentionedAsEarlier(t *testing.T) {
	for name, earlier := range map[string]*Node{
		"work":           loop("a", "spec.x", "op"),
		"a status":       loop("a", "status.x", "op"),
		"a pile":         series(detect.KindPile, "a", "", "op", 0),
		"another period": seriesAt(detect.KindLoop, "a", "spec.x", "op", 0, 10, 20, 30, 40, 50, 60),
	} {
		got := earlierThan(series(detect.KindLoop, "b", "spec.x", "op", 2), []*Problem{{Lead: earlier}})
		if (got != nil) != (name == "work") {
			t.Errorf("%s: got %+v", name, got)
		}
	}
}

func TestWhoSharesAnObject(t *testing.T) {
	shared := loop("shared", "data.x", "op")
	user := func(name, field string, start int) referrer {
		return referrer{series("", name, "spec.x", "op", start).Records[0], history.Reference{Target: shared.Object, Path: field}}
	}
	g, p := graphOf(), &Problem{Lead: shared}
	g.referrers[history.Ref{Namespace: "shop", Name: "shared"}] = []referrer{user("a", "spec.to", 1), user("b", "spec.from", 1), user("c", "spec.to", 18), user("d", "spec.to", 1)}
	if g.addChain(p); len(p.Sharers) != 2 || p.Sharers[1].Ref.Name != "d" || len(p.Chain) != 2 {
		t.Errorf("got %+v", p)
	}
}

func TestAGroupIsKnownSinceItsShortestHistory(t *testing.T) {
	trimmed, whole := loop("a", "", "op").Records[0], loop("b", "", "op").Records[0]
	trimmed.Total = 100
	if got := (&Node{Records: []*history.Record{trimmed, whole}}).KnownSince(); !got.Equal(trimmed.Changes[0].At) {
		t.Errorf("got %s", got)
	}
}

func TestACycleOfOwnersIsShownOnce(t *testing.T) {
	g, p := graphOf(), &Problem{Lead: loop("a", "spec.x", "op")}
	dependents := loop("b", "spec.x", "op").Records
	g.dependents[p.Lead.Records[0]] = dependents
	g.dependents[dependents[0]] = p.Lead.Records
	if g.addChain(p); len(p.Chain) != 2 || !slices.Equal(p.Chain[1].Records, dependents) {
		t.Errorf("got %+v", p.Chain)
	}
}
