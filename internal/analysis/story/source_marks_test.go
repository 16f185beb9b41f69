package story

import (
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis/codepath"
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
