package replay

import (
	"time"

	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/diagram/running"
)

// Sentence says what is happening. Its texts are plain.
type Sentence struct {
	Key       analysis.KeyID       // or 0
	Name      string               // of Key, shortened, to draw as a token before Lead
	Lead      string               // in bold
	Rest      string               // can be empty
	Reconcile analysis.ReconcileID // that "Why?" explains, or 0
	Markup    string               // of the whole sentence, if it is the Live view's headline
}

// These are playing times.
const (
	sentenceHold = 3 * time.Second
	sentencePoll = time.Second / 4 // between two searches for the next sentence
	sentenceJump = time.Minute     // see Player.Played
)

// Narrator chooses the sentences of one player, and keeps each long enough to be read. The zero value is ready.
type Narrator struct {
	last     narratedMoment
	topic    topic
	sentence Sentence
	told     analysis.Seq  // events up to this one are no longer news
	since    time.Duration // when the sentence appeared
	polled   time.Duration
	streaks  streakCache
	news     analysis.CauseID // the last one that was told
	headline headlineCache
}

// narratedMoment is what a player shows.
type narratedMoment struct {
	narratedSetting
	seq         analysis.Seq
	now, played time.Duration
	counts      running.Counts
}

// narratedSetting is the part of a moment that no sentence outlasts.
type narratedSetting struct {
	a          *analysis.Analysis
	controller analysis.ControllerID
	condition  Condition
	focus      analysis.KeyID // see Player.Focus
	isPlaying  bool
	lang       string
}

// Sentence returns the sentence for the moment that a player shows. It is cheap enough for every frame.
func (n *Narrator) Sentence(p *Player, lang string) Sentence {
	setting := narratedSetting{p.Source().Analysis, p.Controller(), p.Condition(), p.focusedKey(), p.IsPlaying(), lang}
	moment := narratedMoment{setting, p.Seq(), p.Now(), p.Played(), p.Counts()}
	if headline := n.headline.update(p, moment); headline != (Sentence{}) {
		return headline
	}
	n.sentenceAt(moment)
	if news := p.shownNews(); news != 0 && news != n.news && setting.condition == Exact {
		n.tellNews(news)
	}
	return n.sentence
}

// tellNews interrupts the current sentence.
func (n *Narrator) tellNews(id analysis.CauseID) {
	m := n.last
	s, cause := narration{narratedMoment: m, streaks: n.streaks}, &m.a.Causes[id]
	n.topic = topic{kind: topicEnqueued, seq: cause.Ready, key: cause.Key, cause: id, reconcile: cause.Reconcile}
	n.sentence, n.since = s.word(n.topic), m.played
	n.news, n.told = id, m.seq
}

func (n *Narrator) sentenceAt(m narratedMoment) Sentence {
	last := n.last
	if m == last {
		return n.sentence
	}
	n.last = m
	if m.a != last.a {
		n.streaks = streakCache{}
	}
	jumped := m.seq < last.seq || m.played < last.played || m.played-last.played >= sentenceJump
	switch {
	case jumped, !m.isPlaying, m.narratedSetting != last.narratedSetting:
		n.topic, n.told = topic{}, 0
	case n.topic.isOverAt(m):
		n.topic = topic{}
	case m.played-n.since < sentenceHold, m.played-n.polled < sentencePoll:
		return n.sentence
	}
	n.polled = m.played
	s := narration{narratedMoment: m, parts: rolesOfParts(m.a, m.controller), streaks: n.streaks}
	next := n.choose(&s)
	if next == n.topic && next.kind != topicLong {
		return n.sentence
	}
	if sentence := s.word(next); sentence != n.sentence || n.topic.kind == topicNone {
		n.sentence, n.since = sentence, m.played
	}
	n.topic = next
	if next.kind != topicState {
		n.told = m.seq
	}
	return n.sentence
}

// choose returns the next topic, which can be the current one.
func (n *Narrator) choose(s *narration) topic {
	if s.condition == Direct {
		return s.lastDirectCall()
	}
	if s.condition == Panicked {
		reconcile, call := s.a.FinalPanic()
		return topic{kind: topicPanic, reconcile: reconcile, call: call}
	}
	if s.condition != Exact {
		return topic{kind: topicCondition}
	}
	recent := s.lookBack(n.told)
	isLull := recent.latest.kind == topicNone || s.age(recent.latest.seq) >= sentenceLull
	if !s.isPlaying && !isLull {
		return recent.latest
	}
	lasting, news := s.lasting(recent), recent.news
	switch {
	case news.kind >= topicEnqueued && n.topic.kind == lasting.kind: // news and what lasts take turns
		return news
	case lasting.kind > news.kind:
		return lasting
	case news.kind >= topicEnqueued:
		return news
	case news.kind == topicIgnored && n.topic.kind < topicEnqueued:
		return news
	case lasting.kind != topicNone:
		return lasting
	case isLull:
		return s.atRest()
	case n.topic.kind == topicNone:
		return recent.latest
	case news.kind == topicNone, n.topic.kind == topicState:
		return n.topic
	case n.topic.kind >= topicEnqueued && s.played-n.since < 2*sentenceHold: // a reason is worth more than a detail
		return n.topic
	}
	return news
}
