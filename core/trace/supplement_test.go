package trace_test

import (
	"testing"

	"github.com/informerscope/informerscope/core/trace"
)

func TestSavedSupplementaryOps(t *testing.T) {
	saved := mustRead(t, fileText(t, "testdata/supplement.jsonl")).Recorder
	want := fileText(t, "testdata/supplement.txt")
	unchanged := func(_, text string) string { return text }
	for name, r := range map[string]*trace.Recorder{"saved": saved, "written": mustRead(t, written(t, saved)).Recorder, "rewritten": saved.Rewrite(unchanged)} {
		finalizers := r.Text(r.Meta(r.Event(9).Val).Finalizers)
		if got := r.WriteText(); got != want || finalizers != "a.io/b,c" || r.Process.Module != "example.com/shop" {
			t.Errorf("%s: %+v, finalizers %q\n%s", name, r.Process, finalizers, got)
		}
	}
}
