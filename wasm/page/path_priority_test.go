package page

import (
	"fmt"
	"regexp"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
)

var priorityWords = regexp.MustCompile(`(?i).{0,40}(priorit|优先级|[−-]100\b).{0,40}`)

// shownPriority returns the first mention of a priority in the caption, the side panel or the picture, or "".
func shownPriority(p *Page) string {
	shown := ""
	visit(p.view(), func(tag string, _ map[string]string, said string) bool {
		shown += said + "\n"
		return tag != "dialog"
	})
	picture, _ := p.Canvas.Picture()
	for _, shape := range picture.Shapes {
		for _, run := range shape.Runs {
			shown += run.Text + "\n"
		}
	}
	return priorityWords.FindString(shown)
}

// No lesson of the path explains priorities.
func TestThePathShowsNoPriority(t *testing.T) {
	for _, l := range corepath.Lessons() {
		var moments []string
		for n := range l.Items {
			moments = append(moments, fmt.Sprint("step=", n))
		}
		for _, a := range corepath.Actions(l) {
			moments = append(moments, "turn="+a.ID)
		}
		for _, lang := range []string{"en", "zh"} {
			p := shownAt(1366, "#p=course", laptop)
			for _, moment := range moments {
				link := "#motion=none&s=" + l.ID + "&lang=" + lang + "&" + moment
				p.Update(time.Time{}, screen.Opened{Hash: link})
				for _, tab := range []string{loopplay.StateTab, loopplay.WhyTab} {
					p.Update(time.Time{}, stage.ShowSide{Tab: tab})
					if found := shownPriority(p); found != "" {
						t.Errorf("%s, tab %s: the screen shows %q", link, tab, found)
					}
				}
			}
		}
	}
}

func TestABranchStillShowsTheLowPriority(t *testing.T) {
	p := shownAt(1366, "#motion=none&s=reconcile-result&step=1", laptop, stage.ShowSide{Tab: loopplay.StateTab})
	for !regexp.MustCompile(`priority −100`).MatchString(shownPriority(p)) {
		if p.Lesson.Ended() {
			t.Fatal("no step shows the priority of a key from the initial list")
		}
		p.Update(time.Time{}, stage.Seek{N: p.Head().Step + 1})
	}
}
