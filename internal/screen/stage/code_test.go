package stage_test

import (
	"go/parser"
	"go/token"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/scenarios"
)

func TestAPipelineLessonShowsItsBugAndThenItsFix(t *testing.T) {
	laptop := router.Resized{W: 1366, H: 650, BoxW: 806, BoxH: 330}
	for _, c := range []struct {
		lesson string
		step   int
		faulty string // "" after the fix, or without a bug
		diff   bool
	}{
		{"panic-ends-it", 1, "pod := obj.(*v1.Pod)", false},
		{"panic-ends-it", 6, "", true},
		{"worker-panics", 5, "c.queue.Done(key)", false},
		{"never-forgotten", 7, "", true},
		{"lost-lease", 3, "for c.next(ctx) {", false},
		{"drain-leaves-work", 3, "", false},
	} {
		p := opened("#s="+c.lesson+"&step="+strconv.Itoa(c.step), laptop)
		code, faulty := p.Code.Listing(), ""
		if code.Bug >= 0 {
			faulty = strings.TrimSpace(code.Lines[code.Bug].Text)
		}
		if faulty != c.faulty || code.Diff != c.diff || !p.Code.AboutBug() || !p.Code.CodeOpen() || p.Code.Columns() < 60 {
			t.Errorf("%s, step %d: faulty line %q, diff %v, in view %v, open %v, %d columns", c.lesson, c.step, faulty, code.Diff, p.Code.AboutBug(), p.Code.CodeOpen(), p.Code.Columns())
		}
		if p.Update(noon, screen.Fold{What: string(loopplay.ToggleDiff)}); code.HasDiff && p.Code.Listing().Diff == c.diff {
			t.Errorf("%s, step %d: the diff does not toggle", c.lesson, c.step)
		}
	}
}

func TestUnfoldedCodeIsGoWithWholeIdentifiers(t *testing.T) {
	identifier := regexp.MustCompile(`\w+`)
	for _, l := range scenarios.List() {
		if l.Program() == nil {
			continue
		}
		for step, it := range l.Items {
			if !slices.ContainsFunc(it.Calls, func(c scenarios.Call) bool { return c.Command.Verb == "start" || c.Command.Verb == "deploy" }) {
				continue
			}
			p := opened("#s="+l.ID+"&step="+strconv.Itoa(step), laptop, stage.LoopAction{Action: loopplay.ToggleFold})
			if p.Loop.Panel().Code.Diff {
				p.Update(noon, stage.LoopAction{Action: loopplay.ToggleDiff})
			}
			c, source, shown := p.Loop.Panel().Code, "", ""
			for _, line := range c.Lines {
				source += line.Text + "\n"
			}
			for _, row := range c.Rows {
				for _, span := range row.Spans {
					shown += span.Text
				}
				shown += "\n"
			}
			if _, err := parser.ParseFile(token.NewFileSet(), c.File, "package p\n"+source, 0); err != nil || source == "" {
				t.Errorf("%s, step %d: %v in\n%s", l.ID, step, err, source)
			}
			if !slices.Equal(identifier.FindAllString(source, -1), identifier.FindAllString(shown, -1)) {
				t.Errorf("%s, step %d: a row breaks an identifier:\n%s", l.ID, step, shown)
			}
			if columns := p.Loop.Columns(); columns < 60 {
				t.Fatalf("the pane has %d columns on a laptop", columns)
			}
		}
	}
}

// The way to the source ends at a function that the page has.
func TestZonesLeadToAFunctionOfTheMachines(t *testing.T) {
	head, err := stage.NewLesson(scenarios.Find("first-light"), "classic", 1)
	if err != nil {
		t.Fatal(err)
	}
	p := opened("#s=first-light")
	p.SetHead(head)
	p.Code.Function()
	for _, zone := range scene.Zones {
		for _, kind := range []string{"classic", "atomic"} {
			head.Now.FIFO.Kind = kind
			name := zone.Code(head.Now)
			p.Code.PinAt(name, 1)
			if !p.Code.IsPinned() {
				t.Errorf("%s: there is no function %q with an anchor", zone.Name, name)
			}
			p.Code.PinAt(name, 0)
			if p.Code.IsPinned() {
				t.Errorf("%s: the function asked for at one step is still shown at the next", zone.Name)
			}
		}
	}
}
