package router

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen/editor"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

const pastedPod = "apiVersion: v1\nkind: Pod\nmetadata:\n  name: a\n"

func TestAScenarioWithoutAHeaderOpensEverywhere(t *testing.T) {
	for _, source := range []string{"create a", "create a\n" + pastedPod, "kind: Secret\r\n\r\ncreate a\r\n",
		"See:\n```iq\ntitle: Mine\ncreate a n1\n" + pastedPod + "```\n", "create a\n```yaml\n" + pastedPod + "```\n"} {
		typed, dropped := openWithFile("#p=edit", ""), openWithFile("#p=course", source)
		typed.do(editor.Typed{Text: source})
		typed.do(effect.Rang{Name: editor.RunTimer})
		dropped.do(files.FileChosen{Name: "a.iq"})
		for way, s := range map[string]*fileShell{"typed": typed, "dropped": dropped, "linked": openWithFile("#embed&iq=AAAA", source)} {
			if s.Head() == nil || !strings.HasPrefix(s.Caption(1), "**The cache now has `a@2`.**") {
				t.Errorf("%q does not run when it is %s: %s", source, way, s.Notice())
			}
		}
	}
}

func TestProseAboveAnObjectIsNotAStep(t *testing.T) {
	for _, prose := range []string{"create this pod", "Add this:", "update failed."} {
		if f, err := files.ReadFile("a.txt", prose+"\n\n"+pastedPod, nil); err != nil || !f.IsTrace() {
			t.Errorf("the object below %q is not read: %v", prose, err)
		}
	}
}
