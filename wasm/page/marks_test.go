package page

import (
	"testing"
	"testing/synctest"

	"github.com/informerscope/informerscope/internal/diagram"
)

func TestCaptionsUseTheColoursOfTheDiagram(t *testing.T) {
	for _, link := range []string{
		"#s=gone-relist&predict=0&step=6",
		"#s=gone-relist&predict=0&step=6&compare=all",
		"#s=raised-and-last&predict=0&step=4&compare=all",
		"#s=everyone-waits&predict=0&step=3",
		"#s=owns&predict=0&step=4&view=all",
		"#p=play&z=Add+b%3B+create+p1%3B+Add+a",
	} {
		synctest.Test(t, func(t *testing.T) {
			p, _ := inBrowser(t, map[string]any{}, link)
			pic, _ := p.Picture()
			tokens := 0
			for _, s := range pic.Shapes {
				if !diagram.IsBody(&s) {
					continue
				}
				tokens++
				if ink := p.legend().Ink(s.Key); s.Fill != ink && s.Stroke != ink {
					t.Errorf("%s: %s is %v in the caption, but %v in the diagram", link, s.Key, ink, s.Fill)
				}
			}
			if tokens == 0 {
				t.Errorf("%s has no tokens", link)
			}
		})
	}
}
