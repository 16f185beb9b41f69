package tell

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/testing/golden"
	"github.com/informerscope/informerscope/internal/testing/goldentext"
	"github.com/informerscope/informerscope/scenarios"
)

// testdata/lessons has a file for each lesson. Each step has its generated caption in both languages, what
// it changed, and those descriptions of the state and the keys that differ from the step before.
func TestLessonsAreToldAsWritten(t *testing.T) {
	texts := map[string]string{}
	for _, l := range scenarios.List() {
		var steps goldentext.Steps
		for _, engine := range l.Engines {
			run, line := lesson(t, l, engine)
			var before goldentext.Facts
			for n := line.First(); n <= line.Last(); n++ {
				m := at(line, n)
				m.Run = run
				facts := descriptions(m)
				steps.Add(engine, n, line.Step(n).Label, append(captions(m), facts.Since(before)...)...)
				before = facts
			}
		}
		texts[l.ID] = steps.String()
	}
	goldentext.Dir(t, "testdata/lessons", texts)
}

// captions returns the captions of a step, and the changes that it lists.
func captions(m Moment) []string {
	if m.Step == m.Line.First() {
		return nil
	}
	lines := []string{"en: " + to("en").Caption(m), "zh: " + to("zh").Caption(m)}
	for _, c := range to("en").Changes(m.Line.At(m.Step-1), m.State) {
		lines = append(lines, "changed "+c.Aspect+": "+c.Was+" → "+c.Is)
	}
	return lines
}

// The margin of the code says whose calls ended at its lines.
func TestTheMarginNamesCalls(t *testing.T) {
	source := core.Read()
	var b strings.Builder
	for _, id := range []string{"dirty-and-processing", "too-early", "half-replaced", "pipeline-under-load"} {
		l := scenarios.Find(id)
		_, line := lesson(t, l, "")
		for n := line.First() + 1; n <= line.Last(); n++ {
			c := line.CodePart(n, 0, timeline.Asked{Source: source, View: l.View})
			if c.Func == nil {
				continue
			}
			var said []string
			for i, mark := range c.Marks {
				if i == 0 || c.Marks[i-1].Line != mark.Line {
					said = append(said, to("en").Margin(at(line, n), c, mark.Line), to("zh").Margin(at(line, n), c, mark.Line))
				}
			}
			fmt.Fprintf(&b, "%s %d %s %s: %s\n", id, n, c.Func.Name, Role(c.Event), strings.Join(said, " | "))
		}
	}
	golden.Holds(t, "testdata/margin.txt", b.String())
}

// The tab of the reader's controller says who runs which line, or where else the step is at work.
func TestTheTabOfTheControllerNamesWhoRunsWhat(t *testing.T) {
	var b strings.Builder
	for _, id := range []string{"dirty-and-processing", "forgotten-done", "drain-leaves-work", "handler-leaves", "late-index", "slow-handler", "own-write"} {
		l := scenarios.Find(id)
		_, line := lesson(t, l, "")
		for n := line.First() + 1; n <= line.Last(); n++ {
			o := line.OwnPart(n, 0, timeline.Asked{Source: core.Own(line.Slips(n, l.Config(l.Engines[0]).Handlers)...), View: l.View})
			fmt.Fprintf(&b, "%s %d %s\n", id, n, line.Step(n).Label)
			if said := to("en").OwnSays(o); said != "" {
				fmt.Fprintf(&b, "  %s | %s %s\n", said, to("zh").OwnSays(o), strings.TrimPrefix(OriginURL(o.Origin), "https://github.com/kubernetes/client-go/blob/"))
			}
			for i, code := range o.Func.Lines {
				if en := to("en").OwnMargin(at(line, n), o, i); en != "" {
					fmt.Fprintf(&b, "  %s  < %s | %s\n", strings.TrimSpace(code), en, to("zh").OwnMargin(at(line, n), o, i))
				}
			}
		}
	}
	golden.Holds(t, "testdata/own.txt", b.String())
}

// describedKeys is how many of a step's keys are described, besides the last one.
const describedKeys = 12

// descriptions returns the texts about the state, the invariants and the keys.
func descriptions(m Moment) goldentext.Facts {
	en, zh, clock := to("en"), to("zh"), m.Line.Step(m.Step).At
	both := func(texts ...string) string { return strings.Join(slices.Compact(texts), " | ") }
	facts := goldentext.Facts{"status": both(en.Standing(m.State, clock), zh.Standing(m.State, clock))}
	all, count := en.Promises(m)
	other, countZh := zh.Promises(m)
	if len(all) > 0 {
		facts["invariants"] = both(count, countZh)
	}
	for i, p := range all {
		facts["invariant "+both(p.Sentence, other[i].Sentence)] = strings.TrimSpace(p.Stands + ", " + p.Label + " " + both(p.So, other[i].So))
		facts["invariants"] += ", " + p.Stands
	}
	var l Listing
	ids := l.List(m.State)
	tokens := make([]string, len(ids))
	for i, id := range ids {
		tokens[i] = "key:" + m.State.Text(id)
	}
	cards, cardsZh := en.Cards(&l, m.State, clock, tokens), zh.Cards(&l, m.State, clock, tokens)
	for i, r := range l.Rows(ids) {
		if i >= describedKeys && i < len(ids)-1 {
			continue
		}
		var cells []string
		for _, c := range []string{"queue", "dirty", "processing", "sets", "heap", "array", "failures", "fifo", "store", "server", "index", "pending"} {
			if says := cellText(en.Cell(r, c, false)); says != "no" && says != "0" {
				cells = append(cells, c+" "+says)
			}
		}
		var known []string
		for _, e := range en.Inspect(m.State, r, clock) {
			known = append(known, e.Label+" "+e.Text+cellText(e.Cell))
		}
		key := "key " + r.Name
		facts[key+" card"] = both(cards[i], cardsZh[i])
		facts[key+" row"] = strings.Join(cells, ", ")
		facts[key+" details"] = strings.Join(known, ", ")
		facts[key+" life"] = en.LifeLabel(m, en.Life(m, r.ID))
		if p := en.Story(m, r.ID); len(p) > 0 {
			facts[key+" history"] = "entry " + strconv.Itoa(len(p)) + ", " + p[len(p)-1].When + " " + p[len(p)-1].What
		}
	}
	return facts
}

func cellText(says []Piece) string {
	var out []string
	for _, s := range says {
		out = append(out, strings.TrimSpace(s.Pip+" "+s.Text))
	}
	return strings.Join(out, " ")
}
