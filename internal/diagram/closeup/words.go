package closeup

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// say returns a message as runs. Text between asterisks is bold. Pass users' text through draw.Plain.
func (s *sheet) say(key string, args ...string) []draw.Run { return flow.Rich(s.Msg(key, args...)) }

func (s *sheet) width(runs ...draw.Run) float64 { return draw.Width(runs, s.view.TextSize) }

// label writes one line whose middle is at the height of a point. If the line is wider than room, its widest runs
// are shortened, and two names never look alike.
func (s *sheet) label(at layout.Point, anchor draw.Anchor, room float64, runs ...draw.Run) *draw.Shape {
	size := s.view.TextSize
	if s.width(runs...) > room {
		runs = slices.Clone(runs)
		widths := make([]float64, len(runs))
		for i, run := range runs {
			widths[i] = s.width(run)
		}
		widest := layout.FairShare(widths, room)
		for i, run := range runs {
			if s.width(run) > widest {
				runs[i].Text = s.style.Names.Fit(run, size, widest)
			}
		}
	}
	return s.Words(at.X, at.Y+size*0.34, size, anchor, draw.Text, runs...)
}

// title writes a message from a point. What follows two spaces in it is left out if room is short.
func (s *sheet) title(at layout.Point, room float64, key string, args ...string) *draw.Shape {
	message := s.Msg(key, args...)
	if s.width(flow.Rich(message)...) > room {
		message, _, _ = strings.Cut(message, "  ")
	}
	return s.label(at, draw.Start, room, flow.Rich(message)...)
}

func (s *sheet) text(sentences [][]draw.Run) *flow.Part {
	part := &flow.Part{Style: &s.style}
	for _, runs := range sentences {
		part.Add(&flow.Text{Runs: runs, Inline: true})
	}
	return part
}

// paragraph writes sentences one after another from the top left of a room, in as many lines as they need.
func (s *sheet) paragraph(room layout.Rect, sentences ...[]draw.Run) {
	s.text(sentences).Paint(&s.Canvas, room, layout.Names, 0)
}

// footer writes sentences, and then those of some messages for which room is left.
func (s *sheet) footer(room layout.Rect, sentences [][]draw.Run, hints ...string) {
	for _, hint := range hints {
		if longer := append(slices.Clip(sentences), s.say(hint)); s.paragraphHeight(room.W, longer...) <= room.H+0.5 {
			sentences = longer
		}
	}
	s.paragraph(room, sentences...)
}

func (s *sheet) paragraphHeight(w float64, sentences ...[]draw.Run) float64 {
	return s.text(sentences).Measure(w, layout.Names).Height
}

// name returns a key without the namespace that all keys share.
func (s *sheet) name(key trace.ID) string {
	return draw.Plain(strings.TrimPrefix(s.state.Text(key), s.view.Namespace+"/"))
}

// wholeKey returns a key as a call takes or returns it. Without its namespace, it would be another key.
func (s *sheet) wholeKey(key trace.ID) string { return s.brief(s.state.Text(key)) }

// brief makes a user's text safe and short enough for a sentence.
func (s *sheet) brief(text string) string {
	const room = 230
	return s.style.Names.Fit(draw.Regular(draw.Plain(text)), s.view.TextSize, room)
}
