package router_test

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/diagram/sequence"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/playground"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/share"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/ui/domtest"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/scenarios/viewname"
)

const twoKeys = "id: mine\n\nAdd invoice\n\nW1 Get\n\nAdd refund\n\nW2 Get\n\nW1 Done invoice\n"

// rowSteps returns the steps that have rows on the stage. It is nil for a graph.
func rowSteps(p *router.Router) (steps []int) {
	pic, _ := p.Canvas.Picture()
	for _, s := range pic.Shapes {
		if number, isRow := strings.CutPrefix(s.ID, sequence.StepPrefix); isRow {
			steps = append(steps, must(strconv.Atoi(number)))
		}
	}
	return slices.Compact(steps)
}

// isGraph reports whether a picture has the titles of zones, which a sequence lacks.
func isGraph(pic stage.Picture) bool { return len(scene.Titles(pic.Shapes)) > 0 }

func pictureWords(pic stage.Picture) (all string) {
	for _, s := range pic.Shapes {
		for _, run := range s.Runs {
			all += run.Text
		}
		all += "\n"
	}
	return all
}

// seenAndHeard returns the words of the picture, and those of its text alternative.
func seenAndHeard(p *router.Router) string {
	pic, _ := p.Canvas.Picture()
	return pictureWords(pic) + pic.Title + domtest.Text(p.Canvas.TextAlternative())
}

// withScenario opens a link that carries a scenario.
func withScenario(t *testing.T, scenario, options string) *router.Router {
	t.Helper()
	return openWithFile(t, opened("#p=course"), "#iq="+route.Pack(scenario)+options, scenario)
}

func TestTheSwitchKeepsTheStepAndTheGraphsView(t *testing.T) {
	for _, link := range []string{
		"#s=dirty-and-processing&step=4",
		"#s=backoff-ladder&step=3&view=tree",
		"#s=read-own-writes&step=3",
		"#s=owns&step=3&view=fifo&informer=Pod",
		"#p=play&step=2&view=workqueue&z=Add+a%3B+W1+Get%3B+Add+b",
		"#p=play&s=dirty-and-processing&step=5&if=4%3AAdd+z",
	} {
		p := opened(link)
		graphLink, step, graph := p.CurrentLink(), p.Head().Step, seenAndHeard(p)
		effects := p.Update(noon, screen.Key{Name: "g"})
		sequenceLink := p.CurrentLink()
		if rowSteps(p) == nil || p.Head().Step != step || !strings.Contains(sequenceLink, "view=sequence") || p.Notice() != "" {
			t.Fatalf("%s: the switch leads to %s, with rows of the steps %v and the notice %q", link, sequenceLink, rowSteps(p), p.Notice())
		}
		if !slices.Contains(effects, effect.Shell(effect.Visit{Hash: sequenceLink})) || slices.Contains(effects, effect.Shell(effect.Save{Hash: sequenceLink})) {
			t.Errorf("%s: the switch must add to the history, but does %v", link, effects)
		}
		if got, want := seenAndHeard(opened(sequenceLink)), seenAndHeard(p); got != want {
			t.Errorf("%s opens as\n%s\nwant\n%s", sequenceLink, got, want)
		}
		if p.Update(noon, screen.Key{Name: "g"}); p.CurrentLink() != graphLink || seenAndHeard(p) != graph {
			t.Errorf("%s: switching back leads to %s", link, p.CurrentLink())
		}
		p.Update(noon, screen.Key{Name: "g"})
		if p.Update(noon, screen.Opened{Hash: graphLink}); seenAndHeard(p) != graph {
			t.Errorf("%s: the browser's Back leads to %s", link, p.CurrentLink())
		}
	}
}

func TestATraceSwitchesToItsSequence(t *testing.T) {
	for _, lesson := range []string{"dirty-and-processing", "owns"} {
		p := opened("#p=course")
		read(t, p, "run.jsonl", taken(t, opened("#s="+lesson), "trace"))
		p.Update(noon, stage.Seek{N: 3})
		if p.Update(noon, stage.ToggleSequence{}); p.Hash.Page != "trace" || p.Head().Step != 3 || rowSteps(p) == nil {
			t.Errorf("the trace of %s is at %s, with rows of the steps %v", lesson, p.CurrentLink(), rowSteps(p))
		}
	}
}

func TestAnIframeIsAsHighAsItsRowsAtEveryStep(t *testing.T) {
	for _, width := range []float64{stage.PhoneColumn + 12, stage.LaptopColumn} {
		p := withScenario(t, twoKeys, "&embed&view=sequence")
		height := p.Figure.HeightAt(width)
		p.Update(noon, router.Resized{W: width, H: float64(height), BoxW: width, BoxH: float64(height) - p.Figure.Around(width)})
		for step := range 6 {
			p.Update(noon, stage.Seek{N: step})
			if got := p.Figure.HeightAt(width); got != height || !slices.Equal(rowSteps(p), []int{1, 2, 3, 4, 5}) {
				t.Errorf("%.0f px wide, step %d: %d px high instead of %d, with rows of the steps %v", width, step, got, height, rowSteps(p))
			}
		}
	}
}

func TestTheSwitchOfAnIframeOrTheEditorLeavesTheHistoryAlone(t *testing.T) {
	for _, page := range []string{"embed", "p=edit"} {
		p := opened("#" + page + "&s=dirty-and-processing&step=4")
		effects := p.Update(noon, stage.ToggleSequence{})
		isVisit := func(e effect.Shell) bool { _, is := e.(effect.Visit); return is }
		if slices.ContainsFunc(effects, isVisit) || !slices.Contains(effects, effect.Shell(effect.Save{Hash: p.CurrentLink()})) || rowSteps(p) == nil {
			t.Errorf("with %s, the switch does %v", page, effects)
		}
	}
}

func TestAScenarioThatAsksForTheSequenceCanShowItsGraph(t *testing.T) {
	for _, source := range []string{twoKeys, must(scenarios.Files("read-own-writes.iq")), "id: mine\nstructure: DeltaFIFO\n\nAdd default/pod-b\n\nPop\n"} {
		source = strings.Replace(source, "view: all\n", "", 1)
		plain := withScenario(t, source, "&step=2")
		source = "view: sequence\n" + source
		p := withScenario(t, source, "&step=2")
		if rowSteps(p) == nil || p.Notice() != "" {
			t.Fatalf("%.40q opens without rows, and with the notice %q", source, p.Notice())
		}
		p.Update(noon, stage.ToggleSequence{})
		if p.Hash.View != viewname.Graph || seenAndHeard(p) != seenAndHeard(plain) {
			t.Errorf("%.40q with view=%s shows\n%s\nwant\n%s", source, p.Hash.View, seenAndHeard(p), seenAndHeard(plain))
		}
		if block := p.Share.CodeBlock(); block == "" || strings.Contains(block, "view: sequence") {
			t.Errorf("the graph is shared as\n%s", block)
		}
		files := sharedFiles(t, p)
		for name, want := range sharedFiles(t, plain) {
			if files[name] != want {
				t.Errorf("%.40q: the shared %s has %d bytes, and that of the graph %d", source, name, len(files[name]), len(want))
			}
		}
	}
}

func TestAStepCanHaveItsOwnSequence(t *testing.T) {
	source := twoKeys + "@@view sequence\n"
	for link, want := range map[string]bool{"&step=4": false, "&step=5": true, "&step=5&view=graph": false, "&step=4&view=sequence": true} {
		p := withScenario(t, source, link)
		if got := rowSteps(p) != nil; got != want || !strings.Contains(seenAndHeard(p), "refund") {
			t.Errorf("%s shows the sequence: %v\n%s", link, got, seenAndHeard(p))
		}
	}
}

func TestSelectingARowGoesToItsStep(t *testing.T) {
	p := withScenario(t, twoKeys, "&view=sequence&step=1&key=invoice")
	for _, step := range []int{5, 2} {
		if !slices.Contains(rowSteps(p), step) {
			t.Fatalf("step %d is not among the rows %v", step, rowSteps(p))
		}
		if p.Update(noon, stage.Click{Hit: sequence.StepPrefix + strconv.Itoa(step)}); p.Head().Step != step {
			t.Errorf("the row of step %d leads to step %d", step, p.Head().Step)
		}
	}
	if p.Update(noon, stage.Click{}); p.Head().Step != 2 || p.Hash.Token != "invoice" {
		t.Errorf("a click beside the rows leads to %s", p.CurrentLink())
	}
}

func TestSelectingACountShowsItsRowsUntilTheNextStep(t *testing.T) {
	p := opened("#s=backoff-ladder&view=sequence&step=4")
	p.Update(noon, router.Resized{W: 1366, H: 768, BoxW: 900, BoxH: 300})
	before := rowSteps(p)
	for range 3 {
		p.Update(noon, stage.Click{Hit: sequence.UpID})
	}
	if got := rowSteps(p); got[0] >= before[0] || p.Head().Step != 4 {
		t.Errorf("at step %d, the rows are of the steps %v, and were of %v", p.Head().Step, got, before)
	}
	p.Update(noon, stage.Seek{N: 3})
	if p.Update(noon, stage.Seek{N: 4}); !slices.Equal(rowSteps(p), before) {
		t.Errorf("back at the step, the rows are of the steps %v, want %v", rowSteps(p), before)
	}
}

func TestEscapeShowsAllRowsExceptInAFigure(t *testing.T) {
	for options, want := range map[string]string{"": "", "&embed": "invoice"} {
		p := withScenario(t, twoKeys, "&view=sequence&key=invoice"+options)
		if p.Update(noon, router.Escape{}); p.Hash.Token != want {
			t.Errorf("with %q, Escape leads to %s", options, p.CurrentLink())
		}
	}
}

func TestALinkChoosesTheRowsAndTheLanes(t *testing.T) {
	for _, c := range []struct {
		options     string
		steps       []int
		omits, says string
	}{
		{options: "&step=5", steps: []int{1, 2, 3, 4, 5}},
		{options: "&step=5&key=invoice", steps: []int{1, 2, 5}, omits: "refund"},
		{options: "&step=5&lanes=queue,W1", omits: "W2"},
		{options: "&from=2&to=4", omits: "Add invoice"},
		{options: "&from=2&to=4", omits: "Done"},
		{options: "&to=3&step=5", steps: []int{1, 2, 3, 4, 5}},
		{options: "&step=5&key=nobody", steps: []int{1, 2, 3, 4, 5}, says: "invoice"},
		{options: "&step=5&lanes=W9", steps: []int{1, 2, 3, 4, 5}, says: "lanes="},
	} {
		p := withScenario(t, twoKeys, "&view=sequence"+c.options)
		if c.steps != nil && !slices.Equal(rowSteps(p), c.steps) {
			t.Errorf("%s has rows of the steps %v, want %v", c.options, rowSteps(p), c.steps)
		}
		if pic, _ := p.Canvas.Picture(); c.omits != "" && strings.Contains(pictureWords(pic), c.omits) {
			t.Errorf("%s shows %s", c.options, c.omits)
		}
		if notice := p.Notice(); !strings.Contains(notice, c.says) || c.says == "" && notice != "" {
			t.Errorf("%s has the notice %q, want one with %q", c.options, notice, c.says)
		}
	}
}

func TestTheSequenceOffersNothingThatNeedsTheGraph(t *testing.T) {
	p := opened("#s=backoff-ladder&step=4&part=1&view=tree&predict=0", stage.ToggleSequence{})
	before := p.CurrentLink()
	for _, key := range []screen.Key{{Name: "h"}, {Name: "w"}, {Name: "1"}, {Name: "ArrowRight", Alt: true}} {
		if p.Update(noon, key); p.CurrentLink() != before || p.Head().Part != 0 {
			t.Errorf("the key %s leads from %s to %s", key.Name, before, p.CurrentLink())
		}
	}
	for _, link := range []string{"#s=half-replaced&compare=all", "#p=play&compare=all", "#p=live"} {
		p, graph := opened(link+"&view=sequence"), opened(link)
		if p.OffersSequence() || p.Took(screen.Key{Name: "g"}) || seenAndHeard(p) != seenAndHeard(graph) {
			t.Errorf("%s has a sequence", link)
		}
	}
}

func TestThePlaygroundTakesCallsInTheSequence(t *testing.T) {
	for _, link := range []string{route.PlaygroundHash().String(), "#p=play&program=sample", "#ex=owed-while-held"} {
		p := opened(link, stage.ToggleSequence{})
		controls := p.Playground.Buttons.Controls()
		list, was := controls.List(), len(rowSteps(p))
		for _, g := range controls.Groups {
			for _, a := range g.Actions {
				if !a.Rare && domtest.Find("data-act", a.ID, list) == nil {
					t.Errorf("%s: %s is not below the sequence", link, a.ID)
				}
			}
		}
		p.Update(noon, playground.Do{Command: controls.Groups[0].Actions[0].Command})
		if steps := rowSteps(p); len(steps) <= was || steps[len(steps)-1] != p.Head().Step {
			t.Errorf("%s: after a call, step %d has the rows %v", link, p.Head().Step, steps)
		}
	}
}

func TestTheSequenceFillsItsStageWithLegibleText(t *testing.T) {
	for _, c := range []struct {
		options string
		size    router.Resized
		least   float64
	}{
		{"", router.Resized{W: 1366, H: 768, BoxW: 900, BoxH: 400}, 13},
		{"", router.Resized{W: 640, H: 360, BoxW: 620, BoxH: 200}, 13},
		{"", router.Resized{W: 320, H: 640, BoxW: 320, BoxH: 384}, 13},
		{"&embed", router.Resized{W: 640, H: 360, BoxW: 640, BoxH: 250}, 13},
		{"&present=1", router.Resized{W: 1024, H: 768, BoxW: 1000, BoxH: 500}, 18},
	} {
		for _, lesson := range []string{"dirty-and-processing", "read-own-writes"} {
			pic, _ := opened("#view=sequence&step=6&s="+lesson+c.options, c.size).Canvas.Picture()
			w, h := pic.W+2*scene.Margin, pic.H+2*scene.Margin
			scale := min(c.size.BoxW/w, c.size.BoxH/h)
			if c.size.BoxW-w*scale > 8 || c.size.BoxH-h*scale > 8 {
				t.Errorf("%s%s: the picture has %.0f×%.0f px of the stage %v", lesson, c.options, w*scale, h*scale, c.size)
			}
			for _, s := range pic.Shapes {
				if len(s.Runs) > 0 && s.Size*scale < c.least-0.01 {
					t.Fatalf("%s%s at %v: %q has %.1f px", lesson, c.options, c.size, s.Runs[0].Text, s.Size*scale)
				}
			}
		}
	}
}

func TestShareKeepsTheSequenceWithItsKeyAndLanes(t *testing.T) {
	p := withScenario(t, twoKeys, "&view=sequence&step=2&key=invoice&lanes=queue,W1")
	block, link := p.Share.CodeBlock(), SharedLink(p)
	for name, value := range map[string]string{"view": "sequence", "key": "invoice", "lanes": "queue,W1"} {
		if !strings.Contains(block, name+": "+value+"\n") || !slices.Contains(p.Share.Excerpt().Parameters, [2]string{name, value}) {
			t.Errorf("%s is missing from the link %s, or from the block\n%s", name, link, block)
		}
	}
	// The still has the whole story, also below the stage's last row.
	p.Update(noon, router.Resized{W: 1400, H: 900, BoxW: 1000, BoxH: 150})
	for name, file := range sharedFiles(t, p) {
		hasRows := strings.Contains(file, "Get → ") && strings.Contains(file, "Done")
		if !hasRows || strings.Contains(file, ">W2<") || strings.Contains(file, "\nW2\n") {
			t.Errorf("the %s is not the sequence of one key and two lanes:\n%.2000s", name, file)
		}
	}
}

func TestEveryLessonStepsThroughItsSequence(t *testing.T) {
	for i, l := range scenarios.InOrder() {
		if testing.Short() && i%6 != 0 {
			continue
		}
		p := opened("#view=sequence&predict=0&s="+l.ID, router.Started{})
		for step := 1; step <= p.Head().Line.Last(); step++ {
			where := fmt.Sprintf("%s, step %d", l.ID, step)
			for _, e := range p.Update(noon, stage.Next{}) {
				if move, moves := e.(effect.Move); moves && len(move.Frame(move.Ms/2)) == 0 {
					t.Errorf("%s: the motion has an empty frame", where)
				}
			}
			p.Update(noon, stage.Arrived{})
			for _, later := range rowSteps(p) {
				isQuestion := func(s scenarios.Step) bool { return s.Gate != nil }
				if later > step && slices.ContainsFunc(p.Head().Run.Steps[step+1:later+1], isQuestion) {
					t.Fatalf("%s: the row of step %d follows a question", where, later)
				}
			}
		}
	}
}

// sharedFiles returns the still image, the animation and the pictures of the HTML file that Share saves.
func sharedFiles(t *testing.T, p *router.Router) map[string]string {
	t.Helper()
	p.Update(noon, screen.OpenShare{})
	files := map[string]string{"still": taken(t, p, "svg")}
	for _, e := range p.Update(noon, share.MakeFilm{Kind: "svg"}) {
		if d, isFile := e.(effect.Download); isFile {
			files["animation"] = d.Text
		}
	}
	for _, step := range p.Share.Recorder.Record(1, p.Head().Line.Last(), "", nil, true).Steps {
		files["HTML"] += pictureWords(stage.Picture{Shapes: slices.Concat(step.Wide.Shapes, step.Narrow.Shapes)})
	}
	if len(files) != 3 {
		t.Fatalf("Share says %q", p.Tell(p.Share.State.Said))
	}
	return files
}
