package analyze

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"
	"unicode/utf8"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

func writeFiles(t *testing.T, files map[string]string) {
	t.Helper()
	for name, content := range files {
		if err := errors.Join(os.MkdirAll(filepath.Dir(name), 0o700), os.WriteFile(name, []byte(content), 0o600)); err != nil {
			t.Fatal(err)
		}
	}
}

func TestAWatchOpensFromAFolderOrAnArchive(t *testing.T) {
	t.Chdir(t.TempDir())
	watch, manifest := synthetic.Watch(true), `{"apiVersion":"v1","kind":"Pod","metadata":{"name":"a"}}`+"\n"
	var archive bytes.Buffer
	z := zip.NewWriter(&archive)
	if err := errors.Join(z.AddFS(fstest.MapFS{"bug/watch.jsonl": {Data: []byte(watch)}, "bug/log.txt": {Data: []byte("started\n")}}), z.Close()); err != nil {
		t.Fatal(err)
	}
	writeFiles(t, map[string]string{"one/deep/watch.jsonl": watch, "one/pod.json": manifest, "one/log.jsonl": `{"msg":"started"}` + "\n",
		"bug.zip": archive.String(), "cut.zip": archive.String()[:archive.Len()*2/3], "two/a.jsonl": watch, "two/b.jsonl": watch, "none/pod.json": manifest})
	list := `{"apiVersion":"v1","kind":"List","items":[{"apiVersion":"v1","kind":"Pod","metadata":{"name":"a","resourceVersion":"1"}}]}`
	writeFiles(t, map[string]string{"dump/a/pods.json": list, "dump/b/pods.json": list})
	expect(t, map[string]string{
		"analyze one":                        "0 [fight]",
		"analyze bug.zip":                    "0 [fight]",
		"analyze cut.zip":                    "0 A part of the file is cut off",
		"why bug.zip deploy/web":             "0 spec.replicas",
		"why one deployments.v1.apps/web":    "0 spec.replicas",
		"why one svc/web":                    "1 has no object",
		"export one -o one/deep/watch.jsonl": "2 is the input",
		"analyze two":                        "1 There are 2 watches, such as two/a.jsonl and two/b.jsonl",
		"analyze dump":                       "1 This is a dump with 2 lists of objects. Run informerscope why",
		"analyze none":                       "1 contains no recording",
	})
}

func TestEveryReportAndCopyOfADamagedWatchSaysSo(t *testing.T) {
	const caveat = "A part of the file is cut off"
	damaged := strings.Replace(synthetic.Watch(true), "\n", "\nerror: unexpected EOF\n", 1)
	for _, line := range []string{"analyze -", "analyze - --json", "analyze - -o markdown", "analyze - --anonymise", "why -", "export - -o -", "export - -o - --finding 1"} {
		code, stdout, stderr := run(t, damaged, strings.Fields(line)...)
		if strings.HasPrefix(line, "export") {
			_, stdout, _ = run(t, stdout, "analyze", "-")
		}
		if code != 0 || strings.Count(stdout, caveat) != 1 || strings.Count(stderr, "Line 2 is an error") != 1 {
			t.Errorf("%s: exit code %d:\n%.500s\n%s", line, code, stdout, stderr)
		}
	}
}

func TestAFailedExportLeavesTheOldFile(t *testing.T) {
	record(t, operator("shop/web"))
	writeFiles(t, map[string]string{"old.jsonl": synthetic.Watch(true), "watch.jsonl": synthetic.Watch(true)})
	for _, input := range []string{"rec", "watch.jsonl"} {
		code, _, stderr := run(t, "", "export", input, "-o", "old.jsonl", "--anonymise", "--mapping", "missing/names.json")
		left, _ := os.ReadDir(".")
		if data, _ := os.ReadFile("old.jsonl"); code != 1 || string(data) != synthetic.Watch(true) || len(left) != 3 || !strings.Contains(stderr, "missing/names.json cannot be written") {
			t.Errorf("%s: exit code %d, content %.20q, files %v: %s", input, code, data, left, stderr)
		}
	}
}

// fights returns a watch with n different fights.
func fights(n int, prefix string) string {
	var b strings.Builder
	for round := range 20 {
		for i := range n {
			fmt.Fprintf(&b, `{"type":"MODIFIED","time":"2026-01-02T03:04:%02dZ","object":{"apiVersion":"example.com/v1","kind":"%sK%d","metadata":{"name":"%[2]sa","namespace":"shop","resourceVersion":"%[4]d",`+
				`"managedFields":[{"manager":"%[2]swriter-%[5]d-%[3]d","operation":"Update","time":"2026-01-02T03:04:%02[1]dZ","fieldsV1":{"f:spec":{"f:%[2]smode":{}}}}]},"spec":{"%[2]smode":"%[2]s%[5]d"}}}`+"\n",
				round, prefix, i, round*n+i+1, round%2)
		}
	}
	return b.String()
}

func TestNamesCannotCommandACIRunner(t *testing.T) {
	const prefix = "::error::##[error]"
	record(t, operator(prefix+"/web"))
	writeFiles(t, map[string]string{"watch.jsonl": fights(1, prefix)})
	command := regexp.MustCompile(`(?m)^\s*::|##\[`)
	for _, input := range []string{"rec", "watch.jsonl"} {
		for _, line := range []string{"analyze %s --all", "analyze %s --json", "analyze %s -o markdown", "analyze %s -o markdown --finding 9", "why %s", "why %s --json", "why %s missing"} {
			_, stdout, stderr := run(t, "", strings.Fields(fmt.Sprintf(line, input))...)
			if all := stdout + stderr; command.MatchString(all) || !strings.Contains(all, "[error]") {
				t.Errorf("%s on %s:\n%.1500s", line, input, all)
			}
		}
	}
	_, stdout, _ := run(t, "", "analyze", "rec", "--json")
	var report struct{ Findings []struct{ Key string } }
	if err := json.Unmarshal([]byte(stdout), &report); err != nil || report.Findings[0].Key != prefix+"/web" {
		t.Errorf("the JSON has another key: %+v, %v", report, err)
	}
}

func TestManyFindingsStayWithinGitHubsLimits(t *testing.T) {
	const total = 120
	watch := fights(total, strings.Repeat("long", 25))
	hidden := func(out string) (n int) {
		_, rest, _ := strings.Cut(out, "… and ")
		fmt.Sscan(rest, &n)
		return n
	}
	_, page, stderr := run(t, watch, "analyze", "-", "-o", "markdown")
	shown := strings.Count(page, "Warning: ")
	last := page[strings.LastIndex(strings.TrimSpace(page), "\n"):]
	if size := utf8.RuneCountInString(page); size > 65_536 || size < 40_000 || shown+hidden(last) != total || hidden(last) == 0 {
		t.Errorf("%d characters and %d findings, ending with %q", size, shown, last)
	}
	if !strings.Contains(stderr, "use --anonymise to replace names and values") {
		t.Errorf("no notice about values: %q", stderr)
	}
	_, log, _ := run(t, watch, "analyze", "-", "-o", "github")
	if n := strings.Count(log, "\n::warning "); n != 10 || hidden(log) != total-9 || !strings.HasSuffix(log, "found 120 warnings.\n") {
		t.Errorf("%d annotations, ending with %q", n, log[len(log)-200:])
	}
	if _, _, stderr := run(t, fights(1, ""), "analyze", "-", "-o", "markdown", "--anonymise"); stderr != "" {
		t.Errorf("an anonymised report has the notice %q", stderr)
	}
}

func TestManyProcessesStayWithinGitHubsLimits(t *testing.T) {
	var processes []*trace.Recorder
	for range 300 {
		processes = append(processes, synthetic.New().Rec)
	}
	record(t, append(processes, operator("shop/web"))...)
	_, page, _ := run(t, "", "analyze", "rec", "-o", "markdown")
	if size := utf8.RuneCountInString(page); size > 65_536 {
		t.Errorf("%d characters", size)
	}
	wantAll(t, page, "Warning: Hot loop", `and 290 more processes without findings .*\n$`)
}

func TestWhyShowsUncachedReads(t *testing.T) {
	p := synthetic.New()
	widgets, secrets, c := p.Informer("Widget", ""), p.Informer("Secret", ""), p.Controller("widget")
	c.Watch("For", widgets)
	for _, key := range []string{"shop/other", "shop/web"} {
		widgets.Deliver(widgets.Put(key))
		r := c.Start(key)
		r.Fetch(secrets, key+"-token", 1)
		r.Fetch(secrets, "shop/", 7)
		r.Succeed()
	}
	record(t, p.Rec)
	_, got, _ := run(t, "", "why", "rec", "shop/web", "--all")
	wantAll(t, got, `What it did\n +Get Secret shop/web-token · not cached · 200 .*\.go:\d+\n +List Secret shop/ · not cached · 200 · 7 \w+ .*\n +Result`)
}

func TestAReportEndsWithItsWarnings(t *testing.T) {
	_, many, _ := run(t, fights(8, ""), "analyze", "-")
	wantAll(t, many, `\n\nSummary: 8 warnings\n(  \d\. Fight.*\n){5}  … and 3 more\n$`)
	_, notes, _ := run(t, "", "analyze", "conflict")
	wantAll(t, notes, `\n\nAdd --all to see the evidence, source lines and advice of 2 notes.\n$`)
	if _, all, _ := run(t, "", "analyze", "conflict", "--all"); strings.Contains(all, "Add --all") || strings.Contains(all, "Summary") {
		t.Errorf("with --all:\n%s", all)
	}
}
