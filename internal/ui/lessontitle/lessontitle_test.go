package lessontitle

import (
	"encoding/base64"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/scenarios"
)

func TestEveryLessonHasItsTitleWithAndWithoutTheLinker(t *testing.T) {
	defer func() { linked = "" }()
	_, value, _ := strings.Cut(LinkerFlag(), "=")
	for _, linked = range []string{"", value} {
		for _, l := range scenarios.List() {
			for _, lang := range scenarios.Languages {
				if got, want := Of(l.ID, lang), l.Place()+" · "+l.Text(lang, "title"); got != want {
					t.Errorf("Of(%q, %q) = %q, want %q", l.ID, lang, got, want)
				}
			}
		}
		if got := Of("own", "en") + Of("", "en"); got != "" {
			t.Errorf("an unknown lesson has the title %q", got)
		}
	}
	linked = base64.StdEncoding.EncodeToString([]byte("owns\ten\tLinked\n"))
	if got := Of("owns", "en"); got != "Linked" {
		t.Errorf("got %q, want the linked title", got)
	}
}

// Windows limits a command line to 32,767 characters.
func TestTheFlagFitsOnACommandLine(t *testing.T) {
	if n := len(LinkerFlag()); n > 24_000 {
		t.Errorf("the flag has %d characters", n)
	}
}
