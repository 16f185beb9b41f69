package page

import (
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/ui/keymark"
)

func TestCaptionsUseTheColoursOfTheDiagram(t *testing.T) {
	for _, link := range []string{
		"#s=gone-relist&predict=0&step=6",
		"#s=gone-relist&predict=0&step=6&compare=all",
		"#s=raised-and-last&predict=0&step=4&compare=all",
		"#s=everyone-waits&predict=0&step=3",
		"#s=owns&predict=0&step=4",
		"#program=sample&z=run+write",
		"#s=owns&predict=0&step=4&view=all",
		"#p=play&z=Add+b%3B+create+p1%3B+Add+a",
	} {
		synctest.Test(t, func(t *testing.T) {
			p, _ := inBrowser(t, map[string]any{}, link)
			pic, _ := p.Canvas.Picture()
			tokens := 0
			for _, s := range pic.Shapes {
				if !diagram.IsBody(&s) {
					continue
				}
				tokens++
				if ink := p.Canvas.Legend().Ink(s.Key); s.Fill != ink && s.Stroke != ink {
					t.Errorf("%s: %s is %v in the caption, but %v in the diagram", link, s.Key, ink, s.Fill)
				}
			}
			if tokens == 0 {
				t.Errorf("%s has no tokens", link)
			}
		})
	}
}

func TestATokenInAComparisonDescribesItsOwnColumn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p, _ := inBrowser(t, map[string]any{}, "#p=play&set=queue:priority&compare=all&z=Add+a%3BAdd+b+prio=3")
		pic, _ := p.Canvas.Picture()
		got := p.Inspector.Cards(idsOf(keymark.Spots(pic.Shapes)))
		slices.Sort(got)
		want := []string{
			"client-go: a · position 1 in the queue", "client-go: b · position 2 in the queue",
			"priority: a · position 2 in the queue", "priority: b · position 1 in the queue",
		}
		if !slices.Equal(got, want) {
			t.Errorf("the cards are %q, want %q", got, want)
		}
		p.Router.Update(time.Now(), stage.PickToken{ID: "key:b|priority"})
		if text := p.Panels.Inspected().TextContent(); !strings.HasPrefix(text, "b, priority") || !strings.Contains(text, "1st") {
			t.Errorf("the inspector says %q", text)
		}
	})
}
