package clipfile

import (
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/replay"
	"github.com/informerscope/informerscope/internal/figure/animation"
)

// Film is a clip whose frames and words come from the caller, and not from a recording.
type Film struct {
	Title  string
	Length time.Duration
	Still  time.Duration // the moment for readers who want no motion
	// Low is for a phone on its side.
	Wide, Low, Phone Size
	// Start returns a camera at the start of the film.
	Start func(Size) Camera
}

// Camera returns the shot at a time, which must not decrease. The next call can overwrite it.
type Camera func(at time.Duration) Shot

// Shot is a frame of a film, with a sentence above it and two lines below it. Lead is the bold start of the sentence.
type Shot struct {
	Frame      diagram.Frame
	Lead, Rest string
	Footer     [2]string
}

// NewFilm plans the file of a film. It draws nothing. Without a size, it uses Wide, and an HTML file has all three.
func NewFilm(f Film, file string, o Options) *Job {
	j := &Job{File: file, options: o, title: f.Title, length: f.Length}
	sizes := []Size{o.Size}
	if o.Size == (Size{}) {
		sizes = []Size{f.Wide, f.Low, f.Phone} // in the order that player.js expects
	}
	if o.Format != HTML {
		sizes = sizes[:1]
	}
	for _, o.Size = range sizes {
		j.takes = append(j.takes, newFilmTake(f, o))
	}
	j.W, j.H = j.takes[0].extent()
	return j
}

func newFilmTake(f Film, o Options) *take {
	t := &take{Options: o, length: f.Length, stillAt: f.Still, camera: f.Start(o.Size), sampler: animation.NewSampler()}
	t.top = t.sentenceHeight()
	return t
}

// StillFrame returns the film's moment Still in o.Size, with its size and its sentence.
func (f Film) StillFrame(o Options) (shapes []draw.Shape, w, h float64, sentence string) {
	t := newFilmTake(f, o)
	shapes = t.placed(t.frame(f.Still))
	w, h = t.extent()
	return shapes, w, h, t.plainSentence()
}

// Picture returns one shot as an SVG file, and its size. o.Size is that of the shot's frame.
func Picture(shot Shot, title string, o Options) (svg string, w, h float64) {
	start := func(Size) Camera { return func(time.Duration) Shot { return shot } }
	shapes, w, h, sentence := Film{Start: start}.StillFrame(o)
	return svgwriter.SVG(shapes, svgwriter.Options{W: w, H: h, Title: title, Desc: sentence, Theme: o.Theme, Bg: true}), w, h
}

// shoot returns the graph of a film, and updates the words around it.
func (t *take) shoot(at time.Duration) diagram.Frame {
	shot := t.camera(at)
	if s := (replay.Sentence{Lead: shot.Lead, Rest: shot.Rest}); s != t.sentence {
		t.sentence = s
		t.above = t.paintSentence()
	}
	if shot.Footer != t.footerLines {
		t.footerLines = shot.Footer
		t.footer = t.paintFooterLines()
	}
	return shot.Frame
}

// footerRows returns how many rows each line of a film's footer can wrap into.
func (t *take) footerRows() int {
	if t.isNarrow() {
		return 2
	}
	return 1
}

func (t *take) paintFooterLines() []draw.Shape {
	var c draw.Canvas
	y, bold := t.Size.H, len(t.footerLines[0])
	for _, line := range t.footerLines {
		rows, _ := wrap(line, bold, t.Size.W, smallestText, t.footerRows())
		for _, row := range rows {
			y += footerLine
			c.Words(0, y, smallestText, draw.Start, draw.Text, row...)
		}
		bold = 0
	}
	return c.Out
}
