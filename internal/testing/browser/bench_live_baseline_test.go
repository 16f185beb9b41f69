//go:build browser && bench

package browser

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/testing/baseline"
)

// The Live view needs half the script time of release 7d711ee1. INFORMERSCOPE_BASELINE names a binary in a
// built checkout of that release, and INFORMERSCOPE_BINARY one of this checkout. Both show the events of one
// demo cluster at the same time, because each demo has a workload of its own. The baseline has no
// continuous motion, so both run without.
func TestLiveIsCheaperThanTheBaseline(t *testing.T) {
	earlier, current := baseline.Require(t), os.Getenv("INFORMERSCOPE_BINARY")
	if current == "" {
		t.Skip("set INFORMERSCOPE_BINARY")
	}
	serve := func(binary, dir string, args ...string) string {
		cmd := exec.Command(binary, append([]string{"serve", "--listen", "127.0.0.1:0", "--public"}, args...)...)
		cmd.Dir = dir
		page, _, _ := strings.Cut(startCommand(t, cmd), "#")
		return page + "#p=live&res=pods"
	}
	kubeconfig := filepath.Join(t.TempDir(), "kubeconfig")
	serve(current, Root(t), "--demo", "--write-kubeconfig", kubeconfig)
	before := Open(t, serve(earlier, filepath.Dir(earlier), "--kubeconfig", kubeconfig), Options{ReducedMotion: true})
	now := Open(t, serve(current, Root(t), "--kubeconfig", kubeconfig), Options{ReducedMotion: true})
	for _, p := range []*Page{before, now} {
		waitLong(p, `document.querySelector('.kick')?.innerText.includes(' objects')`)
	}
	time.Sleep(10 * time.Second) // the initial list is reconciled
	const periods = 9            // of ten seconds, which is enough for a rollout
	script, draws := [...]time.Duration{before.Script(), now.Script()}, [...]int{before.Meter().Draws, now.Meter().Draws}
	time.Sleep(periods * 10 * time.Second)
	was, is := (before.Script()-script[0])/periods, (now.Script()-script[1])/periods
	t.Logf("script time in 10 s: %v in the baseline and %v now, ratio %.2f; %d and %d pictures in all",
		was, is, is.Seconds()/was.Seconds(), before.Meter().Draws-draws[0], now.Meter().Draws-draws[1])
	if 2*is > was {
		t.Error("want at most half of the baseline's script time")
	}
}
