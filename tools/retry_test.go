//go:build linux

package tools_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

func TestOnlyACrashOfTheRaceDetectorIsRetried(t *testing.T) {
	const crash = `echo "ThreadSanitizer: CHECK failed: tsan_rtl.cpp:1" >&2; printf 'FAIL\ta\n'; exit 66`
	for name, c := range map[string]struct {
		first, second string
		runs, status  int
	}{
		"a pass":                        {"exit 0", "exit 1", 1, 0},
		"a failure":                     {"exit 1", "exit 0", 1, 1},
		"a crash":                       {crash, "exit 0", 2, 0},
		"a fault outside Go":            {`printf 'SIGSEGV: segmentation violation\nFAIL\ta\n'; exit 1`, "exit 0", 2, 0},
		"a nil pointer":                 {`printf 'panic: x\n[signal SIGSEGV: segmentation violation code=0x1]\nFAIL\ta\n'; exit 1`, "exit 0", 1, 1},
		"two crashes":                   {crash, crash, 2, 66},
		"a crash, then a race":          {crash, "echo WARNING: DATA RACE; exit 1", 2, 1},
		"a race and a crash":            {"echo WARNING: DATA RACE >&2;" + crash, "exit 0", 1, 66},
		"a failure and a crash":         {"echo --- FAIL: TestX;" + crash, "exit 0", 1, 66},
		"a panic and a crash":           {`printf 'panic: x\nFAIL\tb\n';` + crash, "exit 0", 1, 66},
		"two lines of one crash":        {"echo SIGSEGV: segmentation violation;" + crash, "exit 0", 2, 0},
		"crashes in two packages":       {"(" + crash + ");" + crash, "exit 0", 2, 0},
		"two lines and a timeout":       {`printf 'panic: test timed out\nFAIL\tb\n'; echo SIGSEGV: segmentation violation;` + crash, "exit 0", 1, 66},
		"two lines and a killed test":   {`printf 'signal: killed\nFAIL\tb\n'; echo SIGSEGV: segmentation violation;` + crash, "exit 0", 1, 66},
		"a crash and a build error":     {"(" + crash + `); printf 'FAIL\tb [build failed]\n'; exit 1`, "exit 0", 1, 1},
		"a passing test quotes a crash": {`printf 'ThreadSanitizer: CHECK failed\nok  \ta\nFAIL\tb\n'; exit 1`, "exit 0", 1, 1},
		"another fatal error":           {"echo ThreadSanitizer: failed to allocate; exit 66", "exit 0", 1, 66},
	} {
		t.Run(name, func(t *testing.T) {
			tally := filepath.Join(t.TempDir(), "runs")
			program := `printf x >>"$0"; if [ "$(cat "$0")" = x ]; then ` + c.first + "; else " + c.second + "; fi"
			cmd := exec.Command(script("tools/retry-detector-crash"), "sh", "-c", program, tally)
			out, _ := cmd.CombinedOutput()
			runs, err := os.ReadFile(tally)
			if status := cmd.ProcessState.ExitCode(); err != nil || len(runs) != c.runs || status != c.status {
				t.Errorf("got %d runs and status %d (%v), want %d and %d:\n%s", len(runs), status, err, c.runs, c.status, out)
			}
		})
	}
}
