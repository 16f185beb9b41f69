package serve

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestABrokenPlanStopsTheServerBeforeTheClass(t *testing.T) {
	name := filepath.Join(t.TempDir(), "week3.md")
	if err := os.WriteFile(name, []byte("# Week 3\n\n```informerscope\nAdd a\nW1 Gte\n```\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	for want, args := range map[string][]string{
		"week3.md:5: unknown verb": {"--class", "--plan", name},
		"week4.md: ":               {"--class", "--plan", "week4.md"},
		"--plan requires --class":  {"--plan", name},
		"--plan is empty":          {"--class", "--plan", ""},
	} {
		if code, said := try(t, built, append([]string{"serve", "--demo", "--listen", "127.0.0.1:0"}, args...)...); code != 2 || !strings.Contains(said, want) {
			t.Errorf("%v: exit code %d with %q, want 2 with %q", args, code, said, want)
		}
	}
}
