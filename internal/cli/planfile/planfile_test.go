package planfile

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/informerscope/informerscope/internal/screen/plan"
)

func TestEachSaveIsReadOnce(t *testing.T) {
	dir := t.TempDir()
	save := func(name, text string) {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	const source = "## One\n```informerscope\nfile: mine.iq\n```\n"
	save("plan.md", source)
	save("mine.iq", "Add a\n")
	synctest.Test(t, func(t *testing.T) {
		f := &File{Name: filepath.Join(dir, "plan.md")}
		if _, _, err := f.Read(); err != nil {
			t.Fatal(err)
		}
		news := make(chan string, 10)
		go f.Watch(t.Context(), func(p *plan.Plan, _ []string, err error) {
			if err != nil {
				news <- err.Error()
				return
			}
			news <- fmt.Sprint(p.Stops[0].Notes, p.Stops[0].File)
		})
		for _, step := range []struct{ name, text, want string }{
			{"plan.md", source + "Notes.\n", "Notes."},
			{"mine.iq", "Ad a b\n", "plan.md:3: mine.iq:1: unknown verb"},
			{"mine.iq", "Add longer\n@added Queued.\n", "Add longer"},
			{"mine.zh.md", "## added\n入队。\n", "入队。"},
			{"plan.md", "", "plan.md:1: the plan has no stops"},
		} {
			save(step.name, step.text)
			time.Sleep(10 * pollEvery)
			if len(news) != 1 {
				t.Fatalf("saving %s was reported %d times", step.name, len(news))
			}
			if got := <-news; !strings.Contains(got, step.want) {
				t.Errorf("saving %s: got %s, want %s", step.name, got, step.want)
			}
		}
	})
}

func TestAPlanReadsNoFileOutsideItsFolder(t *testing.T) {
	outside, dir := filepath.Join(t.TempDir(), "other.iq"), t.TempDir()
	for name, text := range map[string]string{outside: "Add a\n", filepath.Join(dir, "plan.md"): "```informerscope\nfile: link.iq\n```\n"} {
		if err := os.WriteFile(name, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.Symlink(outside, filepath.Join(dir, "link.iq")); err != nil {
		t.Skip(err)
	}
	if _, _, err := (&File{Name: filepath.Join(dir, "plan.md")}).Read(); err == nil || !strings.Contains(err.Error(), "plan.md:2:") {
		t.Errorf("got %v", err)
	}
}
