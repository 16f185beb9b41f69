package replay

import (
	"strings"
	"time"

	"github.com/informerscope/informerscope/wasm/text"
)

// headlineHold is the playing time between two headlines. Source.Headline can be as slow as a seek.
const headlineHold = time.Second

// headlineCache is the headline that a Narrator has asked for last.
type headlineCache struct {
	of       *Player
	moment   narratedMoment
	sentence Sentence
}

// at returns the Live view's headline for a moment. It is zero if there is none, or if the picture needs a warning.
func (h *headlineCache) at(p *Player, m narratedMoment) Sentence {
	if p.src.Headline == nil || m.condition != Exact {
		return Sentence{}
	}
	last := h.moment
	isSame := p == h.of && m.narratedSetting == last.narratedSetting
	isHeld := m.isPlaying && m.played-last.played < headlineHold
	if !isSame || m.now != last.now && !isHeld {
		*h = headlineCache{p, m, sentenceOf(p.src.Headline(m.now, m.lang))}
	}
	return h.sentence
}

// sentenceOf splits a headline after its bold start.
func sentenceOf(markup string) Sentence {
	var lead, rest strings.Builder
	for _, span := range text.Spans(markup) {
		if span.Bold && rest.Len() == 0 {
			lead.WriteString(span.Text)
		} else {
			rest.WriteString(span.Text)
		}
	}
	return Sentence{Lead: lead.String(), Rest: strings.TrimSpace(rest.String()), Markup: markup}
}
