package player

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen/stage"
)

func TestAFailedDownloadLeavesTheSampleController(t *testing.T) {
	p := opened("#s=dirty-and-processing&step=3&code=1")
	p.app().Code.GotSource(Got{What: stage.SourceWhat, Code: 502})
	if !p.OwnCode() || len(p.Listing().Rows) == 0 || !strings.Contains(p.Notice(), "could not be loaded") {
		t.Errorf("after the failure, the tab is %q and the notice is %q", p.CodeTab(), p.Notice())
	}
	if follow(p, ChooseCode{Tab: "1"}); p.OwnCode() || p.Notice() != "" {
		t.Errorf("after choosing the source again, the tab is %q and the notice is %q", p.CodeTab(), p.Notice())
	}
}
