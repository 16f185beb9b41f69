package source

import (
	"testing"

	"github.com/informerscope/informerscope/core/trace"
)

func TestWithoutATreeThereIsNoExcerpt(t *testing.T) {
	f, frame := recording("/workspace/" + web)
	if e := (*Tree)(nil).Lookup(f)(frame); len(e.Lines) > 0 || e.Notice != "" {
		t.Errorf("got %+v", e)
	}
}

func TestACarriedExcerptWinsOverTheTree(t *testing.T) {
	f, frame := recording("/workspace/" + web)
	f.SetExcerpts([]trace.Excerpt{{Frame: frame, First: frame.Line, Lines: []string{"carried()"}}})
	if got := recorded(tree(t, started, "go.mod", goMod, web, code).Lookup(f)(frame)); got != "carried()" {
		t.Errorf("got %q", got)
	}
}

func TestOnlyARealRecordingIsLookedUp(t *testing.T) {
	for name, change := range map[string]func(*trace.File){
		"anonymised": func(f *trace.File) { f.Source.Anonymised = true },    // a pseudonym can match an unrelated file
		"simulated":  func(f *trace.File) { f.Recorder.Process.Start = "" }, // its frames are lines of a scenario
	} {
		f, frame := recording("/workspace/" + web)
		lookup := tree(t, started, "go.mod", goMod, web, code).Lookup(f)
		if got := recorded(lookup(frame)); got != want {
			t.Fatalf("got %q from the real recording", got)
		}
		change(f)
		if e := lookup(frame); len(e.Lines) > 0 || e.Notice != "" {
			t.Errorf("%s: got %+v", name, e)
		}
	}
}
