package router_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/playground"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/scenarios"
)

// comparisonFault describes a label that is small, outside the picture or covered, or a token in a wrong colour.
func comparisonFault(pic stage.Picture, legend *diagram.Legend) string {
	var used []layout.Rect
	for i := range pic.Shapes {
		s := &pic.Shapes[i]
		r := diagram.Bounds(s)
		switch isToken := diagram.IsBody(s); {
		case isToken && s.Fill != legend.Ink(s.Key) && s.Stroke != legend.Ink(s.Key):
			return fmt.Sprintf("%v has another colour than in the caption", s)
		case s.Kind == draw.Words && s.Size < 13:
			return fmt.Sprintf("%v is %.1f px", s, s.Size)
		case min(r.X, r.Y, pic.W-r.Right(), pic.H-r.Bottom()) < -scene.Margin:
			return fmt.Sprintf("%v is outside the picture", s)
		case isToken, s.Kind == draw.Words && s.Key == "":
			if slices.ContainsFunc(used, r.Inset(layout.Even(1, 2)).Overlaps) {
				return fmt.Sprintf("%v overlaps a token or a label", s)
			}
			used = append(used, r)
		}
	}
	return ""
}

func TestEveryComparisonIsLegibleAndKeepsItsColours(t *testing.T) {
	windows := map[string]router.Resized{"": laptopWindow, "&embed": {W: 640, H: 360, BoxW: 632, BoxH: 240}, "&lang=zh": phoneWindow}
	for i, l := range scenarios.List() {
		for _, names := range [][]string{l.Engines, l.Queues} {
			if len(names) < 2 || l.Program() != nil || testing.Short() && i%5 != 0 {
				continue
			}
			for more, window := range windows {
				p := opened("#predict=0&s="+l.ID+"&compare="+strings.Join(names, ",")+more, window)
				for n := range p.Head().Line.Last() + 1 {
					p.Update(noon, stage.Seek{N: n})
					pic, _ := p.Canvas.Picture()
					if fault := comparisonFault(pic, p.Head().Line.Sizer(n).Legend(p.Head().Now.Recorder())); fault != "" {
						t.Errorf("%s at %v px: %s", p.CurrentLink(), window.W, fault)
						break
					}
				}
			}
		}
	}
}

func TestTokensTravelInEveryColumnOfAComparison(t *testing.T) {
	const leastPlaces = 8
	for _, link := range []string{"#s=two-fifos&step=1", "#s=two-fifos&step=6", "#p=play&z=Add+a;+W1+Get&step=1"} {
		p := animated(link+"&compare=all&predict=0", laptopWindow)
		pic, _ := p.Canvas.Picture()
		names := p.Comparison.Names()
		for _, m := range []screen.Msg{stage.Proceed{}, stage.Back{}} {
			places := make([][]layout.Rect, len(names))
			frames := framesOf(p, m)
			stills := slices.Concat(frames[0], frames[len(frames)-1])
			for _, frame := range frames {
				if got, want := len(scene.Titles(frame)), len(scene.Titles(pic.Shapes)); got != want {
					t.Fatalf("%s, %T: a frame has %d titles, want %d", link, m, got, want)
				}
				for _, s := range frame {
					rests := func(o draw.Shape) bool { return o.X == s.X && o.Y == s.Y }
					if !diagram.IsBody(&s) || slices.ContainsFunc(stills, rests) {
						continue
					}
					share := s.X / pic.W
					if p.Hash.Page == "play" { // it stacks the queues
						share = s.Y / pic.H
					}
					if i := int(share * float64(len(names))); !slices.Contains(places[i], diagram.Bounds(&s)) {
						places[i] = append(places[i], diagram.Bounds(&s))
					}
				}
			}
			for i, name := range names {
				if len(places[i]) < leastPlaces {
					t.Errorf("%s, %T: the tokens of %s pass only %d places", link, m, name, len(places[i]))
				}
			}
		}
	}
}

func TestAGhostDoesNotTakeTheColourOfAnotherKey(t *testing.T) {
	p := opened("#p=play&z=Add+a;+Add+old&step=1", playground.RunCommand{Command: sim.Command{Verb: "Add", Key: "new"}})
	shapes := shapesOf(p, "key:new")
	token := shapes[slices.IndexFunc(shapes, func(s draw.Shape) bool { return diagram.IsBody(&s) })]
	if ghost := shapesOf(p, "other:key:old")[0]; !ghost.Stroke.IsToken() || ghost.Stroke == token.Fill {
		t.Errorf("the ghost is %v, and the other key is %v", ghost, token)
	}
}
