package start

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/scenarios"
)

func viewOf(m *Model, lang string) view { return view{m, Env{Lang: lang, Text: text.For(lang).Text}} }

func nodes(m *Model, lang string) []*dom.Node { return flatten(m.View(viewOf(m, lang).Env)) }

func flatten(root *dom.Node) (all []*dom.Node) {
	var walk func(*dom.Node)
	walk = func(n *dom.Node) {
		all = append(all, n)
		for _, kid := range n.Children() {
			walk(kid)
		}
	}
	walk(root)
	return all
}

// picture returns the text alternative of the English picture.
func picture(m *Model) string {
	var words []string
	for _, item := range viewOf(m, "en").description().Children() {
		words = append(words, strings.Split(item.TextContent(), ", ")...)
	}
	return strings.ReplaceAll(strings.Join(words, "|"), "|found", ", found")
}

func open(t *testing.T, id string) *Model {
	t.Helper()
	m := Open(slices.IndexFunc(steps, func(s step) bool { return s.id == id }))
	if m.id != id || m.err != nil {
		t.Fatalf("open %s: got %s, error %v", id, m.id, m.err)
	}
	return m
}

// settle ticks until the step is idle, and returns every picture on the way.
func settle(t *testing.T, m *Model) (seen string) {
	t.Helper()
	seen = picture(m)
	for ticks := 0; m.Busy(); ticks++ {
		if ticks > 100 {
			t.Fatalf("%s is still busy:\n%s", m.id, seen)
		}
		m.Tick()
		seen += "\n" + picture(m)
	}
	if m.err != nil {
		t.Fatal(m.err)
	}
	return seen
}

func TestPicturesShowWhatTheCaptionsSay(t *testing.T) {
	for _, c := range []struct {
		id, opens string
		action    string
		passes    []string // in order
		ends      string
	}{
		{"gap", "wants 3 Pods|Pod|Pod|missing", "", nil, "missing"},
		{"controller", "Pod|Pod|Pod|reads|Controller|wants 3, found 2|creates a Pod", "delete 0", []string{"missing|Pod|Pod", "found 2", "creates a Pod"}, "found 3"},
		{"reconcile", "Pod|Pod|Pod|reads|Reconcile|wants 3, found 3", Fewer, []string{"wants 2, found 3", "deletes a Pod"}, "wants 2, found 2"},
		{"controller", "creates a Pod", Delete, []string{"Pod|Pod|missing", "found 2", "creates a Pod"}, "found 3"},
		{"reconcile", "wants 3 Pods", More, []string{"Pod|Pod|Pod|missing", "wants 4, found 3"}, "wants 4, found 4"},
		{"stopped", "missing|reads|Reconcile|stopped", "delete 0", nil, "missing|Pod|missing"},
		{"stopped", "stopped", Power, []string{"found 2"}, "found 3"},
		{"poll", "13 times|Reconcile|asks again in 5 s", "delete 0", []string{"missing|Pod|Pod|fetched all Pods 13 times|Reconcile|asks again in 1 s"}, "Pod|Pod|Pod|fetched all Pods 14 times"},
		{"watch", "Pod|Pod|Pod|watch|fetched all Pods 3 times", "delete 0", []string{"4 times", "creates a Pod"}, "5 times"},
		{"broken", "missing|broken|fetched all Pods once|Reconcile|idle", "delete 0", nil, "missing|Pod|missing|broken"},
		{"informer", "missing|broken|Informer|cache: 3 Pods", Connection, []string{"cache: 2 Pods", "creates a Pod"}, "Pod|Pod|Pod|watch|Informer|cache: 3 Pods"},
		{"cache", "cache: 2 Pods|reads|Reconcile|wants 3, found 2", "delete 0", []string{"missing|Pod|Pod|watch|Informer|cache: 3 Pods", "cache: 2 Pods"}, "found 3"},
		{"queue", "Pod|missing|missing|watch|Informer|cache: 1 Pod|Workqueue|web ×2|reads|Reconcile|idle", "delete 0", nil, "Workqueue|web ×3|reads|Reconcile|idle"},
		{"name", "wants 3, found 1|creates 2 Pods", "delete 0", []string{"Workqueue|web", "found 2"}, "Workqueue|empty"},
		{"missed", "Pod|missing|missing|watch|Informer|stopped", Power, []string{"found 1", "creates 2 Pods"}, "found 3"},
	} {
		m := open(t, c.id)
		if got := picture(m); !strings.Contains(got, c.opens) || m.Busy() {
			t.Errorf("%s opens as %s (busy: %t), want %s", c.id, got, m.Busy(), c.opens)
		}
		m.Do(c.action)
		seen := settle(t, m)
		rest := seen
		for _, want := range c.passes {
			var found bool
			if _, rest, found = strings.Cut(rest, want); !found {
				t.Errorf("%s, %s: never shows %s:\n%s", c.id, c.action, want, seen)
			}
		}
		if !strings.Contains(picture(m), c.ends) {
			t.Errorf("%s, %s: want it to end with %s:\n%s", c.id, c.action, c.ends, seen)
		}
	}
}

// A click on a Pod changes it, as on the home page. Only the button that says so deletes one.
func TestAClickChangesAPodAndNeverDeletesIt(t *testing.T) {
	for n, s := range steps {
		if !slices.Contains(s.actions, Delete) {
			continue
		}
		m := Open(n)
		m.run("run until idle")
		pods := m.pods()
		number := func() string {
			value, _ := m.engine().Server().Get(podKind, "p1").Field("spec.edits")
			return fmt.Sprint(value)
		}
		before := number()
		m.Do(viewOf(m, "en").podButtons()[0].Get(ActionAttr))
		if number() == before || !slices.Equal(m.pods(), pods) {
			t.Errorf("%s: after a click, p1 has %s edits, and the Pods %v are now %v", s.id, number(), pods, m.pods())
		}
		notices := m.engine().Running() && !m.held[podWatch] && !m.held[worker]
		if seen := settle(t, m); notices && (!strings.Contains(picture(m), "wants 3, found 3") || strings.Contains(seen, "creates")) {
			t.Errorf("%s: want a reconcile that finds nothing to do:\n%s", s.id, seen)
		}
		if buttons := viewOf(m, "en").toggles(); buttons[0].TextContent() != "Delete a Pod" {
			t.Errorf("%s has no button that deletes a Pod", s.id)
		}
	}
}

func TestAnyClicksEndWithTheWantedPods(t *testing.T) {
	for seed := range uint64(8 * len(steps)) {
		r, m := rand.New(rand.NewPCG(seed, 0)), Open(int(seed)%len(steps))
		for range 25 {
			v := viewOf(m, "en")
			controls := slices.DeleteFunc(flatten(v.controls().Append(v.podButtons()...)), func(n *dom.Node) bool { return n.Tag() != "button" && n.Tag() != "a" })
			if len(controls) == 0 {
				t.Fatalf("seed %d: %s has no controls: %s", seed, m.id, picture(m))
			}
			m.Do(controls[r.IntN(len(controls))].Get(ActionAttr))
			for range r.IntN(3) {
				if m.Busy() {
					m.Tick()
				}
			}
		}
		seen := settle(t, m)
		unhindered := m.acted && m.engine().Running() && !m.held[podWatch] && !m.held[worker]
		if unhindered && len(m.pods()) != m.wants() {
			t.Errorf("seed %d: %s does not converge:\n%s", seed, m.id, seen)
		}
	}
}

func TestEachButtonSendsItsAction(t *testing.T) {
	message := func(action string) dom.Msg { return action }
	for n := range steps {
		buttons := enabledButtons(Open(n).View(Env{Text: text.For("en").Text, Message: message}))
		if len(buttons) == 0 {
			t.Errorf("%s has no button", steps[n].id)
		}
		for _, button := range buttons {
			if got := button.Handler("click")(dom.Event{}); got != button.Get(ActionAttr) {
				t.Errorf("%s: the button %s sends %v", steps[n].id, button.Get(ActionAttr), got)
			}
		}
	}
}

func TestTheStepSurvivesTheSimulatorsRestartLimit(t *testing.T) {
	m := open(t, "stopped")
	for range 1000 {
		m.Do(Power)
	}
	if !m.engine().Running() {
		m.Do(Power)
	}
	if seen := settle(t, m); len(m.pods()) != m.wants() {
		t.Errorf("the Pod is not replaced:\n%s", seen)
	}
}

// A term is introduced where a caption sets it in bold. Lesson titles are questions about the terms.
func TestNoTermIsUsedBeforeItIsIntroduced(t *testing.T) {
	terms := map[string][]string{
		"en": {"controller", "reconcile", "poll", "watch", "informer", "cache", "workqueue", "level-triggered"},
		"zh": {"控制器", "reconcile", "轮询", "watch", "informer", "缓存", "工作队列", "水平触发"},
	}
	for lang, pending := range terms {
		words := 0
		for n := range steps {
			said := ""
			for _, node := range nodes(Open(n), lang) {
				if node.Get("class") == "start-lesson" {
					continue
				}
				for _, child := range node.Children() {
					said += " " + strings.ToLower(child.Data())
				}
			}
			caption := strings.ToLower(text.In(lang, "start."+steps[n].id))
			pending = slices.DeleteFunc(pending, func(term string) bool { return strings.Contains(caption, "**"+term+"**") })
			for _, term := range append(pending, "start.") {
				if strings.Contains(said, term) {
					t.Errorf("%s, %s: %q is not introduced yet in%s", lang, steps[n].id, term, said)
				}
			}
			words += len(strings.Fields(caption + " " + text.In(lang, "start."+steps[n].id+".more")))
		}
		if len(pending) > 0 || words > 350 {
			t.Errorf("%s: the captions have %d words (at most 350) and never introduce %q", lang, words, pending)
		}
	}
	if l := scenarios.Find(Onward); l == nil || l.Items[OnwardStep].Beat != "intro" {
		t.Errorf("step %d of the lesson %s is not its introduction", OnwardStep, Onward)
	}
}

func TestBothLayoutsDrawEveryLabelInFull(t *testing.T) {
	for n := range steps {
		for _, lang := range scenarios.Languages {
			v := viewOf(Open(n), lang)
			labels := []string{v.count("start.wants", v.wants())}
			if len(v.pods()) < v.wants() {
				labels = append(labels, v.Text("start.missing"))
			}
			for _, part := range v.parts {
				if v.engine().Running() && part != queue && part != writes {
					labels = append(append(labels, v.writeLabel()), v.describe(part)...)
				}
			}
			for _, f := range figures {
				drawn := v.drawing(v.graph(f.view), nil).TextContent()
				for _, label := range labels {
					if !strings.Contains(drawn, label) {
						t.Errorf("%s, %s, %s: no %q in %s", v.id, lang, f.class, label, drawn)
					}
				}
			}
		}
	}
}

func TestADeletedPodGoesAroundTheLoop(t *testing.T) {
	const whole = "watch cache gate add queue worker read server"
	for id, want := range map[string]string{"controller": "read server", "watch": whole, "level": whole} {
		for _, f := range figures {
			m := open(t, id)
			var stops []string
			for m.Do("delete 0"); m.Busy(); m.Tick() {
				for _, move := range viewOf(m, "en").graph(f.view).Trips() {
					if place, _, _ := strings.Cut(move.To, " "); move.Kind == diagram.Travel && place != "" {
						stops = append(stops, place)
					}
				}
			}
			if got := strings.Join(stops, " "); !strings.HasPrefix(got, want) {
				t.Errorf("%s, %s: tokens travel to %s, want %s first", id, f.class, got, want)
			}
		}
	}
}

func BenchmarkStandalone(b *testing.B) {
	for b.Loop() {
		Standalone(0, Steps()-1, "en", "")
	}
}
