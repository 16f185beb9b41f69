package router_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/testing/stages"
	"github.com/informerscope/informerscope/internal/testing/sweep"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
)

func labelOf(s draw.Shape) (label string) {
	for _, r := range s.Runs {
		label += r.Text
	}
	return label
}

// tooSmall returns a label that is under least px when it is scaled, or "".
func tooSmall(shapes []draw.Shape, scale, least float64) string {
	for _, s := range shapes {
		for _, r := range s.Runs {
			size := r.Size
			if size == 0 {
				size = s.Size
			}
			if size*scale < least-.001 && strings.TrimSpace(r.Text) != "" {
				return fmt.Sprintf("%q is %.1f px", labelOf(s), size*scale)
			}
		}
	}
	return ""
}

// absent matches the labels that say that a part does not exist.
var absent = regexp.MustCompile(`^no (predicate|handler|\w+ informer)|none registered|^(无|没有) ?(predicate|handler|\w+ informer)|还没有注册`)

// placeholder describes a box that stands for a part that does not exist, or an unused FIFO that takes the
// room of the store. It returns "" if there is none.
func placeholder(p *router.Router, shapes []draw.Shape) string {
	area := map[string]float64{}
	missesHandler := p.ShowsLoop() && strings.HasPrefix(p.Head().Line.Step(p.Head().Step).Subject, "!handler ") // the step is about that
	for _, s := range shapes {
		if s.Kind == draw.Rect {
			area[s.ID] = max(area[s.ID], s.W*s.H)
		}
		if !absent.MatchString(labelOf(s)) || missesHandler && strings.Contains(labelOf(s), "handler") {
			continue
		}
		for _, box := range shapes {
			if box.Kind == draw.Rect && box.Stroke != draw.None && box.X < s.X && s.X < box.X+box.W && box.Y < s.Y && s.Y < box.Y+box.H {
				return fmt.Sprintf("a box says %q", labelOf(s))
			}
		}
	}
	holds := false // the boxes stay still, so the FIFO keeps the room that any step needs
	for n := 0; n <= p.Head().Line.Last() && area["zone:fifo"] > 0; n++ {
		fifo := p.Head().Line.At(n).FIFO
		holds = holds || len(fifo.Tape)+len(fifo.Trays)+len(fifo.Out)+fifo.Refusals > 0
	}
	if !holds && p.Plan() != pipeline.Store && area["zone:fifo"] > area["zone:store"]+area["zone:index"] {
		return "the empty FIFO is larger than the store"
	}
	return ""
}

func TestEveryStepIsLegibleInEveryWindow(t *testing.T) {
	langs := []string{"en", "zh"}
	for i, l := range scenarios.List() {
		if testing.Short() { // the languages take turns
			langs = []string{[]string{"en", "zh"}[i%2]}
		}
		for _, lang := range langs {
			p, reported := opened("#motion=none&s="+l.ID+"&lang="+lang), map[string]bool{"": true}
			for _, w := range sweep.InTurn(stages.Windows, i/2) {
				p.Update(noon, screen.Opened{Hash: "#motion=none&s=" + l.ID + "&lang=" + lang + w.Link})
				width := w.Width(p.Plan() == pipeline.All)
				p.Update(noon, router.Resized{W: w.W, H: w.H, BoxW: width, BoxH: w.StageH})
				for n := range p.Head().Line.Last() + 1 {
					p.Update(noon, stage.Seek{N: n})
					pic, _ := p.Canvas.Picture()
					scale := min(width/(pic.W+2*scene.Margin), w.StageH/(pic.H+2*scene.Margin))
					timeline, _ := p.Scrubber.Draw(width)
					faults := []string{tooSmall(pic.Shapes, scale, w.MinLabel), placeholder(p, pic.Shapes), tooSmall(timeline, 1, w.MinLabel)}
					if w.H == 768 && p.Canvas.Scene(p.Shown()).Layout != scene.Wide {
						faults = append(faults, "the diagram omits its details")
					}
					if p.Plan() == loop.Plan && w.MinLabel == 13 && (pic.W+2*scene.Margin != width || pic.H+2*scene.Margin != w.StageH) {
						faults = append(faults, "the diagram does not fill the stage")
					}
					for _, fault := range faults {
						if !reported[fault] {
							reported[fault] = true
							t.Errorf("%s@%d, %s, %v×%v: %s", l.ID, n, lang, w.W, w.H, fault)
						}
					}
				}
			}
		}
	}
}

// BenchmarkStep measures a step forward with the first frame of its animation, the diagram and the timeline.
func BenchmarkStep(b *testing.B) {
	for _, id := range []string{"control-loop", "owns", "dirty-and-processing", "gone-relist", "pipeline-under-load"} {
		b.Run(id, func(b *testing.B) {
			p := opened("#s="+id, router.Resized{W: 1366, H: 768, BoxW: 842, BoxH: 478}, router.Started{})
			for b.Loop() {
				if p.Head().Last() {
					p.Update(noon, stage.Seek{N: 0})
				}
				for _, e := range p.Update(noon, stage.Proceed{}) {
					if move, ok := e.(effect.Move); ok {
						move.Frame(0)
					}
				}
				p.Update(noon, stage.Arrived{})
				p.Canvas.Picture()
				p.Scrubber.Draw(1000)
			}
		})
	}
}
