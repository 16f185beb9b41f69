package playground

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/screen/playground/settings"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/scenarios"
)

func overlap(a, b layout.Rect) bool {
	const slack = 0.5
	return min(a.Right(), b.Right())-max(a.X, b.X) > slack && min(a.Bottom(), b.Bottom())-max(a.Y, b.Y) > slack
}

// checkSlots checks that every group fits its slot, and that the slot covers no text, item or other slot.
func checkSlots(t *testing.T, name string, c *Controls, shapes []draw.Shape, w, h float64) {
	t.Helper()
	for _, g := range c.Groups {
		slot, ok := find(c.Slots, g.Slot)
		if !ok {
			continue
		}
		shown := g
		shown.Actions = slices.Clone(g.Actions)
		for i := range shown.Actions {
			shown.Actions[i].instead = false
		}
		if needW, needH := shown.room().Size(slot.W/slot.Scale + 0.01); needW*slot.Scale > slot.W+0.1 || needH*slot.Scale > slot.H+0.1 {
			t.Errorf("%s: the buttons of %s need %v×%v px, and have %+v", name, g.Slot, needW, needH, slot.Rect)
		}
		if slot.X < 0 || slot.Y < 0 || slot.Right() > w+0.5 || slot.Bottom() > h+0.5 {
			t.Errorf("%s: %s is at %+v, outside a diagram of %v×%v", name, g.Slot, slot.Rect, w, h)
		}
		for _, s := range shapes {
			isItem := s.ID != "" && !strings.HasPrefix(s.ID, "zone:") && !strings.HasPrefix(s.ID, "open:")
			isOtherSlot := strings.HasPrefix(s.ID, flow.SlotPrefix) && s.ID != flow.SlotPrefix+g.Slot
			x0, y0, x1, y1 := s.Bounds()
			if (s.Kind == draw.Words || isItem || isOtherSlot) && overlap(slot.Rect, layout.Rect{X: x0, Y: y0, W: x1 - x0, H: y1 - y0}) {
				t.Errorf("%s: %s covers %q %v", name, g.Slot, s.ID, s.Runs)
			}
		}
	}
}

func TestButtonsCoverNothingInThePipeline(t *testing.T) {
	const long = "production-eu-central/checkout-service-7d9c6b5f48-x2k9p"
	var many []string
	for i := range 30 {
		many = append(many, fmt.Sprint("create ", long, i))
	}
	for name, s := range map[string]*testStage{
		"fresh": fresh(t),
		"empty": newStage(t, settings.Settings{}),
		"busy":  fresh(t, "update web", "run until idle", "W1 Get", "Add web", "AddAfter db 5s", "W2 Get", "partition"),
		"long":  newStage(t, settings.Settings{}.Workers("4"), append(many, "run until idle", "W1 Get", "W2 Get", "W3 Get", "W3 fail")...),
	} {
		for _, s.plan = range scene.Plans {
			for _, s.lang = range []string{"en", "zh"} {
				for _, size := range [][2]float64{{1310, 480}, {958, 480}, {730, 440}} {
					s.w, s.h = size[0], size[1]
					c, shapes := s.show()
					where := fmt.Sprint(name, " ", s.plan, " ", s.lang, " ", size)
					checkSlots(t, where, c, shapes, s.w, s.h)
					mayShrink := name == "long" && s.w < 900 // four workers need a row each
					if !mayShrink && slices.ContainsFunc(c.Slots, func(s Slot) bool { return s.Scale < 1 }) {
						t.Errorf("%s: the diagram has shrunk to %.2f", where, c.Slots[0].Scale)
					}
					if hasAllParts := s.plan == pipeline.All || s.plan == pipeline.Workqueue; hasAllParts && len(c.unplaced()) > 0 {
						t.Errorf("%s: %s has no slot", where, c.unplaced()[0].Slot)
					}
				}
			}
		}
	}
}

func TestTheControlLoopOffersEverySuggestionAndCoversNothing(t *testing.T) {
	const windowH = 768
	programs := []string{loopplay.Sample}
	for _, l := range scenarios.List() {
		if l.Program() != nil {
			programs = append(programs, l.ID)
		}
	}
	for i, program := range programs {
		w, err := loopplay.Start(loopplay.Source(program), sim.Newest())
		if err != nil && program != loopplay.Sample {
			continue // the lesson is about a manager that cannot start
		} else if err != nil {
			t.Fatal(err)
		}
		w.Do(sim.Command{Verb: "run", Text: "for 1s"}) // a controller with a bug can reach a limit
		line := timeline.New(w.Recorder(), w.Recorder().Len(), nil)
		lang := []string{"en", "zh"}[i%2]
		actions := Loop{Commands: loopplay.Commands(w), TitleW: new(objectTitles).width(w.Recorder()), Say: sayIn(lang)}
		for _, width := range []float64{1310, 800} {
			v := loop.View{W: width, H: 480, Lang: lang}
			if LoopFits(w, windowH) {
				v.Controls = actions.Room()
			}
			shapes := loop.Build(line.Loop(0, 0), v).Shapes
			slots := unscaledSlots(shapes, v.W, v.H)
			c := &Controls{Groups: actions.Groups(slots), Slots: slots, Say: actions.Say}
			checkSlots(t, fmt.Sprint(program, " ", width), c, shapes, v.W, v.H)
			if program == loopplay.Sample && len(c.unplaced()) > 0 {
				t.Errorf("%s has no slot in the sample", c.unplaced()[0].Slot)
			}
			offered := reachable(c)
			for _, suggestion := range w.Loop().Suggestions() {
				if want, _ := sim.ParseCommand(suggestion); !slices.Contains(offered, want) {
					t.Errorf("%s: %s cannot be reached", program, suggestion)
				}
			}
		}
	}
}
