package page

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/playground"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// shownWith returns the visible elements whose attribute has a value.
func shownWith(p *Page, attribute, value string) (found []*dom.Node) {
	walk(p.view(), func(el *dom.Node) {
		if el.Get(attribute) == value {
			found = append(found, el)
		}
	})
	return found
}

// operate follows the link, presses the button or chooses the value of the control with that data-act.
func operate(t *testing.T, p *Page, act, value string) {
	t.Helper()
	found := shownWith(p, "data-act", act)
	if len(found) != 1 {
		t.Fatalf("%d controls are called %s", len(found), act)
	}
	if href := found[0].Get("href"); href != "" {
		p.Update(time.Time{}, screen.Opened{Hash: href})
	}
	for _, handler := range found[0].Handlers() {
		source := thing{Value: noBrowser, has: map[string]any{"value": value}}
		p.Update(time.Time{}, handler(dom.Event{Source: source}))
	}
}

func TestSwitchingTheModeKeepsTheWorkOfBoth(t *testing.T) {
	add := func(key string, n int) []screen.Msg {
		return slices.Repeat([]screen.Msg{playground.RunCommand{Command: sim.Command{Verb: "Add", Key: key}}}, n)
	}
	for name, commands := range map[string][]screen.Msg{
		"short":               add("a", 2),
		"many":                add("a", 510),
		"packed":              add(strings.Repeat("a", 200), 90),
		"packed when escaped": add(strings.Repeat("键", 60), 40),
	} {
		t.Run(name, func(t *testing.T) {
			p := shownAt(1400, "#p=play", append(commands, stage.Back{})...)
			isAt := func(step, last int) {
				t.Helper()
				if p.Head().Step != step || p.Head().Line.Last() != last || p.Notice() != "" {
					t.Fatalf("at step %d of %d with the notice %q, want %d of %d", p.Head().Step, p.Head().Line.Last(), p.Notice(), step, last)
				}
			}
			operate(t, p, "loop", "")
			operate(t, p, "create-Widget", "")
			p.Update(time.Time{}, stage.LoopAction{Action: loopplay.Type, Value: "kind Draft"})
			operate(t, p, "queue", "")
			isAt(len(commands)-1, len(commands))

			operate(t, p, "show-settings", "")
			operate(t, p, "start-over", "")
			isAt(0, 0)

			operate(t, p, "loop", "")
			isAt(1, 1)
			if got := p.Loop.Panel().Editor.Text; got != "kind Draft" {
				t.Errorf("the editor has %q, want the text that was not applied", got)
			}
			operate(t, p, "show-settings", "")
			operate(t, p, "start-over", "")
			isAt(0, 0)
		})
	}
}

func TestAControllersActionsChangeTheChosenObject(t *testing.T) {
	for _, width := range widths {
		p := shownAt(width, "#program=sample&z=kubectl+create+Widget+zoo+spec.replicas%3D7")
		if width < 600 {
			operate(t, p, "part-kind:Widget", "")
		}
		operate(t, p, "pick-Widget", "zoo")
		operate(t, p, "update-Widget", "")
		operate(t, p, "delete-Widget", "")
		operate(t, p, "delete-Widget", "")
		want := "kubectl patch Widget zoo spec.replicas=8; kubectl delete Widget zoo; kubectl delete Widget web"
		if !strings.HasSuffix(p.Hash.Inline, want) {
			t.Errorf("%v px: the commands are %q, want them to end with %q", width, p.Hash.Inline, want)
		}
	}
}

func TestLinksToLiveReturnToItsObjects(t *testing.T) {
	const link = "#p=live&res=services&ns=shop&selector=app%3Dweb&index=byType%3D.spec.type"
	stored := map[string]string{}
	p := shownAt(1400, "#p=course")
	for _, e := range p.Update(time.Time{}, screen.Opened{Hash: link + "&key=shop%2Fweb"}) {
		if keep, ok := e.(effect.Keep); ok && keep.Tab {
			stored[keep.Name] = keep.Text
		}
	}
	reloaded := newPage(Host{}, router.New(screen.Env{Text: words, Kept: func(name string) string { return stored[name] }}))
	for _, p := range []*Page{p, reloaded} {
		// The header has the link in its row and in its menu.
		for other, want := range map[string]int{"#p=course": 2, "#p=play": 2, "#p=home": 3} {
			p.Update(time.Time{}, screen.Opened{Hash: other})
			if got := len(shownWith(p, "href", link)); got != want {
				t.Errorf("%s has %d links to the watched objects, want %d", other, got, want)
			}
		}
	}
}
