package posts_test

import (
	"context"
	"io"
	"os"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/informerscope/informerscope/internal/cli/clitest"
	"github.com/informerscope/informerscope/internal/cli/render"
)

func TestWatchFollowsChangesAndSurvivesErrors(t *testing.T) {
	t.Chdir(t.TempDir())
	block := func(text string) string { return "```informerscope\n" + text + "\n```\n" }
	synctest.Test(t, func(t *testing.T) {
		cmd := render.Command(nil)
		cmd.SetArgs([]string{".", "-o", "out", "--plain", "--watch"})
		cmd.SetErr(io.Discard)
		ctx, stop := context.WithCancel(t.Context())
		ended := make(chan error, 1)
		go func() { ended <- cmd.ExecuteContext(ctx) }()
		for _, edit := range []struct{ file, text, want string }{
			{"p.md", block("Add first") + block("Add another"), "first"},
			{"p.md", block("file: later.iq"), "first"},
			{"later.iq", "Add second", "second"},
			{"later.iq", "Add third", "third"},
		} {
			synctest.Wait()
			if err := os.WriteFile(edit.file, []byte(edit.text), 0o644); err != nil {
				t.Error(err)
			}
			time.Sleep(time.Second)
			synctest.Wait()
			if got := clitest.Content(t, "out/p.md"); !strings.Contains(got, edit.want) {
				t.Errorf("after writing %q, the copy lacks %q: %s", edit.text, edit.want, got)
			}
		}
		stop()
		if err := <-ended; err != nil {
			t.Error(err)
		}
	})
}
