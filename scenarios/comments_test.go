package scenarios_test

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/scenarios"
)

// played returns everything that a reader can see of a scenario: its texts, its steps with their lines, and its trace.
func played(t *testing.T, text string) string {
	t.Helper()
	l, err := figure.Parse("x.iq", text)
	if err != nil {
		t.Fatalf("%v in\n%s", err, text)
	}
	run, err := l.Run(l.Engines[len(l.Engines)-1])
	if err != nil {
		t.Fatal(err)
	}
	var out bytes.Buffer
	fmt.Fprintln(&out, l.Prose("en"), run.Failures)
	for _, item := range l.Items {
		fmt.Fprintln(&out, item.Line, item.Label, item.Subject, item.Bug)
	}
	if err := trace.NewWriter(&out, run.Recorder, trace.Source{}).Flush(); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func checkWithoutComments(t *testing.T, text string) (public string) {
	t.Helper()
	public = scenarios.WithoutComments(text)
	if strings.Contains(public, "SECRET") {
		t.Errorf("a comment remains in\n%s", public)
	}
	want := played(t, text)
	if played(t, public) != want || strings.Contains(want, "SECRET") {
		t.Errorf("the run has a comment, or differs from that of\n%s", public)
	}
	if again := scenarios.WithoutComments(public); again != public {
		t.Errorf("a second pass changes\n%s\nto\n%s", public, again)
	}
	return public
}

func TestEveryBuiltInScenarioRunsTheSameWithoutComments(t *testing.T) {
	lessons, _ := filepath.Glob("lessons/*.iq")
	exercises, _ := filepath.Glob("exercises/*.iq")
	if len(lessons) == 0 || len(exercises) == 0 {
		t.Fatal("found no scenarios")
	}
	for _, name := range append(lessons, exercises...) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			data, err := os.ReadFile(name)
			if err != nil {
				t.Fatal(err)
			}
			// A comment goes below every line, and after each line of the header and of a controller.
			var commented strings.Builder
			isHeader := true
			for line := range strings.SplitSeq(string(data), "\n") {
				isHeader = isHeader && line != ""
				if isHeader || strings.HasPrefix(line, "controller ") && strings.HasSuffix(line, "{") || strings.HasPrefix(line, "  For ") {
					line += " # SECRET"
				}
				commented.WriteString(line + "\n# SECRET\n")
			}
			checkWithoutComments(t, commented.String())
			if public := scenarios.WithoutComments(string(data)); played(t, public) != played(t, string(data)) {
				t.Errorf("the run differs from that of\n%s", public)
			}
		})
	}
}

func TestOnlyCommentsAreRemoved(t *testing.T) {
	const loop = "kind Widget # SECRET\nobject Widget web\n\ncontroller widget { // SECRET\n  For Widget\t＃SECRET\n  #SECRET\n  Reconcile {\n" +
		"    w = Get Widget # SECRET, here\n    w.annotations.note = \"a # KEEP\" # SECRET \"\n    Update w\n  }\n}\n\nstart\nrun until idle\n@done Done.\n@@bug here => It is stale.\n"
	for name, text := range map[string]string{
		"whole lines":    "\ufeff# SECRET\n  ＃\u3000SECRET\nAdd a#KEEP\n// SECRET\n----\n# SECRET\nq=[a#KEEP]\n",
		"header":         "title: Issue #KEEP # SECRET # SECRET\r\nWorkers： W1, W2\t＃ SECRET\r\n\r\nAdd a\r\n",
		"prose":          "Add a\n@c See # KEEP and f(x) // KEEP | a: b # KEEP\n? q Is it # KEEP? => a: b | c: d # KEEP\n?! x | y: z # KEEP\nW1 Get\n== part Part # KEEP\nstep two # KEEP {\nAdd b\n}\n@d Add a | b: c #KEEP\n",
		"Go":             "q.Add(\"a//KEEP\") // SECRET\nkey, _ := q.Get(); // SECRET # SECRET\nAdd(b) // SECRET\n",
		"YAML":           "create a\n| # SECRET\n| metadata: # SECRET\n|   annotations:\n|     a: \"x # KEEP\" #SECRET\n# SECRET\n|     b: |\n|       # KEEP\n|       x # KEEP\n|     c: u#KEEP\nupdate a | spec: {a: 'x # KEEP'} # SECRET\n",
		"pasted YAML":    "create a\n```yaml\nmetadata:\n  # SECRET\n  labels: {a: b} # SECRET\n```\nupdate a\n",
		"invalid YAML":   "create a\n| spec: [ # SECRET\n",
		"a structure":    "structure: indexer # SECRET\n\nAdd a | spec: {x: 1} # SECRET\n",
		"around a fence": "SECRET notes\n\n> ```informerscope\n> Add a\n> # SECRET\n> ```\n\nSECRET notes\n",
		"control loop":   loop,
		"course section": "id: x\n\nAdd a\n\n==== course\n#SECRET\n",
	} {
		t.Run(name, func(t *testing.T) {
			if public := checkWithoutComments(t, text); strings.Count(public, "KEEP") != strings.Count(text, "KEEP") {
				t.Errorf("more than comments is missing from\n%s", public)
			}
		})
	}
	if got := scenarios.TranslationWithoutComments("# title\n#3 号\n\n==== course\n# SECRET\n"); got != "# title\n#3 号\n\n==== course\n#\n" {
		t.Errorf("the translation is %q", got)
	}
}
