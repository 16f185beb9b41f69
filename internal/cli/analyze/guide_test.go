package analyze

import (
	"flag"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// The guides show the first finding of the sample recording, and a story. make docs updates them.
func TestDocsAreCurrent(t *testing.T) {
	t.Chdir("../../..")
	const recording = "sample"
	for line, bug := range map[string]string{"analyze " + recording: "// BUG hot-loop", "why " + recording + " help-center": "// BUG never-ready"} {
		args := append(strings.Fields(line), "--source", "examples")
		code, report, errs := run(t, "", args...)
		paragraphs := strings.Split(report, "\n\n")
		at := slices.IndexFunc(paragraphs, func(p string) bool { return strings.Contains(p, bug) })
		if code != 0 || at < 1 {
			t.Fatalf("%s: want %q in\n%s%s", line, bug, report, errs)
		}
		shown := strings.Join(slices.Compact([]string{paragraphs[1], paragraphs[at]}), "\n…\n")
		sample := regexp.MustCompile(`(?s)(<!-- output of ` + args[0] + ` -->\n).*?(<!-- end of output -->)`)
		for _, guide := range []string{"docs/guides/debug-controller.md", "docs/zh/guides/debug-controller.md"} {
			page, err := os.ReadFile(guide)
			if err != nil || !sample.Match(page) {
				t.Fatalf("%s has no output of %s: %v", guide, args[0], err)
			}
			want := sample.ReplaceAllString(string(page), "$1\n```text\n"+shown+"\n```\n\n$2")
			if flag.Lookup("update").Value.String() == "true" {
				if err := os.WriteFile(guide, []byte(want), 0o644); err != nil {
					t.Fatal(err)
				}
			} else if string(page) != want {
				t.Errorf("%s has outdated sample output; run make docs", guide)
			}
		}
	}
}
