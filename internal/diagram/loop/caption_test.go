package loop_test

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/diagram/loop"
)

func TestACaptionSaysThatReconcilesFailAndRecover(t *testing.T) {
	line := play(t, "id: retry\n\nkind Widget status.x\nobject Widget w\ncontroller c {\nFor Widget\nReconcile {\nw = Get Widget\n"+
		"s = Get Secret \"token\"\nw.status.x = \"a\"\nStatus.Update w\n}\n}\n\n"+
		"start\nrun for 1s\nkubectl create Secret token\nrun until idle\nrun for 5s\n")
	if got := loop.Caption(line.Loop(2, 0), "en"); !strings.Contains(got, "**8 reconciles return an error.**") {
		t.Errorf("the caption hides the failures: %s", got)
	}
	const want = "**Reconcile sets `status.x: a` on Widget `w`.** The retry of `w` succeeds."
	if got := loop.Caption(line.Loop(5, 0), "en"); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
