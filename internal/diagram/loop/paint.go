package loop

import (
	"math"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
)

// minText is the size of the smallest text, px.
const minText = 13

// layers is the number of canvases of a painter.
const layers = 4

var dashed = [2]float64{4, 3}

// painter paints one frame in a layout. Afterwards, it knows the way between any two tokens.
type painter struct {
	*frame
	*places

	back, rails, stations draw.Canvas // the boxes, the tracks, and the frames on them
	draw.Canvas                       // tokens and labels, and in the end everything
	flow                  flow.Flow   // puts the tokens, and collects their items

	tracks   diagram.Tracks
	stops    []flow.Stop // where a place's tokens stop if they are not drawn there
	legs     []leg
	owned    []ownedCard
	emphases []Emphasis

	railFrom float64 // the x from which no cached object lies on the track of the informer that is being painted
}

func paint(f *frame, at *places) *painter { return new(painter).repaint(f, at) }

// repaint paints another frame into the painter's buffers.
func (p *painter) repaint(f *frame, at *places) *painter {
	shapes, items := p.Out[:0], p.flow.Items[:0]
	*p = painter{frame: f, places: at, tracks: p.tracks[:0], stops: p.stops[:0], legs: p.legs[:0], owned: p.owned[:0]}
	scratch := &f.Run.scratch
	p.back.Out, p.rails.Out, p.stations.Out, p.Out = scratch[0][:0], scratch[1][:0], scratch[2][:0], scratch[3][:0]
	p.MinText = minText
	p.flow = flow.Flow{Part: &flow.Part{Style: &flow.Style{Size: p.size, Token: p.token}}, Canvas: &p.Canvas}
	p.flow.Items = items
	p.paintParts()
	*scratch = [layers][]draw.Shape{p.back.Out, p.rails.Out, p.stations.Out, p.Out}
	below := len(p.back.Out) + len(p.rails.Out) + len(p.stations.Out)
	for i := range p.emphases {
		p.emphases[i].From += below
		p.emphases[i].To += below
	}
	p.Out = slices.Grow(shapes, below+len(p.Out))
	for _, layer := range scratch {
		p.Out = append(p.Out, layer...)
	}
	return p
}

func (p *painter) paintParts() {
	p.paintControls()
	sources := sourcePainter{p}
	controllers := controllerPainter{p}
	sources.paintSources()
	if p.stopped {
		controllers.paintStopped()
		return
	}
	for i, r := range p.rows {
		if p.drawsInformer(r) {
			sources.paintWatch(r, i)
			sources.paintInformer(r, i)
			sources.paintHandlers(r, p.lanes[i].informer)
		}
	}
	if len(p.controllers) > 0 && !p.view.Intro.NoReconcile {
		controllers.paintQueues()
		controllers.paintReconcile()
		controllers.paintRead()
		controllers.paintWrite()
		p.paintHotLoop()
	}
	if omitted := p.omitted(); omitted != "" && p.footer {
		p.Words(p.w, p.h, minText, draw.End, draw.Text2, draw.Regular(omitted))
	}
	p.paintBadges()
}

// omitted counts the components that are not drawn, or returns "".
func (f *frame) omitted() string {
	var parts []string
	if n := len(f.sources) - len(f.rows); n > 0 {
		parts = append(parts, f.count("more.informers", n))
	}
	if f.moreControllers > 0 {
		parts = append(parts, f.count("more.controllers", f.moreControllers))
	}
	return strings.Join(parts, " · ")
}

// plainBox is the look of the parts outside the four boxes.
var plainBox = flow.Box{Fill: draw.Plate, Edge: draw.Neutral}

const boxRadius, plateRadius = 9, 7

func box(c *draw.Canvas, r rect, radius float64, fill, stroke draw.Ink) *draw.Shape {
	return c.Box(r.X, r.Y, r.W, r.H, radius, fill, stroke, 1.25)
}

// station draws a frame in which tokens stop.
func (p *painter) station(r rect, radius float64, edge draw.Ink) {
	box(&p.stations, r, radius, draw.Plate, edge).Part = diagram.TrackMark
}

// firstFitting returns the first text that fits in a width at the smallest size, or else the last.
func firstFitting(width float64, texts ...[]draw.Run) []draw.Run {
	for _, runs := range texts {
		if draw.Width(runs, minText) <= width {
			return runs
		}
	}
	return texts[len(texts)-1]
}

func line(runs ...draw.Run) []draw.Run { return runs }

func grey(text string) draw.Run { return draw.Inked(text, draw.Text2) }

// linesIn returns how many lines of text fit in a height.
func (m *metrics) linesIn(h float64) int { return max(0, int((h+1)/m.lineH)) }

// write sets lines from the top of r. It leaves out the lines and the runs that r has no room for.
func (p *painter) write(r rect, anchor draw.Anchor, lines ...[]draw.Run) {
	x := r.X + r.W*float64(anchor)/2
	for i, runs := range lines[:min(len(lines), p.linesIn(r.H))] {
		if runs = wholeRuns(runs, r.W); len(runs) > 0 {
			p.Words(x, r.Y+(float64(i)+0.5)*p.lineH+p.size*0.32, shrunk(runs, p.size, r.W), anchor, draw.Text, runs...)
		}
	}
}

// wholeRuns returns the first runs of a text that fit in a width at the smallest size.
func wholeRuns(runs []draw.Run, width float64) []draw.Run {
	for len(runs) > 0 && !fits(width+0.01, runs...) {
		runs = runs[:len(runs)-1]
	}
	return runs
}

// broken returns a text in as many lines as it needs in a width.
func broken(run draw.Run, width float64) (lines [][]draw.Run) {
	for _, piece := range draw.WrapName(run, minText, width) {
		run.Text = strings.TrimSpace(piece)
		lines = append(lines, line(run))
	}
	return lines
}

// shrunk returns the largest size, up to most, at which a text fits in a width. It is at least minText.
func shrunk(runs []draw.Run, most, width float64) float64 {
	if most == minText {
		return most
	}
	return max(minText, min(most, math.Floor(width/draw.Width(runs, 1))))
}

// above returns the line of text above a track, and below returns all the room under it.
func (m *metrics) above(left, right, y float64) rect {
	bottom := y - m.gutter/2 - 2 - m.air/2
	return between(left, bottom-m.lineH, right, bottom)
}

func (m *metrics) below(left, right, y, bottom float64) rect {
	return between(left, y+m.gutter/2+2+m.air/2, right, bottom)
}

// title writes the name of a box at the top of r, and the first of some notes that fits at its right.
func (p *painter) title(r rect, name []draw.Run, notes ...string) {
	y := r.Y + p.titleH/2 + p.titleSize*0.33
	name = name[:max(1, len(wholeRuns(name, r.W)))]
	rest := shrunk(name, p.size, r.W)
	for i := 1; i < len(name); i++ {
		name[i].Size = rest
	}
	written := p.Words(r.X, y, shrunk(name[:1], p.titleSize, r.W-draw.Width(name[1:], rest)), draw.Start, draw.Text, name...)
	free := r.W - draw.Width(written.Runs, written.Size)
	for _, note := range notes {
		if note != "" && draw.TextWidth(note, minText, false, false) <= free {
			p.Words(r.Right(), y, minText, draw.End, draw.Text2, draw.Regular(note))
			return
		}
	}
}

// linkedTitle writes the title of a box that a click opens, unless the view keeps its boxes closed.
func (p *painter) linkedTitle(c trace.ComponentID, r rect, name []draw.Run) {
	if p.view.Closed {
		p.title(r, name)
		return
	}
	p.As(Hit{Kind: "open", Component: c}.ID(), func() { p.title(r, name, p.say("inside")+" ›", "›") })
}
