package analyze

import (
	"strings"
	"testing"
)

// The recording stands for those that users have stored, so never regenerate it.
func TestStoredRecordingOpensWhole(t *testing.T) {
	for command, wants := range map[string][]string{
		"analyze testdata/stored": {"14,786 events", "658 reconciles", "[hot-loop]", "[stale-read]"},
		"why testdata/stored shop/web --controller website --reconcile 389": {
			"#388", "[exact]", "status.lastSyncTime", "779 → 780", "For(Website)", "website_controller.go:58", "1fbf4aad-5fa4-4458-9cfc-57113e8df0f2",
		},
	} {
		code, stdout, stderr := run(t, "", strings.Fields(command)...)
		for _, want := range wants {
			if code != 0 || !strings.Contains(stdout, want) {
				t.Errorf("%s: exit %d, want %q in:\n%s%s", command, code, want, stdout, stderr)
			}
		}
	}
}
