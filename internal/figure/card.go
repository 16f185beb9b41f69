package figure

import (
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/text/linebreak"
)

// This file draws the card that a post has in the place of a screen that only a class can see.

// The sizes of a card, px.
const (
	cardWidth      = 640
	phoneCardWidth = 358
	cardPadding    = 18
	cardTitleSize  = 20
	cardTextSize   = 16
	cardLeading    = 1.45 // times the size
)

// stillFormat returns the format of an image that cannot move or play.
func stillFormat(format string) string {
	if format == PNG || format == GIF {
		return PNG
	}
	return SVG
}

// card returns a picture with the screen's name, what happens there, and the options of its block.
func (s *Screen) card(o Options) film.Picture {
	title := text.In(o.Lang, "figure.card.title", "name", text.In(o.Lang, "figure.card."+s.Name))
	sentence := text.In(o.Lang, "figure.card."+s.Name+".about")
	if from, _ := strconv.Atoi(s.Parameters["from"]); from > 0 {
		sentence = text.In(o.Lang, "figure.card.start.later")
	}
	width := float64(cardWidth)
	if o.Layout == PhoneLayout {
		width = phoneCardWidth
	}

	var words draw.Canvas
	y := float64(cardPadding)
	paragraph := func(rest string, size float64, style func(string) draw.Run) {
		breaker := linebreak.Breaker{Rule: linebreak.BetweenWords}
		breaker.Fits = func(line string) bool { return draw.Width([]draw.Run{style(line)}, size) <= width-2*cardPadding }
		for rest != "" {
			var line string
			line, rest = breaker.CutToFit(rest)
			words.Words(cardPadding, y+size, size, draw.Start, draw.Text, style(line))
			y += size * cardLeading
		}
	}
	paragraph(title, cardTitleSize, draw.Bold)
	paragraph(sentence, cardTextSize, draw.Regular)
	var watched []string
	for _, name := range liveParameters {
		if value := s.Parameters[name]; value != "" {
			watched = append(watched, name+": "+shortened(value))
			paragraph(watched[len(watched)-1], cardTextSize, draw.Regular)
		}
	}

	height := float64(int(y) + cardPadding - 4) // the last line has its own leading
	var c draw.Canvas
	c.Box(1, 1, width-2, height-2, 8, draw.Panel, draw.Line, 1.5)
	desc := title + text.In(o.Lang, "figure.card.stop") + sentence + " " + strings.Join(watched, "; ")
	return film.Picture{Shapes: append(c.Out, words.Out...), W: width, H: height, Title: title, Desc: strings.TrimSpace(desc)}
}
