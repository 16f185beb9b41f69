package codepath_test

import (
	"bytes"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/anonymise"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/codepath"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/cut"
	"github.com/informerscope/informerscope/internal/diagnosis/input/source"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func fixture() *trace.File {
	return must(trace.ReadFile(bytes.NewReader(must(os.ReadFile("testdata/widget.jsonl")))))
}

// saved returns a recording as it is after writing and reading it, and the file's text.
func saved(t *testing.T, rec *trace.Recorder) (*trace.Recorder, string) {
	var b strings.Builder
	if err := rec.WriteJSON(&b); err != nil {
		t.Fatal(err)
	}
	return must(trace.ReadFile(strings.NewReader(b.String()))).Recorder, b.String()
}

func paths(rec *trace.Recorder) (all []codepath.Path) {
	for _, r := range analysis.Of(rec).Reconciles[1:] {
		all = append(all, codepath.Of(rec, uint64(r.End)))
	}
	return all
}

func returnLines(p codepath.Path) (lines []int) {
	for _, b := range p.Returns() {
		lines = append(lines, b.First)
	}
	return lines
}

func TestPaths(t *testing.T) {
	rec, _ := saved(t, fixture().Recorder)
	further, early := paths(rec)[0], paths(rec)[1]
	if !slices.Equal(returnLines(further), []int{8, 12}) || !slices.Equal(returnLines(early), []int{5}) {
		t.Errorf("returned at %v and %v", returnLines(further), returnLines(early))
	}
	if b := early.BranchTo(early.Returns()[0]); b.Branch != 4 || !b.Taken() {
		t.Errorf("the branch is %+v", b)
	}
	if fork, ok := codepath.Diverge(further, early); !ok || fork.Line != 4 || fork.Taken {
		t.Errorf("the fork is %+v", fork)
	}
	if fork, ok := codepath.Diverge(early, early); ok {
		t.Errorf("a path differs from itself at %+v", fork)
	}
	if !early.Ran("/src/widget.go", 5) || early.Ran("/src/widget.go", 7) || len(further.Funcs()) != 2 {
		t.Errorf("wrong lines: %+v", early)
	}
	text, root := must(os.ReadFile("testdata/widget.go.txt")), early.Root()
	if root.Hash != source.Hash(bytes.ReplaceAll(text, []byte("\n"), []byte("\r\n"))) || root.Hash == source.Hash(append([]byte("\n"), text...)) {
		t.Error("the hash does not tell an edit from other line endings")
	}
	if state, skipped := codepath.Lines(rec); state != codepath.On || !slices.Equal(skipped, []string{"example.com/widget/odd"}) {
		t.Errorf("lines: %v, without %v", state, skipped)
	}
}

func TestTestsAndStatus(t *testing.T) {
	rec, _ := saved(t, fixture().Recorder)
	if all := codepath.Tests(rec); len(all) != 1 || all[0].Name != "TestReuse" || all[0].Result != codepath.Failed || all[0].FailedAt.Line != 75 || all[0].Decided != 950 {
		t.Errorf("tests: %+v", all)
	}
	if id, line := codepath.TestOf(rec, 2); id != 1 || line.Line != 61 {
		t.Errorf("the write is by test %d at %+v", id, line)
	}
	want := codepath.Status{ObservedGeneration: 2, Phase: "Brewing", Conditions: []codepath.Condition{{Type: "Ready", Status: "False", ObservedGeneration: 2}, {Type: "Steeped", Status: "True"}}}
	if got, known := codepath.StatusOf(rec, rec.Event(3).Val); !known || !reflect.DeepEqual(got, want) {
		t.Errorf("status: %+v", got)
	}
}

func TestAnonymised(t *testing.T) {
	rec, text := saved(t, anonymise.New().Copy(fixture()).Recorder)
	for _, word := range []string{"widget", "Reuse", "Reconciler", "finish", "Update", "Brewing", "Steeped", "odd", "hash", "src"} {
		if strings.Contains(text, word) {
			t.Errorf("%q is still there:\n%s", word, text)
		}
	}
	status, _ := codepath.StatusOf(rec, rec.Event(3).Val)
	_, line := codepath.TestOf(rec, 2)
	if !slices.Equal(returnLines(paths(rec)[1]), []int{5}) || line.Line != 61 || status.Conditions[0] != (codepath.Condition{Type: "Ready", Status: "False", ObservedGeneration: 2}) {
		t.Errorf("the lines or the status are lost:\n%s", text)
	}
}

func TestCutKeepsItsPathAndTest(t *testing.T) {
	rec, text := saved(t, cut.Apply(analysis.Of(fixture().Recorder), cut.Filter{Since: 700, Until: 2000}, nil))
	state, _ := codepath.Lines(rec)
	kept, tests := paths(rec), codepath.Tests(rec)
	if len(kept) != 1 || !slices.Equal(returnLines(kept[0]), []int{5}) || state != codepath.On || strings.Contains(text, ").finish") {
		t.Errorf("wrong paths:\n%s", text)
	}
	if len(tests) != 1 || tests[0].Begin == 0 || tests[0].Result != codepath.Failed {
		t.Errorf("tests: %+v", tests)
	}
}

func TestOverlongPathIsTruncated(t *testing.T) {
	text := strings.Replace(string(must(os.ReadFile("testdata/widget.jsonl"))), "[-3,0,1,2]", "[-3"+strings.Repeat(",0", 5000)+"]", 1)
	if p := paths(must(trace.ReadFile(strings.NewReader(text))).Recorder)[1]; len(p.Blocks) != 4096 || !p.Truncated {
		t.Errorf("%d blocks, truncated %v", len(p.Blocks), p.Truncated)
	}
}

func TestDamagedPathIsRefused(t *testing.T) {
	for _, ran := range []string{"[-3,5]", "[0]", "[-1,0]", "[-5,0]", "[-6,0]", "[-2147483648,0]"} {
		text := strings.Replace(string(must(os.ReadFile("testdata/widget.jsonl"))), "[-3,0,1,2]", ran, 1)
		if _, err := trace.ReadFile(strings.NewReader(text)); err == nil {
			t.Errorf("the path %s was accepted", ran)
		}
	}
}

// A library calls DeepCopyObject, which passes on the result of another function.
func TestRootIsNotAHelperWithATailCall(t *testing.T) {
	block := func(name string, index int, kind trace.BlockKind, call string) codepath.Block {
		return codepath.Block{Func: codepath.Func{Name: name}, Index: index, Block: trace.Block{Kind: kind, Call: call}}
	}
	p := codepath.Path{Blocks: []codepath.Block{block("sync", 0, trace.BlockFunc, ""),
		block("DeepCopyObject", 0, trace.BlockFunc, ""), block("DeepCopyObject", 1, trace.BlockReturn, "DeepCopy"),
		block("DeepCopy", 0, trace.BlockFunc, ""), block("DeepCopy", 1, trace.BlockReturn, ""),
		block("sync", 1, trace.BlockReturn, "Update"), block("log", 0, trace.BlockFunc, ""), block("log", 1, trace.BlockReturn, "")}}
	if root := p.Root(); root.Name != "sync" {
		t.Errorf("the root is %s", root.Name)
	}
}
