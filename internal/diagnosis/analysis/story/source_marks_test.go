package story

import (
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/codepath"
)

func TestMarkErrorText(t *testing.T) {
	source := []string{
		`err = fmt.Errorf("cannot adopt pod %q: no \"%s\" label", name, label)`,
		`err = fmt.Errorf("cannot adopt service %q", name)`,
		`err = fmt.Errorf("%s: %w", name, err)`,
		`log.Info("cannot adopt pod")`,
		`err = errors.New("cannot adopt pod") // did not run`,
	}
	ran := codepath.Block{Func: codepath.Func{First: 1, End: 5}, Block: trace.Block{First: 1, Last: 4}}
	l := &Lines{Path: codepath.Path{Blocks: []codepath.Block{ran}}, failure: `cannot adopt pod "web": no "pool" label`}
	for range 2 {
		l = New(nil, "en").WithSourceMarks(l, func(trace.Frame) trace.Excerpt { return trace.Excerpt{First: 1, Lines: source} })
	}
	if len(l.Marks) != 1 || l.Marks[0].Line != 1 {
		t.Errorf("got %v", l.Marks)
	}
}

const leaving = `func sync(ctx Context) error {
	if missing {
		return errors.New("the pod is missing")
	}
	return r.Delete(ctx, website) // no
}`

func TestAQuotedErrorExplainsTheMissingWrites(t *testing.T) {
	for message, want := range map[string]string{"got: the pod is missing": "return", "it still exists": "skip"} {
		ran, lookup := written(leaving, 0)
		l := New(nil, "en").WithSourceMarks(&Lines{Path: ran.Path, failure: message, lacksWrite: true}, lookup)
		if len(l.Marks) != 1 || l.Marks[0].Kind != want {
			t.Errorf("%s: got %v, want one %s", message, l.Marks, want)
		}
	}
}

func TestAForkThatSkippedAWriteComesFirst(t *testing.T) {
	ran, lookup := written(leaving, 0)
	skipping, other := ran.write.Func, codepath.Func{Name: "other", First: 20, End: 30}
	ran.Path.Blocks = append(ran.Path.Blocks, codepath.Block{Func: other})
	l := &Lines{Path: ran.Path, lacksWrite: true, Marks: []Mark{{Kind: "fork", Func: other, Line: 21}, {Kind: "fork", Func: skipping, Line: 2}}}
	if got := New(nil, "en").WithSourceMarks(l, lookup).Marked(); len(got) != 2 || got[0] != skipping {
		t.Errorf("got %v", got)
	}
}
