package player

import (
	"strconv"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
)

func TestAPipelineLessonShowsItsBugAndThenItsFix(t *testing.T) {
	laptop := Resized{W: 1366, H: 650, BoxW: 806, BoxH: 330}
	for _, c := range []struct {
		lesson string
		step   int
		faulty string // "" after the fix, or without a bug
		diff   bool
	}{
		{"panic-ends-it", 1, "pod := obj.(*v1.Pod)", false},
		{"panic-ends-it", 6, "", true},
		{"worker-panics", 5, "c.queue.Done(key)", false},
		{"never-forgotten", 7, "", true},
		{"lost-lease", 3, "for c.next(ctx) {", false},
		{"drain-leaves-work", 3, "", false},
	} {
		p := opened("#s="+c.lesson+"&step="+strconv.Itoa(c.step), laptop)
		code, faulty := p.Listing(), ""
		if code.Bug >= 0 {
			faulty = strings.TrimSpace(code.Lines[code.Bug].Text)
		}
		if faulty != c.faulty || code.Diff != c.diff || !p.AboutBug() || !p.CodeOpen() || p.app().Code.codeColumns() < 60 {
			t.Errorf("%s, step %d: faulty line %q, diff %v, in view %v, open %v, %d columns", c.lesson, c.step, faulty, code.Diff, p.AboutBug(), p.CodeOpen(), p.app().Code.codeColumns())
		}
		if follow(p, Fold{What: string(loopplay.ToggleDiff)}); code.HasDiff && p.Listing().Diff == c.diff {
			t.Errorf("%s, step %d: the diff does not toggle", c.lesson, c.step)
		}
	}
}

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
