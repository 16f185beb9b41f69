package playground_test

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/playground"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/story/tell"
)

// A link brings every future back as it was: where each left which other, and the one shown.
func TestALinkKeepsFuturesOfFutures(t *testing.T) {
	p := played(t, "Add a; Add b; W1 Get; Add c")
	s := p.Head().Session
	do := func(at int, command string) {
		t.Helper()
		l, err := sim.ParseLine(command)
		if err == nil {
			_, err = s.Do(at, l)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	do(3, "W1 Done a") // what if 1
	do(4, "W2 Get")
	do(5, "step") // time passes
	do(4, "Add a")
	do(5, "W2 Get") // what if 2, in what if 1
	s.Show(0)
	do(2, "ShutDown") // what if 3
	for show := range 4 {
		s.Show(show)
		link := p.Playground.Branches.Futures()
		q := played(t, "Add a; Add b; W1 Get; Add c")
		if q.Playground.Branches.TakeFutures(link); q.Notice() != "" {
			t.Fatalf("the link %q: %s", link, q.Notice())
		}
		got := q.Head().Session
		if len(got.Branches()) != 4 || got.Shown() != show {
			t.Fatalf("the link %q has %d futures and shows %d, want 4 and %d", link, len(got.Branches()), got.Shown(), show)
		}
		for i, want := range s.Branches() {
			b := got.Branches()[i]
			if b.Parent != want.Parent || b.Step != want.Step || b.Name != want.Name || b.Last() != want.Last() || b.World.Now() != want.World.Now() {
				t.Errorf("future %d of %q leaves %d at %d, has %d steps to %d ns; want %d at %d, %d to %d", i, link, b.Parent, b.Step, b.Last(), b.World.Now(), want.Parent, want.Step, want.Last(), want.World.Now())
			}
			if a, b := route.Inline(b.Commands(0, b.Last())), route.Inline(want.Commands(0, want.Last())); a != b {
				t.Errorf("future %d of %q is %q, want %q", i, link, a, b)
			}
		}
		if again := q.Playground.Branches.Futures(); again != link {
			t.Errorf("the link %q prints as %q", link, again)
		}
	}
}

func TestABadFutureOfALinkIsNamed(t *testing.T) {
	for link, want := range map[string]string{
		"9:Add c":            `Could not open a branch saved in this link. The branch starts at step "9" of “original”, which has only steps 0 to 2.`,
		"x:Add c":            `Could not open a branch saved in this link. The branch starts at step "x" of “original”, which has only steps 0 to 2.`,
		"1:Add c\n2.1:Add d": `Could not open branch "2" because this link contains only branches 0 (the original run) to 1.`,
		"1:Add c\n1.7:Add d": `Could not open a branch saved in this link. The branch starts at step "7" of “branch 1”, which has only steps 0 to 2.`,
		"1:Fly":              `unknown verb "Fly"`,
	} {
		p := played(t, "Add a; Add b")
		if p.Playground.Branches.TakeFutures(link); !strings.Contains(p.Notice(), want) {
			t.Errorf("the link %q says %q, want %q", link, p.Notice(), want)
		}
	}
}

// What the page says of a key in two futures is what it says of it in each of them alone, at the step that is
// shown there and by its own clock.
func TestOfTwoFuturesEachIsToldByItsOwnClock(t *testing.T) {
	now := time.Date(2026, 11, 28, 11, 0, 0, 0, time.UTC)
	waits := 0
	for seed := range uint64(16) {
		rnd := rand.New(rand.NewPCG(seed, 3))
		p := opened("#p=play&view=all", router.Started{}, playground.ToggleSettings{})
		for range 20 {
			key := string(rune('a' + rnd.IntN(3)))
			m := screen.Msg(playground.RunCommand{Command: sim.Command{Verb: "AddAfter", Key: key, After: time.Duration(3+rnd.IntN(40)) * time.Second}})
			switch rnd.IntN(6) {
			case 0:
				m = playground.RunCommand{Command: sim.Command{Verb: "Add", Key: key}}
			case 1:
				m = stage.Seek{N: rnd.IntN(p.Head().Line.Last() + 1)}
			case 2:
				m = playground.Branch{I: rnd.IntN(len(p.Head().Session.Branches()))}
			case 3:
				m = stage.Proceed{}
			}
			p.Update(now, m)
		}
		for i := range p.Head().Session.Branches() {
			p.Update(now, playground.Branch{I: i})
			for n := range p.Head().Line.Last() + 1 {
				p.Update(now, playground.Branch{I: i})
				p.Update(now, stage.Seek{N: n})
				all, here := p.Playground.Branches.Differs(), places(p)
				_, _, _, at, _, ok := p.Comparison.Other()
				if !ok {
					continue
				}
				p.Update(now, playground.Branch{I: p.Head().Session.Branch().Parent})
				p.Update(now, stage.Seek{N: at})
				there := places(p)
				for _, d := range all {
					if !is(p, here, d.Key, d.Here) || !is(p, there, d.Key, d.There) {
						t.Fatalf("seed %d, future %d, step %d: %s is said to be %q here and %q there; alone it is %q and %q", seed, i, n, d.Key, d.Here, d.There, here[d.Key], there[d.Key])
					}
					if len(p.Head().Whole.Heap) > 0 {
						waits++
					}
				}
			}
		}
	}
	if waits < 50 {
		t.Errorf("%d differences where something waits, want 50", waits)
	}
}

// places is what the page says of each key in the future that is shown, beside one in which there is nothing.
func places(p *router.Router) map[string][]string {
	all := map[string][]string{}
	for _, d := range tell.Differences(p.Head().Whole, state.New(p.Head().Whole.Recorder()), p.Moment(), 0, p.T) {
		all[d.Key] = append(all[d.Key], d.Here)
	}
	return all
}

// is reports whether a key is in a place; one that is not known is nowhere.
func is(p *router.Router, all map[string][]string, key, place string) bool {
	return slices.Contains(all[key], place) || place == p.T("place.unknown") && len(all[key]) == 0 || place == p.T("place.nowhere")
}
