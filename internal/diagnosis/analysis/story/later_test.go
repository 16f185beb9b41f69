package story

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/codepath"
	"github.com/informerscope/informerscope/internal/diagnosis/input/excerpt"
)

// written returns the lines of one function with a write. Every line ran unless it ends with "// no".
func written(code string, write int) (*Lines, excerpt.Lookup) {
	source := strings.Split(code, "\n")
	f := codepath.Func{File: "/src/web.go", First: 1, End: len(source)}
	l := &Lines{kind: "Website", write: Mark{Kind: "write", Func: f, Line: write}}
	l.Marks = []Mark{l.write}
	for i, line := range source {
		if !strings.HasSuffix(line, "// no") {
			l.Path.Blocks = append(l.Path.Blocks, codepath.Block{Func: f, Index: i, Block: trace.Block{First: i + 1, Last: i + 1}})
		}
	}
	return l, func(frame trace.Frame) trace.Excerpt { return trace.Excerpt{Frame: frame, First: 1, Lines: source} }
}

func TestOnlyLaterWritesOfTheObjectAreNamed(t *testing.T) {
	l, lookup := written(`func sync(ctx Context, instance *Website) error {
	if instance.IsNew {
		r.Update(ctx, instance) // no
	}
	r.Status().Update(ctx, instance)
	if resize {
		if err := r.Update(ctx, child); err != nil { // no
			r.Status().Update(ctx, instance) // no
		} // no
	}
	if instance.Paused {
		return nil
	}
	if err := r.Patch(ctx, instance, patch); err != nil { // no
		return err // no
	} // no
	return r.updateWebsite(ctx) // no
}`, 5)
	want := []string{"After the write, Patch at web.go:14 was skipped by line 11: if instance.Paused {"}
	if got := New(nil, "en").WithSourceMarks(l, lookup).Later; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	if got := New(nil, "en").WithSourceMarks(l, nil).Later; len(got) > 0 {
		t.Errorf("without the source, got %q", got)
	}
}

func TestAWriteIsShownWithItsArguments(t *testing.T) {
	const code = `func sync(ctx Context) {
	_, err := CreateOrUpdate(ctx, c, child, func() error {
		child.Size = 3
		return nil
	})
	if err := r.Update(ctx, web); err != nil {
		log(err)
	}
}`
	for write, want := range map[int]string{2: "[2 3 4]", 6: "[2 3 4 6]"} {
		l, lookup := written(code, write)
		source, _ := New(nil, "en").Source(l, l.write.Func, lookup)
		statements := Statements(source, false)
		var shown []int
		for i, line := range statements {
			if IsNearMark(statements, i, StatementsBeforeFailure) {
				shown = append(shown, line.Number)
			}
		}
		if fmt.Sprint(shown) != want {
			t.Errorf("the write at line %d shows %v, want %s", write, shown, want)
		}
	}
}
