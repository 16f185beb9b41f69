package trial

import (
	_ "embed"
	"fmt"
	"path"
	"slices"
	"strings"

	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/apimachinery/pkg/util/yaml"
)

const (
	maxHistory  = 10000 // lines, after which the controller's log is dropped
	shownWrites = 4     // lines of the controller after a step of the trial
	shownEnd    = 10    // lines
)

// Chinese selects the language of all output.
var Chinese bool

//go:embed text.yaml
var textFile []byte

var texts = func() (all map[string]struct{ En, Zh, Lesson string }) {
	utilruntime.Must(yaml.UnmarshalStrict(textFile, &all))
	return all
}()

// Text formats a message of text.yaml.
func Text(id string, args ...any) string {
	if Chinese {
		return fmt.Sprintf(texts[id].Zh, args...)
	}
	return fmt.Sprintf(texts[id].En, args...)
}

func stageTitle(stage int) string { return Text(fmt.Sprint("stage.", stage)) }

// Failure describes a failed trial.
type Failure struct {
	Stage   int
	Trial   string // the value for -trial
	Problem string
	Line    string // FILE:LINE in the controller, or empty if no single line is the cause
	Hint    string // its id in text.yaml, without "hint."
	History []string
}

// step adds an action of the trial to the history.
func (w *world) step(id string, args ...any) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.history = append(w.history, Text(id, args...))
}

// record keeps the first failure.
func (w *world) record(hint, line, problem string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	f := &Failure{Stage: w.stage, Trial: w.name, Problem: problem, Line: line, Hint: hint, History: slices.Clone(w.history)}
	if w.fault != noFault {
		f.Trial += fmt.Sprint("/", w.faultAt)
	}
	w.failure.CompareAndSwap(nil, f)
}

func (f *Failure) problemAtLine() string {
	if f.Line == "" {
		return f.Problem
	}
	return path.Base(f.Line) + ": " + f.Problem
}

// Summary returns the problem and the hint, on one line each.
func (f *Failure) Summary() string { return f.problemAtLine() + "\n" + Text("hint."+f.Hint) }

func (f *Failure) String() string {
	var history []string
	count := 0
	for i, line := range f.History {
		count++
		if i+1 < len(f.History) && f.History[i+1] == line {
			continue
		}
		if count > 1 {
			line += fmt.Sprintf(" (×%d)", count)
		}
		history = append(history, line)
		count = 0
	}
	hint := "hint." + f.Hint
	return Text("failure", f.Stage, stageTitle(f.Stage), f.Trial, strings.Join(shorten(history), "\n    "), f.problemAtLine(), Text(hint), texts[hint].Lesson, f.Trial)
}

// shorten keeps the end of a history. Before that, it keeps the first occurrence of each of the trial's steps, with
// the controller's next few lines.
func shorten(history []string) (shown []string) {
	seen := map[string]bool{}
	keepUntil, omitted := 0, 0
	for i, line := range history {
		if isStep := !strings.HasPrefix(line, " "); isStep && !seen[line] {
			seen[line] = true
			keepUntil = i + shownWrites
		}
		if i > keepUntil && i < len(history)-shownEnd {
			omitted++
			continue
		}
		if omitted == 1 {
			shown = append(shown, history[i-1])
		} else if omitted > 1 {
			shown = append(shown, "  "+Text("omitted", omitted))
		}
		shown = append(shown, line)
		omitted = 0
	}
	return shown
}
