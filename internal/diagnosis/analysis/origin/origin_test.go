package origin

import (
	"fmt"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/codepath"
)

const code = `func sync(web *Web) {
	label := web.Name
	limit := web.Spec.Max
	ready, name := count(web.Pods, limit, label)
	if web.Paused {
		ready = 0 // did not run
	}
	web.Status.Ready = ready
	child := apply().
		WithName(name)
	set(&web.Status.Conditions, Condition{
		Ready: true,
	})
}
func count(pods []Pod, most int, label string) (n int, name string) {
	for _, pod := range pods {
		if pod.Index > most {
			continue
		}
		n++
	}
	name = label + "-child"
	return
}`

func TestOf(t *testing.T) {
	sync, count := codepath.Func{First: 1, End: 14}, codepath.Func{First: 15, End: 24}
	path := codepath.Path{Blocks: []codepath.Block{{Func: sync, Block: trace.Block{First: 1, Last: 5}},
		{Func: count, Block: trace.Block{First: 15, Last: 24}}, {Func: sync, Index: 2, Block: trace.Block{First: 8, Last: 14}}}}
	source := func(f codepath.Func) []string { return strings.Split(code, "\n")[f.First-1 : f.End] }
	for field, want := range map[string]string{
		"status.ready":                       "[8 12 4 23 20 17 16 3]",
		"NAME":                               "[10 4 23 22 2]",
		"status.conditions[type=a.b].reason": "[11 12]",
		"limit":                              "[3]", // no field has the name
		"status.unknown":                     "[]",
		".":                                  "[]",
	} {
		lines, missing := Of(path, field, source)
		var got []int
		for _, line := range lines {
			got = append(got, line.Number)
		}
		if fmt.Sprint(got) != want || missing != 0 {
			t.Errorf("%s: got %v, want %s; %d functions are missing", field, got, want, missing)
		}
	}
	for _, text := range [][]string{nil, {"func cut() {"}} {
		if lines, missing := Of(path, "ready", func(codepath.Func) []string { return text }); len(lines) != 0 || missing != 2 {
			t.Errorf("%q: got %v, and %d missing", text, lines, missing)
		}
	}
}

// ranExcept returns the path of one function, in which every line ran unless it ends with "// no".
func ranExcept(code string) (codepath.Path, func(codepath.Func) []string) {
	lines := strings.Split(code, "\n")
	var path codepath.Path
	for i, line := range lines {
		if !strings.HasSuffix(line, "// no") {
			path.Blocks = append(path.Blocks, codepath.Block{Func: codepath.Func{First: 1, End: len(lines)}, Index: i, Block: trace.Block{First: i + 1, Last: i + 1}})
		}
	}
	return path, func(codepath.Func) []string { return lines }
}

const skipping = `func sync(ctx Context, web *Web) error {
	if err := r.Get(ctx, client.ObjectKey{Name: web.Name}, web); err != nil {
		return r.Status().Update(ctx, web) // no
	}
	stale := web.Old
	if stale {
		delete(web.Labels, "a") // no
		r.cache.Delete(web.Name) // no
		r.Patch(ctx, web, patch) // no
	}
	switch web.Phase {
	case "new":
		controllerutil.AddFinalizer(web, name)
	case "old": // no
		r.deleteJobs(ctx, web) // no
	}
	later := func() {
		r.Create(ctx, child) // no
	}
	if web.Paused {
		return nil
	}
	web.Status.Ready = true // no
	return r.Update(ctx, web) // no
}`

func TestSkippedWrites(t *testing.T) {
	path, source := ranExcept(skipping)
	var got []string
	for _, s := range SkippedWrites(path, source) {
		got = append(got, fmt.Sprint(s.Guard, " skips ", s.Call, " at ", s.Line))
	}
	if want := "[6 skips Patch at 9 11 skips deleteJobs at 15 20 skips Update at 24]"; fmt.Sprint(got) != want {
		t.Errorf("got %v, want %s", got, want)
	}
	path.Truncated = true
	if skips := SkippedWrites(path, source); len(skips) != 0 {
		t.Errorf("a truncated path has the skips %v", skips)
	}
}

func TestAValueFromALiteral(t *testing.T) {
	path, source := ranExcept(`func sync(web *Web) {
	hash := func() string {
		if web.Old {
			return ""
		}
		return web.Hash // no
	}()
	web.Spec.Hash = hash
	set(&web.Conditions, Condition{Status: "True"})
}`)
	for field, want := range map[string]string{"spec.hash": "[8 2 4 3]", "status.state": "[]"} {
		lines, _ := Of(path, field, source)
		got := []int{}
		for _, line := range lines {
			got = append(got, line.Number)
		}
		if fmt.Sprint(got) != want {
			t.Errorf("%s: got %v, want %s", field, got, want)
		}
	}
}

func TestAValueDependsOnTheReturnsThatItPassed(t *testing.T) {
	path, source := ranExcept(`func sync(web *Web) {
	n := func() int {
		if web.Tier == "Gold" {
			return 5 // no
		}
		return 1
	}()
	web.Spec.Replicas = n
}`)
	ofField, _ := Of(path, "replicas", source)
	for _, lines := range [][]Line{ofField, Decisions(path, Outcome{Fields: []string{"spec.replicas"}}, source)} {
		if len(lines) != 4 || lines[3].Number != 3 {
			t.Errorf("the condition is missing: %+v", lines)
		}
	}
}

func TestAssignmentsThatDidNotRun(t *testing.T) {
	path, source := ranExcept(skipping)
	for field, want := range map[string]string{
		"metadata.labels":     "[7 skipped 6 input 5 input]",
		"status.ready":        "[23 skipped 20 input]",
		"metadata.finalizers": "[13 sets 12 input 11 input]",
		"name":                "[]", // an ObjectKey is no object
	} {
		lines, _ := Of(path, field, source)
		var got []string
		for _, line := range lines {
			got = append(got, fmt.Sprint(line.Number, " ", line.Role))
		}
		if fmt.Sprint(got) != want {
			t.Errorf("%s: got %v, want %s", field, got, want)
		}
	}
}

func TestLiteralWithoutItsFunction(t *testing.T) {
	path := codepath.Path{Blocks: []codepath.Block{{Func: codepath.Func{First: 7, End: 9}, Block: trace.Block{First: 7, Last: 9}}}}
	lines, missing := Of(path, "ready", func(codepath.Func) []string { return []string{"register(func(w *Web) {", "w.Ready = 1", "})"} })
	if len(lines) != 1 || lines[0].Number != 8 || missing != 0 {
		t.Errorf("got %v, and %d missing", lines, missing)
	}
}

func TestReadersSetNothingAndAnElseIsShown(t *testing.T) {
	path, source := ranExcept(`func sync(web *Web) {
	log(conditions.IsTrue(&web.Status.Conditions), DeepEqual(&web.Status.Conditions, old))
	if web.Paused {
		return // no
	} else {
		issue(&web.Status.Conditions)
	}
}`)
	lines, _ := Of(path, "status.conditions", source)
	var got []string
	for _, line := range lines {
		got = append(got, fmt.Sprint(line.Number, " ", line.Role))
	}
	if want := "[6 sets 5 input 3 input]"; fmt.Sprint(got) != want {
		t.Errorf("got %v, want %s", got, want)
	}
}
