package router_test

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen/editor"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

const (
	twoDeltas = "create p1@11\nupdate p1@12\nreflector read\nreflector read\ncontroller pop\n"
	// secondPop is refused if the first pop took both deltas.
	secondPop = "controller store\ncontroller end\ncontroller pop\n"
)

func TestALinkedScenarioFallsBackAndNamesTheVersion(t *testing.T) {
	p := withLinkedFile("#iq=x", "start\nrun until idle\n"+twoDeltas+secondPop)
	if p.Head() == nil || p.Head().Engine != "atomic" {
		t.Fatalf("it does not run on atomic: %s", p.Notice())
	}
	p.Head().Seek(1)
	if got := captionOf(p); !strings.HasSuffix(got, "(client-go 0.36 and 0.37)") {
		t.Errorf("the caption is %q", got)
	}
}

func TestTheEditorFallsBack(t *testing.T) {
	p := opened("#p=edit")
	for _, c := range []struct{ end, engine, warning string }{
		{secondPop, "atomic", "engines: atomic"},
		{"", "coalesced", ""},
		{"----\nF=[p9:Added@1]\n", "coalesced", ""},
		{"----\nF=[p1:Updated@12]\n", "atomic", "engines: atomic"},
	} {
		p.Update(noon, editor.Typed{Text: "start\nrun until idle\n" + twoDeltas + c.end, Line: 1})
		p.Update(noon, effect.Rang{Name: "edit"})
		warning := ""
		for _, w := range p.Editor.Model.Warnings("en") {
			warning += w.Text
		}
		if p.Head().Engine != c.engine || !strings.HasSuffix(warning, c.warning) || c.warning == "" && warning != "" {
			t.Errorf("%q runs on %s with the warning %q", c.end, p.Head().Engine, warning)
		}
	}
}

func TestAPlaygroundLinkFallsBack(t *testing.T) {
	for _, c := range []struct{ asked, end, engine, notice string }{
		{"", "", "coalesced", ""},
		{"", secondPop, "atomic", "client-go 0.36 and 0.37"},
		{"", secondPop + "W9 Get\n", "coalesced", "controller pop"},
		{"coalesced", secondPop, "coalesced", "controller pop"},
		{"atomic", secondPop, "atomic", ""},
	} {
		commands := strings.ReplaceAll(strings.TrimSpace(twoDeltas+c.end), "\n", "; ")
		p := opened(route.Hash{Page: "play", Engine: c.asked, Inline: commands, Step: route.Newest}.String())
		if p.Head().Engine != c.engine || !strings.Contains(p.Notice(), c.notice) || c.notice == "" && p.Notice() != "" {
			t.Errorf("%q with engine=%s runs on %s: %q", c.end, c.asked, p.Head().Engine, p.Notice())
		}
	}
}

func TestLinksToTheAtomicEngineKeepWorking(t *testing.T) {
	for _, id := range []string{"two-fifos", "control-loop", "indexer", "list-watch"} {
		p := opened("#p=lesson&s=" + id + "&engine=atomic&step=2")
		if p.Notice() != "" || p.Head().Step != 2 || p.Head().Lesson.FellBack() {
			t.Errorf("%s: step %d, %q", id, p.Head().Step, p.Notice())
		}
		if p.Head().Lesson.Structure() == "" && p.Head().Engine != "atomic" {
			t.Errorf("%s runs on %s", id, p.Head().Engine)
		}
	}
}

func TestComparingAllEnginesShowsAtomicOnlyWhereItDiffers(t *testing.T) {
	for link, want := range map[string]string{
		"s=two-fifos&compare=all":                  "classic ordered atomic coalesced",
		"s=half-replaced&compare=classic,atomic":   "classic atomic",
		"s=half-replaced&compare=atomic,coalesced": "atomic coalesced",
	} {
		if got := strings.Join(opened("#"+link).Comparison.Names(), " "); got != want {
			t.Errorf("%s compares %s, want %s", link, got, want)
		}
	}
	if got := opened("#s=half-replaced&compare=all&predict=0&zone=fifo%7Catomic").Hash.Zone; got != "fifo|coalesced" {
		t.Errorf("a link to the FIFO of atomic opens the zone %q", got)
	}
}
