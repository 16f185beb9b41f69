package lessonpath

import (
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"
)

func TestResolve(t *testing.T) {
	t.Chdir(t.TempDir())
	files := fstest.MapFS{"scenarios/lessons/a.iq": {}, "scenarios/lessons/b.iq": {}, "scenarios/b.iq": {}, "mine/lessons/a.iq": {}}
	if err := os.CopyFS(".", files); err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]string{
		"scenarios/a.iq":   "scenarios/lessons/a.iq",
		"./scenarios/a.iq": "scenarios/lessons/a.iq",
		"scenarios/b.iq":   "scenarios/b.iq",
		"scenarios/c.iq":   "scenarios/c.iq",
		"mine/a.iq":        "mine/a.iq",
		"-":                "-",
	} {
		if got := filepath.ToSlash(Resolve(name)); got != want {
			t.Errorf("Resolve(%q) = %q, want %q", name, got, want)
		}
	}
}
