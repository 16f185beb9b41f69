package goldentext

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestStepsShowWhatChangedAndOnWhichEngines(t *testing.T) {
	first := Facts{"queue": "a", "store": "a", "fifo": "b"}
	var steps Steps
	for engine, second := range []Facts{{"queue": "", "store": "a"}, {"queue": "", "store": "a b", "fifo": "b"}} {
		name := []string{"classic", "atomic"}[engine]
		steps.Add(name, 0, "", first.Since(nil)...)
		steps.Add(name, 1, "Get", second.Since(first)...)
	}
	steps.Add("atomic", 2, "Done")
	const want = "engines: classic atomic\n\n# step 0\nfifo: b\nqueue: a\nstore: a\n" +
		"\n# step 1: Get\n[classic] fifo: (gone)\nqueue: \n[atomic] store: a b\n" +
		"\n# step 2: [atomic] Done\n"
	if got := steps.String(); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

type failures struct {
	testing.TB
	text string
}

func (f *failures) Errorf(format string, args ...any) { f.text += fmt.Sprintf(format+"\n", args...) }

func TestDirReportsChangedAndUnusedFiles(t *testing.T) {
	dir := t.TempDir()
	for _, name := range []string{"same", "changed", "unused"} {
		if err := os.WriteFile(filepath.Join(dir, name+".txt"), []byte("# step 1\nqueue: a\n"), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	got := &failures{TB: t}
	Dir(got, dir, map[string]string{"same": "# step 1\nqueue: a\n", "changed": "# step 1\nqueue: b\n"})
	for _, want := range []string{"changed.txt:2, # step 1\n got queue: b\nwant queue: a\n", "unused.txt is no longer used"} {
		if !strings.Contains(got.text, want) || strings.Contains(got.text, "same.txt") {
			t.Errorf("want %q and nothing about same.txt, got:\n%s", want, got.text)
		}
	}
}
