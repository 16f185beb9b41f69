package film

import (
	"math"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/text"
)

// MaxPanels bounds a contact sheet.
const MaxPanels = 24

// Panels are the steps a sheet shows: the marked ones; without marks those that say
// something, without any, all. Of more than MaxPanels some are left out, evenly.
func (f *Film) Panels() []int {
	var marked, told, all []int
	for n, st := range f.Run.Steps {
		if st.Marker {
			marked = append(marked, n)
		}
		if st.Beat != "" {
			told = append(told, n)
		}
		all = append(all, n)
	}
	for _, some := range [][]int{marked, told, all} {
		if len(some) > 1 || len(some) == len(all) {
			return evenly(some, MaxPanels)
		}
	}
	return all
}

func evenly(all []int, most int) []int {
	if len(all) <= most {
		return all
	}
	out := make([]int, most)
	for i := range out {
		out[i] = all[i*(len(all)-1)/(most-1)]
	}
	return out
}

// Measures of a sheet in stage pixels.
const (
	margin   = 28.
	gap      = 24.
	head     = 84. // title and question
	foot     = 30.
	pad      = 10. // around a panel's picture
	nameSize = 17.
	saidSize = 16.
	saidLead = 22.

	questionLead = 26.
)

// Sheet draws a contact sheet: the panels in rows of columns, each with its number, its
// command and what is said about it. columns 0 chooses by the layout.
func (f *Film) Sheet(k Look, columns int) Picture {
	panels := f.Panels()
	v := f.view(0, k)
	w, h := f.Story(k).size(0, f.Last())
	switch {
	case columns > 0:
	case v.Layout == scene.Phone:
		columns = 4
	default:
		columns = 2
	}
	columns = max(1, min(columns, len(panels)))
	cell := w + 2*pad
	width := 2*margin + float64(columns)*cell + float64(columns-1)*gap
	p := Picture{W: width, Title: f.title(k.Lang), Desc: Plain(f.Lesson.Text(k.Lang, "question"))}
	top := margin + p.paragraph(margin, margin+24, 28, width-2*margin, draw.Bold(p.Title))
	question := draw.WrapProse(captionRuns(f.Lesson.Text(k.Lang, "question"), keysAt(f.Line, 0)), 19, width-2*margin)
	for i, line := range question {
		p.words(margin, top+54+float64(i)*questionLead, 19, line...)
	}
	y := top + head + float64(len(question)-1)*questionLead
	for row := 0; row < len(panels); row += columns {
		lines := 1
		var said [][][]draw.Run
		for i, n := range panels[row:min(row+columns, len(panels))] {
			text := ""
			if f.Run.Steps[n].Beat != "" || f.Lesson.IsShort() || f.director != nil {
				text = f.Beat(n, k.Lang)
			}
			said = append(said, draw.WrapProse(captionRuns(text, keysAt(f.at(n).Line, n)), saidSize, cell-2*pad))
			lines = max(lines, len(said[i])+len(stepName(n, f.Name(n, k.Lang), f.opens(panels, row+i, k.Lang), w))-1)
		}
		tall := h + 2*pad + 36 + float64(lines)*saidLead
		for i, beat := range said {
			n := panels[row+i]
			panel := f.Panel(n, k)
			panel.W, panel.H = max(panel.W, w), max(panel.H, h)
			p.told(panel, n, f.Name(n, k.Lang), margin+float64(i)*(cell+gap), y, tall, f.opens(panels, row+i, k.Lang), beat)
		}
		y += tall + gap
	}
	y += p.paragraph(margin, y+6, 14, width-2*margin, draw.Run{Text: f.source(k.Lang), Ink: draw.Text3})
	p.H = math.Ceil(y - gap + foot + margin)
	return p
}

// told puts a picture of step n into a box at x, y that is tall high, with its number and what it is called, the
// chapter that it opens, and what is said about it.
func (p *Picture) told(panel Picture, n int, called string, x, y, tall float64, opens string, said [][]draw.Run) {
	w, h := panel.W, panel.H
	cell := w + 2*pad
	p.Shapes = append(p.Shapes, draw.Shape{Kind: draw.Rect, X: x, Y: y, W: cell, H: tall, R: 8, Fill: draw.Bg, Stroke: draw.Line, StrokeWidth: 1})
	for _, s := range panel.Shapes {
		p.Shapes = append(p.Shapes, inside(s, w, h).Shifted(x+pad, y+pad))
	}
	under := y + h + 2*pad
	p.Shapes = append(p.Shapes, draw.Shape{Kind: draw.Rect, X: x, Y: under, W: cell, H: 1, Fill: draw.Line2})
	name := stepName(n, called, opens, w)
	for j, line := range name {
		p.words(x+pad, under+24+float64(j)*saidLead, nameSize, line...)
	}
	for j, line := range said {
		p.words(x+pad, under+48+float64(len(name)-1+j)*saidLead, saidSize, line...)
	}
}

// stepName returns the lines with a step's number, what it is called, and the chapter that it opens.
func stepName(n int, called, opens string, width float64) [][]draw.Run {
	name := []draw.Run{{Text: strconv.Itoa(n) + "  ", Bold: true, Ink: draw.Text3}, {Text: text.Isolated(called), Bold: true}}
	if opens != "" {
		name = append(name, draw.Run{Text: "   " + opens, Ink: draw.Text3})
	}
	return draw.WrapRuns(name, nameSize, width)
}

// opens is the title of the chapter that a panel opens: what is so from there on may have been said in a
// step that the sheet leaves out.
func (f *Film) opens(panels []int, i int, lang string) string {
	chapter := f.Run.Steps[panels[i]].Chapter
	if chapter == "" || i > 0 && f.Run.Steps[panels[i-1]].Chapter == chapter {
		return ""
	}
	return Plain(f.Lesson.Text(lang, chapter))
}

// inside clips a shape that reaches out of its panel, as the page's stage does.
func inside(s draw.Shape, w, h float64) draw.Shape {
	x0, y0, x1, y1 := s.Bounds()
	if s.ClipW == 0 && (x0 < -pad || y0 < -pad || x1 > w+pad || y1 > h+pad) {
		s.ClipX, s.ClipY, s.ClipW, s.ClipH = -pad, -pad, w+2*pad, h+2*pad
	}
	return s
}

// source says where the sheet comes from.
func (f *Film) source(lang string) string {
	if f.sides != nil || f.director != nil { // there is no single engine
		return "Informerscope"
	}
	out := "Informerscope · " + text.For(lang).Text("cli.engine", "engine", f.Run.Setting())
	if proof, ok := f.Lesson.Verified(f.Run.Engine); ok {
		out += " · " + text.For(lang).Text("page.verified", "version", proof.On())
	}
	return out
}

// words puts a line at x, y.
func (p *Picture) words(x, y, size float64, runs ...draw.Run) {
	if len(runs) > 0 {
		p.Shapes = append(p.Shapes, draw.Shape{Kind: draw.Words, X: x, Y: y, Size: size, Runs: runs})
	}
}

// paragraph puts a text in lines of some width from x, y. It returns how much higher than one line they are.
func (p *Picture) paragraph(x, y, size, width float64, runs ...draw.Run) (extra float64) {
	const leading = 1.25 // em
	for i, line := range draw.WrapRuns(runs, size, width) {
		extra = float64(i) * math.Round(size*leading)
		p.words(x, y+extra, size, line...)
	}
	return extra
}

// Wrap breaks a text into lines of at most width px: at blanks, and between the characters of
// scripts that have none. A word that is longer breaks like a name.
func Wrap(s string, width, size float64) []string {
	var lines []string
	for _, line := range draw.WrapProse([]draw.Run{draw.Regular(s)}, size, width) {
		lines = append(lines, strings.TrimSpace(draw.TextOf(line)))
	}
	return lines
}
