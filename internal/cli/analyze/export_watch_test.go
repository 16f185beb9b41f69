package analyze

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

// findingLines returns the kinds and titles of a report's findings, without their numbers and counts.
func findingLines(report string) (lines []string) {
	for _, m := range regexp.MustCompile(`(?m)^\d+\. (\w+ \[\S+\] [^·]+)`).FindAllStringSubmatch(report, -1) {
		lines = append(lines, m[1])
	}
	return lines
}

func TestEveryFindingOfAWatchCanBeShared(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds; make unit-slow runs it")
	}
	for i, watch := range []string{synthetic.Watch(true), synthetic.Watch(false), synthetic.Harms(true), synthetic.Harms(false)} {
		timed := i%2 == 0
		_, report, _ := run(t, watch, "analyze", "-")
		all := findingLines(report)
		if len(all) != 4 {
			t.Fatalf("want four findings:\n%s", report)
		}
		for i, want := range all {
			number := fmt.Sprint(i + 1)
			_, cut, stderr := run(t, watch, "export", "-", "--finding", number, "-o", "-")
			_, got, _ := run(t, cut, "analyze", "-")
			if found := findingLines(got); len(found) != 1 || found[0] != want || !strings.Contains(got, "cut of a longer watch") || len(cut) > len(watch)/4 {
				t.Errorf("timed=%t: the cut for %s has %d of %d bytes:\n%s%s", timed, want, len(cut), len(watch), got, stderr)
			}
			kind, _, _ := strings.Cut(want, "]")
			_, masked, _ := run(t, watch, "export", "-", "--finding", number, "--anonymise", "-o", "-")
			_, got, _ = run(t, masked, "analyze", "-")
			_, markdown, _ := run(t, watch, "analyze", "-", "--finding", number, "--anonymise", "--format", "markdown")
			if private := regexp.MustCompile(`shop|example\.com|idget|gitops|-operator`).FindString(masked + markdown); private != "" || !strings.Contains(got, kind) || !strings.Contains(markdown, "```mermaid") {
				t.Errorf("timed=%t: %s with --anonymise has %q:\n%s\n%s", timed, want, private, got, markdown)
			}
		}
	}
}

func TestCuttingAWatch(t *testing.T) {
	t.Chdir(t.TempDir())
	for name, timed := range map[string]bool{"saved.jsonl": true, "kubectl.json": false} {
		if err := os.WriteFile(name, []byte(synthetic.Watch(timed)), 0o600); err != nil {
			t.Fatal(err)
		}
		for flags, want := range map[string]string{
			"--key deployment/web":               "fight",
			"--controller widget-operator":       "hot-loop recreate-loop",
			"--controller gitops --key shop/web": "fight",
			"--since -1m":                        "fight hot-loop stuck-deletion",
			"--until 2026-01-02T03:04:07Z":       "stuck-deletion",
			"--format watch":                     "fight hot-loop recreate-loop stuck-deletion",
			// The status only follows its owner's spec, which this cut leaves out.
			"--key follower": "",
		} {
			_, file, stderr := run(t, "", strings.Fields("export "+name+" -o - "+flags)...)
			_, got, _ := run(t, file, "analyze", "-")
			kinds := strings.Fields(regexp.MustCompile(`\w+ \[|\].*`).ReplaceAllString(strings.Join(findingLines(got), "\n"), ""))
			if slices.Sort(kinds); strings.Join(kinds, " ") != want || !strings.Contains(got, " change") {
				t.Errorf("%s %s: got %q, want %q\n%s%s", name, flags, kinds, want, got, stderr)
			}
		}
		expect(t, map[string]string{
			"export " + name + " -o x --finding 9":                        "1 1. [fight]",
			"export " + name + " -o x --key nothing":                      "1 the busiest objects are",
			"export " + name + " -o x --controller nothing":               "1 gitops",
			"export " + name + " -o x --controller gitops --key follower": "1 it changed Deployment shop/web",
			"export " + name + " -o x --since 9h":                         "1 The watch has: 0s to ",
			"export " + name + " -o x --until -9h":                        "1 The watch has: 0s to ",
			"export " + name + " -o x --finding 1 --format perfetto":      "2 watch or html",
			"export " + name + " -o x --finding 1 --source .":             "2 not to a watch",
		})
	}
	expect(t, map[string]string{
		"export kubectl.json -o -":               `0 {"format":"informerscope-trace"`,
		"export saved.jsonl -o cut.tar.gz":       `2 cannot write the .tar.gz format; use "cut.jsonl.gz"`,
		"export status-loop -o x --format watch": "1 status-loop",
	})
	if left, _ := filepath.Glob("*"); len(left) != 2 {
		t.Errorf("a failed export left %v", left)
	}
}

func TestAFailedExportLeavesTheTargetOfALink(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.Symlink("target.jsonl", "link.jsonl"); err != nil {
		if runtime.GOOS == "windows" {
			t.Skip("creating a symbolic link needs a privilege:", err)
		}
		t.Fatal(err)
	}
	watch := synthetic.Watch(true)
	run(t, watch, "export", "-", "-o", "link.jsonl")
	code, _, _ := run(t, watch+`{"type":"BOOKMARK","informerscope":{"watch":99},"object":{}}`, "export", "-", "--anonymise", "-o", "link.jsonl")
	got, _ := os.ReadFile("target.jsonl")
	if _, notLink := os.Readlink("link.jsonl"); code != 1 || notLink != nil || !strings.Contains(string(got), "gitops") {
		t.Errorf("exit %d, link: %v, target: %.200s", code, notLink, got)
	}
}

func TestExportCountsEventsAsAnalyzeDoes(t *testing.T) {
	data, err := os.ReadFile("../../../core/trace/testdata/format2.jsonl")
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	segments := strings.Split(strings.ReplaceAll(string(data), `{"format"`, "\x00"+`{"format"`), "\x00")[1:]
	for name, file := range map[string]string{
		"whole":           string(data),
		"damaged":         strings.Replace(string(data), "\n[2,", "\n[2;", 1),
		"missing segment": segments[0] + segments[2],
		"missing start":   segments[2],
	} {
		_, _, wrote := run(t, file, "export", "-", "-o", "copy.jsonl")
		_, report, _ := run(t, file, "analyze", "-")
		if events := regexp.MustCompile(`\d+ events`).FindString(report); events == "" || !strings.Contains(wrote, "Wrote "+events) {
			t.Errorf("%s: analyze counts %s, but: %s", name, events, wrote)
		}
	}
}

func TestNamesInAWatchStayText(t *testing.T) {
	watch := regexp.MustCompile(`gitops|replicas|settings|cleanup`).ReplaceAllString(synthetic.Watch(true), `\n::error::@ann ##[error]\n`+"```$0")
	active := regexp.MustCompile(`(?m)^\s*::error|##\[`)
	for _, format := range []string{"github", "markdown"} {
		_, got, stderr := run(t, watch, "analyze", "-", "--format", format)
		if active.MatchString(got) || !strings.Contains(got, "stuck-deletion") || strings.Count(got, "\n```") != 2*strings.Count(got, "\n```mermaid\n") {
			t.Errorf("%s:\n%s%s", format, got, stderr)
		}
	}
}
