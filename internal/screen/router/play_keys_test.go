package router_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/playground"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/stage"
)

func playgroundAt(link string) *router.Router {
	p := newPlayer()
	p.Update(start, screen.Opened{Hash: link})
	return p
}

// sessionOf describes every branch of a playground, and the place that it shows.
func sessionOf(p *router.Router) string {
	var b strings.Builder
	for _, branch := range p.Head().Session.Branches() {
		s := branch.Line.Head()
		fmt.Fprintln(&b, branch.Parent, branch.Step, branch.Last(), branch.World.Now(), len(s.Store.Items))
		for _, k := range s.Keys {
			fmt.Fprintf(&b, "%q %d %d %d\n", s.Text(k.ID), k.Bits, k.Adds, k.Passes)
		}
	}
	fmt.Fprintln(&b, p.Head().Session.Shown(), p.Head().Step)
	return b.String()
}

func wantLinkOpens(t *testing.T, p *router.Router) {
	t.Helper()
	link := p.ShownHash(false).String()
	opened := playgroundAt(link)
	if opened.Notice() != "" || sessionOf(opened) != sessionOf(p) {
		t.Fatalf("%.300s opens with the notice %q as\n%.600s\nwant\n%.600s", link, opened.Notice(), sessionOf(opened), sessionOf(p))
	}
}

// usualKeys must be accepted. Each of oddKeys resembles some part of a link or a command.
var (
	usualKeys = []string{"shop/checkout-7d9f8c6b5-x2k4q", "a;b", "x86", "订单/支付", "a&b=c#d", "50%", "a:b", `C:\`, `a\;b`, ";", "5s", "Get", "W1", "~", "*", "<b>"}
	oddKeys   = []string{"a b", "prio=1", "kind=Pod", "error(410)", "x0", "|", "a\nb", "a\u00a0b", "+2s", "=", "a=b", `"a"`, "(a)", "a,", "#", strings.Repeat("k", 400)}
)

func TestAnOwnKeyIsAddedAndLinked(t *testing.T) {
	for _, key := range usualKeys {
		p := playgroundAt("p=play")
		p.Update(start, playground.AskForKey{})
		p.Update(start, playground.AddOwnKey{Key: " " + key + " "})
		if s := p.Shown(); len(s.Queue) != 1 || s.Text(s.Queue[0]) != key || p.Playground.Buttons.Controls().OwnKey {
			t.Fatalf("%q is not queued, or the field is still open: %s", key, p.Notice())
		}
		for _, id := range []string{"get-W1", "add", "done-W1", "add-after"} {
			p.Update(start, playground.Do{Command: actionNamed(t, p, id).Command})
		}
		if s := p.Shown(); len(s.Queue) != 1 || len(s.Heap) != 1 || s.Text(s.Heap[0].Key) != key {
			t.Errorf("the buttons are not about %q: %s", key, sessionOf(p))
		}
		wantLinkOpens(t, p)
	}
}

func actionNamed(t *testing.T, p *router.Router, id string) playground.Action {
	t.Helper()
	actions := possibleActions(p)
	i := slices.IndexFunc(actions, func(a playground.Action) bool { return a.ID == id })
	if i < 0 {
		t.Fatalf("there is no action %s: %s", id, p.Notice())
	}
	return actions[i]
}

func possibleActions(p *router.Router) (actions []playground.Action) {
	for _, g := range p.Playground.Buttons.Controls().Groups {
		actions = append(actions, g.Actions...)
	}
	return actions
}

func TestARefusedKeyLeavesItsFieldOpen(t *testing.T) {
	p := playgroundAt("p=play")
	p.Update(start, playground.AskForKey{})
	p.Update(start, playground.AddOwnKey{Key: "my key"})
	if !strings.Contains(p.Notice(), "one word") || p.Head().Line.Last() != 0 || !p.Playground.Buttons.Controls().OwnKey {
		t.Errorf("got the notice %q after %d steps", p.Notice(), p.Head().Line.Last())
	}
}

func TestEverySessionHasALinkThatOpens(t *testing.T) {
	keys := slices.Concat(usualKeys, oddKeys)
	for seed := range uint64(12) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 0))
			p := playgroundAt([]string{"p=play", "p=play&set=queue:controller-runtime", "p=play&s=three-adds-one-job&step=2"}[seed%3])
			for range 40 {
				key := keys[random.IntN(len(keys))]
				actions := possibleActions(p)
				messages := []screen.Msg{stage.Next{}, stage.Back{}, playground.Undo{}, playground.AddOwnKey{Key: key}, playground.AddOwnKey{Key: key}}
				for range min(len(actions), 3) {
					messages = append(messages, playground.Do{Command: actions[random.IntN(len(actions))].Command})
				}
				typed := []string{"AddAfter KEY 1s", "create KEY n1", `update web | {spec: {run: "KEY; ls"}}`}[random.IntN(3)]
				if l, err := sim.ParseLine(strings.Replace(typed, "KEY", key, 1)); err == nil {
					messages = append(messages, playground.RunCommand{Command: l.Command})
				}
				p.Update(start, messages[random.IntN(len(messages))])
			}
			wantLinkOpens(t, p)
		})
	}
}

func TestALongSessionHasALinkThatOpens(t *testing.T) {
	p := playgroundAt("p=play")
	p.Update(start, playground.AddOwnKey{Key: "商店/invoice-{1..1000}"})
	if p.Head().Line.Last() != 1000 {
		t.Fatalf("got %d steps: %s", p.Head().Line.Last(), p.Notice())
	}
	wantLinkOpens(t, p)

	random := rand.New(rand.NewPCG(1, 0))
	for !p.Bad {
		key := ""
		for range 12 {
			key += fmt.Sprintf("%x", random.Uint64())
		}
		p.Update(start, playground.AddOwnKey{Key: key})
	}
	if !strings.Contains(p.Notice(), "as long as a link can hold") {
		t.Fatalf("got the notice %q", p.Notice())
	}
	wantLinkOpens(t, p)
}

func TestADamagedPackedLinkIsReported(t *testing.T) {
	if p := playgroundAt("p=play&z=~AAAA"); p.Notice() == "" || p.Head().Line.Last() != 0 {
		t.Errorf("got the notice %q and %d steps", p.Notice(), p.Head().Line.Last())
	}
}

func TestTheInformerCountsOnlyTheAddsOfItsHandlers(t *testing.T) {
	p := playgroundAt("p=play")
	label := func() string {
		pic, _ := p.Canvas.Picture()
		var words []string
		for _, shape := range pic.Shapes {
			for _, run := range shape.Runs {
				words = append(words, strings.Fields(run.Text)...)
			}
		}
		return regexp.MustCompile(`Add calls: \d+, keys: \d+`).FindString(strings.Join(words, " "))
	}
	before := label()
	for _, line := range []string{"Add mine", "Add mine", "AddAfter later 1s", "run t=2s", "W1 Get", "W1 AddRateLimited", "run t=3s"} {
		p.Update(start, playground.RunCommand{Command: must(sim.ParseCommand(line))})
	}
	if got := label(); before != "Add calls: 2, keys: 2" || got != before {
		t.Errorf("the Informer says %q, and after calls of others %q", before, got)
	}
	p.Update(start, playground.Do{Command: must(sim.ParseCommand("create cart"))})
	if got := label(); got != "Add calls: 3, keys: 3" {
		t.Errorf("after an event, the Informer says %q", got)
	}
}
