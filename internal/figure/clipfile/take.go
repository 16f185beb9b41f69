package clipfile

import (
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/replay"
	"github.com/informerscope/informerscope/internal/figure/animation"
)

const margin = 6 // around a frame, px

// footerEvery is how often the clock is redrawn. Each value adds to the size of a file.
const footerEvery = 200 * time.Millisecond

// The IDs of the parts that a take adds. The graph uses none of them.
const (
	sentenceID = -1<<30 - iota
	footerID
	noteID
)

// take plays a clip in one size. The graph starts at the origin, so the sentence has negative coordinates.
type take struct {
	Options
	top     float64 // the height of the sentence
	length  time.Duration
	stillAt time.Duration

	camera      Camera // of a Film; it has no player
	footerLines [2]string

	player   *replay.Player
	played   time.Duration
	narrator replay.Narrator
	sentence replay.Sentence
	label    string // the graph's name for the sentence's key

	above, footer, note []draw.Shape
	last                diagram.Frame // its slices are reused

	sampler *animation.Sampler
	said    []moment // each sentence, from its start
	still   moment   // for readers who want no motion
}

type moment struct {
	ms   int
	says string
}

func newTake(clip *replay.Clip, size Size, o Options) *take {
	o.Size = size
	// The queue is often empty at both ends, so the still is the middle.
	t := &take{Options: o, length: clip.Length, stillAt: clip.Length / 2, player: clip.Start(), sampler: animation.NewSampler()}
	if !o.NoSentence {
		t.top = t.sentenceHeight()
	}
	t.note = t.paintNote()
	return t
}

func (t *take) extent() (w, h float64) {
	return t.Size.W + 2*margin, t.top + t.Size.H + t.footerHeight() + 2*margin
}

// frame returns the picture at a playing time, which must not decrease. The next call overwrites it.
func (t *take) frame(at time.Duration) diagram.Frame {
	at = min(at, t.length)
	var f diagram.Frame
	if t.camera != nil {
		f = t.shoot(at)
	} else {
		f = t.play(at)
	}
	f.Shapes = append(t.last.Shapes[:0], f.Shapes...)
	f.Passing = append(t.last.Passing[:0], f.Passing...)
	for _, part := range []diagram.Passing{{ID: sentenceID, Shapes: t.above}, {ID: noteID, Shapes: t.note}, {ID: footerID, Shapes: t.footer}} {
		f.Shapes = append(f.Shapes, part.Shapes...)
		f.Passing = append(f.Passing, part)
	}
	t.last = f
	return f
}

// play returns the graph of a recording, and updates the words around it.
func (t *take) play(at time.Duration) diagram.Frame {
	t.player.Tick(at - t.played)
	t.played = at
	view := replay.View{W: t.Size.W, H: t.Size.H, Lang: t.Lang}
	if !t.NoSentence {
		// A sentence about the very last event would not stay long enough to be read.
		hasEnded := !t.player.IsPlaying() && t.player.Condition() == replay.Exact
		if s := t.narrator.Sentence(t.player, t.Lang); s != t.sentence && !hasEnded {
			t.sentence, t.label = s, ""
			if s.Key != 0 {
				t.label = t.player.Label(s.Key)
			}
			t.above = t.paintSentence()
		}
		view.Marked = t.label
	}
	if at%footerEvery == 0 || at == t.length {
		t.footer = t.paintFooter()
	}
	return t.player.Frame(view)
}

// placed returns a copy of a frame's shapes, moved below the sentence.
func (t *take) placed(f diagram.Frame) []draw.Shape {
	shapes := make([]draw.Shape, len(f.Shapes))
	for i := range shapes {
		shapes[i] = f.Shapes[i].Shifted(margin, margin+t.top)
	}
	return shapes
}

// sample adds the frame at a time to the sampler.
func (t *take) sample(ms int) {
	at := time.Duration(ms) * time.Millisecond
	t.sampler.Add(ms, t.frame(at))
	now := moment{ms, t.plainSentence()}
	if len(t.said) == 0 || t.said[len(t.said)-1].says != now.says {
		t.said = append(t.said, now)
	}
	if at <= t.stillAt {
		t.still = now
	}
}

// sampled returns the sampled frames, moved below the sentence.
func (t *take) sampled(ms int) *animation.Clip {
	clip := t.sampler.Clip(ms)
	clip.StillMs = t.still.ms
	for _, sprite := range clip.Sprites {
		for i := range sprite.Keyframes {
			sprite.Keyframes[i].X += margin
			sprite.Keyframes[i].Y += margin + t.top
		}
	}
	return clip
}
