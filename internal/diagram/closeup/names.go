package closeup

import (
	"math"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// fit returns a token with as much of its name as fits in a width.
func fit(t diagram.Token, w float64) diagram.Token { return t.Fit(TokenSize, w) }

func widthOf(t diagram.Token) float64 { return t.Width(TokenSize) }

// fitRow fits tokens in place so that their widths add up to at most room, if the smallest tokens do. The widest
// give way first.
func fitRow(tokens []diagram.Token, room float64) {
	widths := make([]float64, len(tokens))
	for i, t := range tokens {
		widths[i] = widthOf(fit(t, diagram.MaxTokenW))
	}
	widest := layout.FairShare(widths, room)
	for i, t := range tokens {
		tokens[i] = fit(t, widest)
	}
}

// firstTokens returns the smallest tokens of a chapter's first keys.
func firstTokens(chapter []*sheet) (tokens []diagram.Token) {
	seen := map[string]bool{"": true}
	for _, s := range chapter {
		add := func(key trace.ID) {
			if len(tokens) < maxObjects && !seen[s.state.Text(key)] {
				seen[s.state.Text(key)] = true
				tokens = append(tokens, s.step.Object(key))
			}
		}
		for _, e := range s.step.Events {
			add(e.Key)
		}
		for _, k := range s.state.Keys {
			add(k.ID)
		}
		for _, item := range slices.Concat(s.state.Store.Items, s.state.Server.Objects.Items) {
			add(item.Key)
		}
	}
	return tokens
}

// tokenRoom returns the width that the chapter's names need, but at most w if the smallest token fits in that.
func (f *Figure) tokenRoom(w float64) float64 { return max(TokenSize, min(f.tokenW, math.Floor(w))) }

// growth returns how much wider than the smallest token a figure should make a token's place before it zooms in.
func (f *Figure) growth() float64 { return f.tokenW - TokenSize }

// legend spells out each key of which some tokens show only a few letters.
func (s *sheet) legend(tokens []diagram.Token) (sentences [][]draw.Run) {
	const readableW = 110 // a legend would add little to a token this wide, px
	isExplained := map[string]bool{}
	for _, t := range tokens {
		isExplained[t.Key] = isExplained[t.Key] || t.IsWhole() || widthOf(t) >= readableW
	}
	for _, t := range tokens {
		if !isExplained[t.Key] && len(sentences) < draw.TokenColours {
			isExplained[t.Key] = true
			name := s.brief(strings.TrimPrefix(t.Key, s.view.Namespace+"/"))
			sentences = append(sentences, []draw.Run{{Text: t.Label + "\u00a0", Bold: true, Ink: t.Ink}, draw.Inked(name, draw.Text2)})
		}
	}
	return sentences
}

// legendHeight returns the height to keep free for the legend of the painted tokens, in a figure of some width.
func (s *sheet) legendHeight(w float64) float64 {
	const crowdedW = 56 // of a token, px
	var tokens []diagram.Token
	for _, t := range s.firstTokens {
		tokens = append(tokens, fit(t, crowdedW))
	}
	return s.paragraphHeight(min(w, s.view.W), s.legend(tokens)...)
}

// aboveLegend returns the room above a legend of height h. The legend gives way if that would be lower than least.
func (s *sheet) aboveLegend(h, least float64) layout.Rect {
	r := s.room
	if r.H-lineH >= least {
		r.H = max(least, r.H-h)
	}
	return r
}

// legendBelow writes as much of the painted tokens' legend as fits below a height.
func (s *sheet) legendBelow(y float64) {
	for legend := s.legend(s.tokens); len(legend) > 0; legend = legend[:len(legend)-1] {
		if y+s.paragraphHeight(s.room.W, legend...) <= s.room.H+0.5 {
			s.paragraph(layout.Rect{Y: y, W: s.room.W}, legend...)
			return
		}
	}
}
