package follow

import (
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/figure/animation"
	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/story/keycolour"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

// The sizes of the diagrams in files, px.
const (
	postW, postH           = 624, 450 // a blog's column
	phoneW, phoneH         = 340, 560
	animationW, animationH = 1040, 540
)

// Dwell returns how long a caption takes to read.
func Dwell(caption string) time.Duration { return scenarios.Reading(text.Plain(caption)) }

// Doc returns the steps so far as the content of one HTML file.
func (r *Replay) Doc(k Look) *standalone.Doc {
	doc := &standalone.Doc{Lang: k.Lang, Title: text.Plain(r.Title(k)), Last: len(r.Steps)}
	wide := scene.View{Layout: scene.Embed, Options: pipeline.Options{W: postW, H: postH, Sizer: r.newSizer()}}
	narrow := scene.View{Layout: scene.Phone, Options: pipeline.Options{W: phoneW, H: phoneH, Sizer: r.newSizer()}}
	for n := range r.Steps {
		caption := r.Caption(n, k)
		figure := func(v scene.View) standalone.Figure {
			v.Plan = r.Plan(n)
			diagram, moves := r.figure(n, v, k)
			return standalone.Figure{Shapes: diagram.Shapes, W: v.Options.W, H: v.Options.H, Label: text.Plain(caption), Moves: moves}
		}
		doc.Steps = append(doc.Steps, standalone.Step{
			Number: n + 1, Caption: standalone.Spans(caption), Dwell: Dwell(caption), Wide: figure(wide), Narrow: figure(narrow),
		})
	}
	return doc
}

// The measures of an animation's frame, px.
const (
	frameMargin  = 16
	captionSize  = 19
	captionLead  = 25
	captionWidth = animationW
)

// Animation draws the steps so far, one frame at a time.
type Animation struct {
	W, H  float64
	Steps int

	captions []string
	figures  func(n int) ([]draw.Shape, []diagram.Move)
	top      float64 // of the diagram

	next   int
	shapes []draw.Shape // of the step that the frames move to; nil between steps
	moves  []diagram.Move
	keys   keycolour.Keys
	at     time.Duration // into those moves
}

// Animation returns the frames of a GIF. If still is true, it has one frame for each step.
func (r *Replay) Animation(k Look, still bool) *Animation {
	a := &Animation{Steps: len(r.Steps)}
	lines := 1
	for n := range r.Steps {
		a.captions = append(a.captions, r.Caption(n, k))
		lines = max(lines, len(a.captionLines(n)))
	}
	a.top = frameMargin + float64(lines)*captionLead + frameMargin/2
	a.W, a.H = animationW+2*frameMargin, a.top+animationH+frameMargin
	view := scene.View{Plan: pipeline.All, Options: pipeline.Options{W: animationW, H: animationH, Sizer: r.newSizer()}}
	a.figures = func(n int) ([]draw.Shape, []diagram.Move) {
		diagram, moves := r.figure(n, view, k)
		if still {
			moves = nil
		}
		return diagram.Shapes, moves
	}
	return a
}

func (a *Animation) captionLines(n int) []string {
	position := draw.Number(n+1) + "/" + draw.Number(a.Steps) + "  "
	return film.Wrap(position+film.Plain(a.captions[n]), captionWidth, captionSize)
}

// Drawn returns the number of steps that are complete.
func (a *Animation) Drawn() int { return a.next }

// Next returns the next frame and how long it stays. ok is false after the last frame.
func (a *Animation) Next() (frame []draw.Shape, stays time.Duration, ok bool) {
	n := a.next
	if n == a.Steps {
		return nil, 0, false
	}
	if a.shapes == nil {
		a.shapes, a.moves = a.figures(n)
		a.at, a.keys = 0, standalone.KeysIn(a.shapes)
	}
	a.at += animation.FrameTime
	shapes := a.shapes
	if ms := float64(a.at.Milliseconds()); ms < diagram.Total(a.moves) {
		shapes, stays = diagram.At(a.shapes, a.moves, ms), animation.FrameTime
	} else {
		stays = Dwell(a.captions[n])
		a.shapes = nil
		a.next++
	}
	for i, line := range a.captionLines(n) {
		y := frameMargin + captionSize + float64(i)*captionLead
		var runs []draw.Run
		for _, span := range a.keys.Split([]text.Span{{Text: line}}) {
			runs = append(runs, draw.Run{Text: span.Text, Ink: span.Ink})
		}
		frame = append(frame, draw.Shape{Kind: draw.Words, X: frameMargin, Y: y, Size: captionSize, Runs: runs})
	}
	for _, s := range shapes {
		frame = append(frame, s.Shifted(frameMargin, a.top))
	}
	return frame, stays, true
}
