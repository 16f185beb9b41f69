package replay

import (
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/text"
)

// headlineHold is the least playing time of a headline.
const headlineHold = time.Second / 2

// headlineCache is the headline that a Narrator has asked for last. Source.Headline can be as slow as a seek.
type headlineCache struct {
	of       *Player
	setting  narratedSetting
	at       time.Duration // recorded time
	due      time.Duration // the playing time at which to ask again
	sentence Sentence
}

// update returns the Live view's headline for a moment. It is zero if there is none, or if the picture needs a warning.
func (h *headlineCache) update(p *Player, m narratedMoment) Sentence {
	if !p.src.IsFromLive() || m.condition != Exact {
		return Sentence{}
	}
	// A headline is about the caches, which are drawn ahead of the workqueue.
	at := max(m.now, p.timeOf(analysis.Seq(p.graph.CacheSeq())))
	isSame := p == h.of && m.narratedSetting == h.setting
	isHeld := m.isPlaying && m.played < h.due
	if isSame && (at == h.at || isHeld) {
		return h.sentence
	}
	sentence, wait := sentenceOf(p.src.Headline(at, m.lang)), sentencePoll
	if sentence.Lead != h.sentence.Lead {
		wait = headlineHold
	}
	*h = headlineCache{p, m.narratedSetting, at, m.played + wait, sentence}
	return sentence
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
