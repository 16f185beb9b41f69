package router_test

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

func TestAFailedDownloadLeavesTheSampleController(t *testing.T) {
	p := opened("#s=dirty-and-processing&step=3&code=1")
	p.Code.GotSource(effect.Got{What: stage.SourceWhat, Code: 502})
	if !p.Code.OwnCode() || len(p.Code.Listing().Rows) == 0 || !strings.Contains(p.Notice(), "could not be loaded") {
		t.Errorf("after the failure, the tab is %q and the notice is %q", p.Code.CodeTab(), p.Notice())
	}
	if follow(p, stage.ChooseCode{Tab: "1"}); p.Code.OwnCode() || p.Notice() != "" {
		t.Errorf("after choosing the source again, the tab is %q and the notice is %q", p.Code.CodeTab(), p.Notice())
	}
}
