// Package clipfile draws a replay.Clip as an animated SVG, one HTML file, or the frames of a GIF or a WebM.
package clipfile

import (
	"cmp"
	"strings"
	"time"
	"unicode"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	"github.com/informerscope/informerscope/internal/diagram/replay"
	"github.com/informerscope/informerscope/internal/figure/animation"
	"github.com/informerscope/informerscope/internal/text"
)

// The formats, which are also the file extensions.
const (
	SVG  = "svg"
	GIF  = "gif"
	WebM = "webm"
	HTML = "html"
)

// Formats lists the formats in the order of their buttons.
var Formats = []string{SVG, GIF, WebM, HTML}

// Size is the size of the graph, without the sentence and the footer, px.
type Size struct{ W, H float64 }

// The usual sizes.
var (
	Wide  = Size{940, 490}
	Embed = Size{720, 400}
	low   = Size{628, 230} // for a phone on its side
	Phone = Size{360, 580}
)

// Options say how a clip looks.
type Options struct {
	Format     string
	Lang       string
	Theme      string // of svgwriter.Options
	Size       Size   // the default is Wide; an HTML file then has the sizes for phones too
	NoSentence bool
	Tick       time.Duration // between two frames of a GIF or a WebM; the default is animation.FrameTime
	Note       string        // at the end of the footer, such as "simulated"; the default is the controller's name
}

// hold is how long the last frame stays before the clip starts again.
const hold = time.Second

// Job draws one file, a little at a time. Do not call it while the recording is being read.
type Job struct {
	Clip *replay.Clip // nil for a Film
	File string       // a name for the file
	W, H float64      // of a frame

	options Options
	title   string
	length  time.Duration
	takes   []*take
	at      time.Duration // the playing time of the next frame
	isDone  bool
}

// New plans a clip with a player's controller, speed and opened informer. It draws nothing. The error is a
// *replay.TooLongError or an *EmptyError, and Problem describes it.
func New(p *replay.Player, from, to time.Duration, o Options) (*Job, error) {
	start, end := p.Span()
	from = max(from, start)
	if from >= min(to, end) {
		return nil, &EmptyError{start, end}
	}
	clip, err := p.Clip(from, to)
	if err != nil {
		return nil, err
	}
	name := text.Visible(p.Source().Analysis.Controllers[p.Controller()].Name)
	o.Note = cmp.Or(o.Note, name)
	j := &Job{Clip: clip, File: fileName(name, o.Format), options: o, length: clip.Length}
	j.title = text.In(o.Lang, "clip.title", "name", cmp.Or(o.Note, "Informerscope"), "from", Seconds(clip.From), "to", Seconds(clip.To))
	j.takes = []*take{newTake(clip, cmp.Or(o.Size, Wide), o)}
	if o.Format == HTML && o.Size == (Size{}) {
		j.takes = append(j.takes, newTake(clip, low, o), newTake(clip, Phone, o))
	}
	j.W, j.H = j.takes[0].extent()
	return j, nil
}

func fileName(controller, format string) string {
	const maxWords = 6
	words := strings.FieldsFunc(controller, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
	return strings.Join(append(words[:min(len(words), maxWords)], "clip."+format), "-")
}

// Percent returns how much is drawn, from 0 to 100.
func (j *Job) Percent() int {
	if j.isDone {
		return 100
	}
	return int(min(99, 100*j.at/max(1, j.length)))
}

// Next does a little work, and has the form of effect.Shoot.Next. For a GIF or a WebM, it returns each frame as SVG.
// For the other formats, it returns "" until it returns the whole file. After that, ok is false.
func (j *Job) Next() (content string, stays time.Duration, percent int, ok bool) {
	switch o := j.options; {
	case j.isDone:
		return "", 0, j.Percent(), false
	case o.Format == GIF || o.Format == WebM:
		var shapes []draw.Shape
		shapes, stays, _ = j.Frame()
		content = svgwriter.SVG(shapes, svgwriter.Options{W: j.W, H: j.H, Theme: o.Theme, Bg: true})
	default:
		content = j.sample()
	}
	return content, stays, j.Percent(), true
}

// Frame returns the next frame of a GIF or a WebM. After the last one, ok is false.
func (j *Job) Frame() (shapes []draw.Shape, stays time.Duration, ok bool) {
	if j.isDone {
		return nil, 0, false
	}
	t := j.takes[0]
	shapes = t.placed(t.frame(j.at))
	j.isDone = j.at >= j.length
	tick := cmp.Or(j.options.Tick, animation.FrameTime)
	j.at += tick
	if j.isDone {
		return shapes, hold, true
	}
	return shapes, tick, true
}

// sample reads some more frames, and returns the file after the last one.
func (j *Job) sample() string {
	const framesPerCall = 25
	for range framesPerCall {
		ms := int(j.at.Milliseconds())
		for _, t := range j.takes {
			t.sample(ms)
		}
		j.isDone = j.at >= j.length+hold
		switch {
		case j.isDone && j.options.Format == HTML:
			return j.html(ms)
		case j.isDone:
			t := j.takes[0]
			return t.sampled(ms).SVG(svgwriter.Options{W: j.W, H: j.H, Title: j.title, Desc: t.still.says, Theme: j.options.Theme, Bg: true}) + "\n"
		}
		j.at += animation.SampleMs * time.Millisecond
	}
	return ""
}
