package analyze

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/cli/clitest"
	"github.com/informerscope/informerscope/internal/cli/htmlreport"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

func run(t testing.TB, stdin string, args ...string) (code int, stdout, stderr string) {
	root := &cobra.Command{Use: "informerscope"}
	root.AddCommand(Commands(htmlreport.App{})...)
	var out, errs strings.Builder
	code = cli.Run(t.Context(), root, args, strings.NewReader(stdin), &out, &errs)
	return code, out.String(), errs.String()
}

// operator loops on key, creates a child, fails once, and then filters an event.
func operator(key string) *trace.Recorder {
	p := synthetic.New()
	widgets, pods, c := p.Informer("Widget", ""), p.Informer("Pod", ""), p.Controller("widget")
	handler := c.Watch("For", widgets)
	c.Watch("Owns", pods)
	widgets.Deliver(widgets.Put(key))
	for i := range 12 {
		r := c.Start(key)
		if widgets.Deliver(r.Update(widgets, key, synthetic.Field("status.lastSync"))); i == 11 {
			pods.Deliver(r.Create(pods, key+"-"))
		}
		r.Succeed()
	}
	c.Start(key).Fail("cannot reach " + key)
	handler.Filter = "GenerationChangedPredicate"
	widgets.Deliver(widgets.Put(key, synthetic.Field("metadata.labels.tier")))
	return p.Rec
}

// record changes to a new directory and writes the processes to "rec".
func record(t *testing.T, processes ...*trace.Recorder) {
	t.Chdir(t.TempDir())
	for i, rec := range processes {
		rec.Process.PID = i + 1
		var b bytes.Buffer
		dir := fmt.Sprint("rec/manager-", i+1)
		if err := errors.Join(trace.NewWriter(&b, rec, trace.Source{}).Flush(), os.MkdirAll(dir, 0o700), os.WriteFile(dir+"/000001.jsonl", b.Bytes(), 0o600)); err != nil {
			t.Fatal(err)
		}
	}
}

func TestOutput(t *testing.T) {
	var all strings.Builder
	t.Run("commands", func(t *testing.T) {
		record(t, operator("shop/web"))
		for _, line := range []string{"analyze rec", "analyze rec --lang zh", "analyze rec --json", "why rec web --last 2 --depth 2", "why rec shop/web-jeaaa --depth 1"} {
			_, stdout, stderr := run(t, "", strings.Fields(line)...)
			fmt.Fprintf(&all, "$ %s\n%s%s\n", line, stdout, stderr)
		}
		if err := Summary(&all, "rec"); err != nil {
			t.Fatal(err)
		}
	})
	clitest.Golden(t, "output.txt", all.String())
}

func TestExitCodesAndErrors(t *testing.T) {
	record(t, operator("shop/web"), operator("test/web"))
	for line, want := range map[string]string{
		"analyze rec --fail-on stale-read":          "0 hot-loop",
		"analyze rec --fail-on fight,hot-loop":      "1 found hot-loop",
		"analyze rec --json --fail-on all":          `1 "reconciles": 26`,
		"analyze rec --fail-on hotloop":             "2 did you mean",
		"analyze rec --process 3":                   "2 has manager-1, manager-2",
		"analyze":                                   "2 specify a recording",
		"analyze missing":                           "1 missing: no such file",
		"analyze -":                                 "1 empty",
		"analyze never-forgotten --fail-on all":     "1 found never-forgotten",
		"why rec web":                               "1 one of: shop/web, test/web",
		"why rec web --process 2":                   "0 widget · test/web",
		"why rec":                                   "0 widget · shop/web",
		"why rec shop/we":                           "1 Recorded keys include: shop/web",
		"why rec shop/web --reconcile 14":           "1 it has 13",
		"why rec shop/web --controller x":           "1 recorded controllers include: widget\n",
		"export rec":                                "2 specify the file",
		"export rec -o rec/manager-1/000001.jsonl":  "2 is the input",
		"export rec -o a --anonymise --mapping ./a": "2 different files",
		"export rec -o missing/a.gz":                "1 missing/a.gz cannot be written: no such file",
		"export rec -o - --format perfetto":         `0 "ph":"f"`,
	} {
		if code, stdout, stderr := run(t, "", strings.Fields(line)...); fmt.Sprint(code) != want[:1] || !strings.Contains(stdout+stderr, want[2:]) {
			t.Errorf("%s: got %d %.300s%s, want %s", line, code, stdout, stderr, want)
		}
	}
}

func TestExportGivesTheSameAnalysis(t *testing.T) {
	record(t, operator("shop/web"), synthetic.Workload(3000))
	_, want, _ := run(t, "", "analyze", "rec", "--json")
	run(t, "", "export", "rec", "-o", "bug.jsonl.gz")
	file := clitest.Content(t, "bug.jsonl.gz")
	if _, got, stderr := run(t, file, "analyze", "-", "--json"); got != want || !strings.HasPrefix(file, "\x1f\x8b") {
		t.Errorf("the export is not gzip or gives another report: %s", stderr)
	}
	_, hidden, _ := run(t, "", "export", "bug.jsonl.gz", "-o", "-", "--anonymise", "--mapping", "names.json")
	for _, word := range []string{"shop", "idget", "/src/", "cannot reach", "lastSync"} {
		if strings.Contains(hidden, word) || !strings.Contains(clitest.Content(t, "names.json"), word) {
			t.Errorf("%q should be in the mapping only", word)
		}
	}
	if _, got, _ := run(t, hidden, "analyze", "-"); strings.Count(got, "warning [hot-loop]") != 2 {
		t.Errorf("the anonymised export lost a finding:\n%s", got)
	}
	if left, _ := filepath.Glob(".export-*"); len(left) > 0 {
		t.Errorf("temporary files remain: %v", left)
	}
}

func TestRecordedTextCannotControlTheTerminal(t *testing.T) {
	const controls = "\x1b\r\a\u009b\u202e"
	record(t, operator("shop/web").Rewrite(func(role, s string) string {
		if role == "rv" {
			return s
		}
		return s + controls
	}))
	if err := os.Rename("rec/manager-1", "rec/manager\u202e"); err != nil {
		t.Fatal(err)
	}
	for _, line := range []string{"analyze rec --all", "why rec", "why rec x", "why rec --controller x", "why rec --process x", "analyze rec --json"} {
		_, stdout, stderr := run(t, "", strings.Fields(line)...)
		if out := stdout + stderr; strings.ContainsAny(out, controls) || !strings.Contains(strings.ToLower(out), "202e") {
			t.Errorf("%s: %q", line, out)
		}
		var parsed struct{ Findings []struct{ Key string } }
		if strings.HasSuffix(line, "json") && (json.Unmarshal([]byte(stdout), &parsed) != nil || parsed.Findings[0].Key != "shop/web"+controls) {
			t.Errorf("JSON changed the key: %q", parsed)
		}
	}
}
