//go:build !js

package walk_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/listing/notes"
	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/internal/listing/walk"
	"github.com/informerscope/informerscope/internal/story/stepview"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/testing/linecheck"
	"github.com/informerscope/informerscope/scenarios"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// eachTimeline plays scenarios on all their engines and queues.
func eachTimeline(lessons []*scenarios.Lesson, visit func(name string, line *timeline.Timeline)) {
	for _, l := range lessons {
		for _, run := range must(l.Runs()) {
			visit(l.ID+" on "+run.Setting(), timeline.Played(run))
		}
	}
}

// checkShape checks what a listing relies on.
func checkShape(t *testing.T, name string, w *walk.Walk) {
	t.Helper()
	reached := w.Start.Seq
	for _, stop := range w.Stops {
		call, m := w.Calls[stop.Call], stop.Moment
		if stop.Line <= call.Func.First || stop.Line >= call.Func.Last || call.Caller >= stop.Call {
			t.Fatalf("%s: line %d of call %d does not fit %+v", name, stop.Line, stop.Call, call)
		}
		if m.Seq < reached || max(m.Seq, m.Toward) > w.End.Seq {
			t.Fatalf("%s: %s:%d is at %v, want events %d to %d", name, call.Func.Name, stop.Line, m, reached, w.End.Seq)
		}
		reached = m.Seq
	}
}

var placeholder = regexp.MustCompile(`\{(\w+)\}`)

func valueNames(note string) (names []string) {
	for _, match := range placeholder.FindAllStringSubmatch(note, -1) {
		names = append(names, match[1])
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// readNotes returns the values that each note needs, by keys such as "Typed.Add:245+".
func readNotes(t *testing.T) map[string][]string {
	all := map[string][]string{}
	sentence, chinese := regexp.MustCompile(`[a-z]+ [a-z]+ `), regexp.MustCompile(`\p{Han}`)
	section := ""
	for line := range strings.Lines(notes.All()) {
		fields := strings.Split(strings.TrimSpace(line), " | ")
		if !strings.HasPrefix(line, "\t") {
			section = fields[0]
			continue
		}
		key := section + ":" + fields[0]
		if _, repeats := all[key]; repeats || len(fields) != 3 {
			t.Fatalf("%s: want one line with an English and a Chinese text", key)
		}
		all[key] = valueNames(fields[1])
		isUntranslated := sentence.MatchString(fields[2]) && !chinese.MatchString(fields[2])
		if isUntranslated || !slices.Equal(all[key], valueNames(fields[2])) {
			t.Errorf("%s: %q does not translate %q", key, fields[2], fields[1])
		}
	}
	return all
}

func valueOf(stop walk.Stop, name string) (value string) {
	for pair := range slices.Chunk(stop.Values, 2) {
		if pair[0] == name {
			value = pair[1]
		}
	}
	return value
}

func TestEveryNoteIsReachedAndFilled(t *testing.T) {
	all, reached, problems := readNotes(t), map[string]bool{}, map[string]string{}
	eachTimeline(linecheck.Scenarios(t), func(name string, line *timeline.Timeline) {
		for n := 1; n <= line.Last(); n++ {
			w, where := stepview.Walk(line, n), fmt.Sprint(name, ", step ", n)
			checkShape(t, where, w)
			for _, call := range w.Calls {
				reached[call.Func.Name] = true
				if _, ok := all["remarks:"+call.Remark]; !ok && call.Remark != "" || call.Remark == "limiter-unknown" {
					problems["unexpected remark "+call.Remark] = where
				}
			}
			for _, stop := range w.Stops {
				key := strings.TrimSuffix(fmt.Sprintf("%s:%d%s/%s", w.Calls[stop.Call].Func.Name, stop.Line, stop.Branch, stop.Variant), "/")
				reached[key] = true
				for _, value := range all[key] {
					if valueOf(stop, value) == "" {
						problems[key+" lacks the value "+value] = where
					}
				}
			}
		}
	})
	for problem, where := range problems {
		t.Errorf("%s: %s", where, problem)
	}
	code := readAll("*.go", "../../story/stepview/walk.go", "../release/release.go")
	for key := range all {
		remark, isRemark := strings.CutPrefix(key, "remarks:")
		if !reached[key] && !(isRemark && strings.Contains(code, strconv.Quote(remark))) {
			t.Errorf("no scenario reaches the note %s", key)
		}
	}
	for _, f := range upstream.Funcs {
		if !reached[f.Name] {
			t.Errorf("no scenario calls %s", f.Name)
		}
	}
}

func TestEveryPublishedStepHasACallOrAReason(t *testing.T) {
	all := readNotes(t)
	eachTimeline(linecheck.Published(t), func(name string, line *timeline.Timeline) {
		for n := 1; n <= line.Last(); n++ {
			w := stepview.Walk(line, n)
			if _, ok := all["remarks:"+w.Reason]; !ok && len(w.Stops) == 0 {
				t.Errorf("%s, step %d %q: no line, and the reason %q has no text", name, n, line.Step(n).Label, w.Reason)
			}
		}
	})
}

func TestFunctionsOfWalkThroughsAreListed(t *testing.T) {
	for name := range strings.FieldsSeq(`
		Type.Add Type.Get Type.Done Type.ShutDown Type.ShutDownWithDrain AddAfter waitingLoop insert AddRateLimited
		ItemExponentialFailureRateLimiter.When ItemFastSlowRateLimiter.When MaxOfRateLimiter.When BucketRateLimiter.When
		ItemExponentialFailureRateLimiter.Forget ItemFastSlowRateLimiter.Forget MaxOfRateLimiter.Forget
		DeltaFIFO.Add DeltaFIFO.Update DeltaFIFO.Delete DeltaFIFO.Pop DeltaFIFO.Replace DeltaFIFO.Resync DeltaFIFO.HasSynced
		RealFIFO.Add RealFIFO.Update RealFIFO.Delete RealFIFO.Pop RealFIFO.Replace RealFIFO.Resync RealFIFO.HasSynced
		queueActionLocked dedupDeltas threadSafeMap.Add threadSafeMap.Update threadSafeMap.Delete
		updateIndices ByIndex IndexKeys ListAll ListAndWatch processLoop processDeltas distribute
		processorListener.add processorListener.pop processorListener.run
		processNextWorkItem reconcileHandler AddWithOpts`) {
		if len(upstream.Find(name)) == 0 {
			t.Errorf("%s is not listed", name)
		}
	}
}

func TestEveryFileWithPathsIsComparedWithItsLibrary(t *testing.T) {
	const runtimeTests = "../../testing/conformance/priority/"
	tests := readAll("real_*_test.go", "../../testing/linecheck/informer/real_*_test.go",
		runtimeTests+"real_*_test.go", runtimeTests+"loop/real_*_test.go")
	for _, file := range must(filepath.Glob("*.go")) {
		if strings.HasSuffix(file, "_test.go") || strings.Contains(tests, strconv.Quote(file)) {
			continue
		}
		if len(linecheck.ReadLiterals(t, file).Paths) > 0 {
			t.Errorf("%s has paths, but no test passes it to linecheck.New", file)
		}
	}
}

func readAll(patterns ...string) (text string) {
	for _, pattern := range patterns {
		for _, file := range must(filepath.Glob(pattern)) {
			text += string(must(os.ReadFile(file)))
		}
	}
	return text
}
