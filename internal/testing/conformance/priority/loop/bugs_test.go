package loop

import (
	"encoding/json"
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

var bugsFlag = flag.Bool("bugs", false, "rebuild the simulator with each injected bug and expect a difference")

var bugs = []struct{ name, file, right, wrong string }{
	{"TerminalError resets the backoff", "worker.go", `case "TerminalError":`, `case "TerminalError": c.limiter.Forget(k.name)`},
	{"Owns accepts any owner", "handler.go", `owner.Controller || h.Map == script.EveryOwner`, `true`},
	{"GenerationChanged passes resyncs", "handler.go", `n.Old.Generation != n.New.Generation`, `n.Sync || n.Old.Generation != n.New.Generation`},
	{"RequeueAfter is 1 ms late", "worker.go", `trace.CallAddAfter, int64(r.RequeueAfter)`, `trace.CallAddAfter, int64(r.RequeueAfter)+1e6`},
	{"Get bypasses the cache", "client.go", `o, _ = f.store.Get(name); o != nil`, `o != nil`},
}

// Without -bugs, this test only checks that each bug still applies to the source.
func TestInjectedBugs(t *testing.T) {
	for _, bug := range bugs {
		t.Run(bug.name, func(t *testing.T) {
			path := must(filepath.Abs(root + "/core/controlloop/engine/" + bug.file))
			source := string(must(os.ReadFile(path)))
			if n := strings.Count(source, bug.right); n != 1 {
				t.Fatalf("%s contains %q %d times, want 1: update the table of bugs", bug.file, bug.right, n)
			}
			if !*bugsFlag {
				return
			}
			changed, overlay := filepath.Join(t.TempDir(), bug.file), filepath.Join(t.TempDir(), "overlay.json")
			check(os.WriteFile(changed, []byte(strings.Replace(source, bug.right, bug.wrong, 1)), 0o600))
			check(os.WriteFile(overlay, must(json.Marshal(map[string]any{"Replace": map[string]string{path: changed}})), 0o600))
			out, err := exec.Command("go", "test", "-vet=off", "-overlay", overlay, "-failfast", "-run", "TestRandomScenarios", ".").CombinedOutput()
			found := regexp.MustCompile(differs + `(?s:.*?)-seed \d+`).Find(out)
			if err == nil || found == nil {
				t.Fatalf("the random scenarios did not catch the bug:\n%s", out)
			}
			t.Logf("%s", found)
		})
	}
}
