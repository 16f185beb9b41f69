package trace_test

import (
	"strings"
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

func TestSavedDirectCall(t *testing.T) {
	saved := mustRead(t, fileText(t, "testdata/direct.jsonl")).Recorder
	for _, r := range []*trace.Recorder{saved, mustRead(t, written(t, saved)).Recorder, saved.Select(saved.Range(1, saved.Len()))} {
		seen := r.Event(3)
		if r.Object(seen.Val).RV != "2" || len(r.Diff(seen.A).Changes) != 1 || r.CauseOf(5) != 1 || r.Text(r.Event(6).Val) != "wrong node" {
			t.Errorf("got\n%s", r.WriteText())
		}
	}
}

func TestValuesThatAnOlderHeaderOmits(t *testing.T) {
	older := strings.Replace(fileText(t, "testdata/direct.jsonl"), `"hooks":4`, `"hooks":3`, 1)
	for change, want := range map[string]bool{`"newHash":"x"`: false, `"new":"a","newHash":"x"`: true} {
		if got := mustRead(t, strings.Replace(older, `"nodeName"]`, `"nodeName"],`+change, 1)).Recorder.Process.Values; got != want {
			t.Errorf("%s: Values is %t", change, got)
		}
	}
}

func TestPausesThatAnOlderRecorderWroteAsAnnotations(t *testing.T) {
	var got []string
	r := mustRead(t, fileText(t, "testdata/pause.jsonl")).Recorder
	for e := range r.Range(1, r.Len()) {
		got = append(got, strings.TrimSpace(e.Op.String()+" "+r.Text(e.Val)))
	}
	if want := "queue.pause, annotation AwaitWrite, queue.resume, annotation Pause"; strings.Join(got, ", ") != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
