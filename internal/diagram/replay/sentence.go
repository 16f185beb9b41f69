package replay

import (
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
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
	last      narratedMoment
	topic     topic
	sentence  Sentence
	told      analysis.Seq  // events up to this one are no longer news
	since     time.Duration // when the sentence appeared
	polled    time.Duration
	polledSeq analysis.Seq
	streaks   streakCache
	news      analysis.CauseID // the last one that was told
	headline  headlineCache
	alerts    alertQueue
	shape     recordingShape // that parts was made for
	parts     partRoles
	moments   []findingMoment
	findings  Findings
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
	a             *analysis.Analysis
	controller    analysis.ControllerID
	condition     Condition
	isQueuePaused bool
	focus         Example // see Player.Focus
	isPlaying     bool
	lang          string
}

// Sentence returns the sentence for the moment that a player shows. It is cheap enough for every frame.
func (n *Narrator) Sentence(p *Player, lang string) Sentence {
	setting := narratedSetting{p.Source().Analysis, p.Controller(), p.Condition(), p.isQueuePaused(), p.focused(), p.IsPlaying(), lang}
	moment := narratedMoment{setting, p.passedSeq(), p.Now(), p.Played(), p.Counts()}
	n.findings, n.moments = p.src.Findings, p.findingMoments()
	if headline := n.headline.update(p, moment); headline != (Sentence{}) {
		return headline
	}
	n.sentenceAt(moment)
	if news := p.shownNews(); news != 0 && news != n.news && setting.condition == Exact {
		n.tellNews(news)
	}
	// Playing time stops when a follower has no trips left, and the next sentence would then never come.
	if isOwed := len(n.alerts.waiting) > 0 || moment.seq > n.polledSeq; isOwed && p.IsFollowing() {
		p.framesUntil = p.played + max(n.since+sentenceHold, n.polled+sentencePoll) - moment.played + sentencePoll
	}
	return n.sentence
}

// passedSeq is like Seq, but it includes the later events that change no picture, once the clock has passed them.
func (p *Player) passedSeq() analysis.Seq {
	if !p.IsPlaying() || len(p.marks) == 0 {
		return p.seq
	}
	return max(p.seq, min(p.seqAt(p.now-1), p.marks[0].seq-1))
}

// tellNews interrupts the current sentence.
func (n *Narrator) tellNews(id analysis.CauseID) {
	m := n.last
	s, cause := n.narration(), &m.a.Causes[id]
	n.topic = topic{kind: topicEnqueued, seq: cause.Ready, key: cause.Key, cause: id, reconcile: cause.Reconcile}
	n.sentence, n.since = s.word(n.topic), m.played
	n.news, n.told = id, m.seq
}

// narration returns what words the last moment. The roles change only if the recording grows.
func (n *Narrator) narration() *narration {
	m := n.last
	shape := recordingShape{m.a, m.controller, len(m.a.Rec.Parts()), len(m.a.Rec.Edges()), m.a.End()}
	if shape != n.shape {
		n.shape, n.parts = shape, rolesOfParts(m.a, m.controller)
	}
	return &narration{narratedMoment: m, parts: n.parts, streaks: n.streaks, findings: n.findings}
}

type recordingShape struct {
	a            *analysis.Analysis
	controller   analysis.ControllerID
	parts, edges int
	end          int64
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
	s := n.narration()
	jumped := m.seq < last.seq || m.played < last.played || m.played-last.played >= sentenceJump
	if jumped || !m.isPlaying || m.a != last.a {
		n.alerts = alertQueue{read: m.seq}
	}
	n.alerts.collect(s, n.moments)
	switch {
	case jumped, !m.isPlaying, m.narratedSetting != last.narratedSetting:
		n.topic, n.told = topic{}, 0
	case n.topic.isOverAt(m):
		n.topic = topic{}
	}
	if n.tellAlert(s) {
		return n.sentence
	}
	isHeld := m.played-n.since < sentenceHold || m.played-n.polled < sentencePoll
	if n.topic.kind != topicNone && (m.seq != last.seq || n.topic.kind == topicLong) {
		n.refresh(s)
	}
	if n.topic.kind != topicNone && isHeld {
		return n.sentence
	}
	n.polled, n.polledSeq = m.played, m.seq
	next := s.current(n.choose(s))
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

// tellAlert interrupts the current sentence with the next alert, and reports whether it did.
func (n *Narrator) tellAlert(s *narration) bool {
	next, ok := n.alerts.first(s.played)
	hold := alertGlance
	switch {
	case n.topic.kind == topicNone, n.topic.kind == topicState:
		hold = 0
	case n.topic.isAlert() && (next.kind != topicFinding || n.topic.kind == topicFinding): // a finding explains more
		hold = sentenceHold
	}
	if !ok || s.condition != Exact || s.played-n.since < hold {
		return false
	}
	n.alerts.waiting = n.alerts.waiting[1:]
	n.topic, n.sentence, n.since = next, s.word(next), s.played
	return true
}

// refresh keeps the numbers of the current sentence in step with the picture. That does not renew its time.
func (n *Narrator) refresh(s *narration) {
	next := s.current(n.topic)
	isRunning := next.kind == topicLong && !s.isPast(s.a.Reconciles[next.reconcile].End)
	// An error and the decision about its retry can come in either order.
	isUndecided := next.kind == topicResult || next.kind == topicHandled
	if isUndecided && s.a.Reconciles[next.reconcile].Handled != 0 && s.hasSettled(next.reconcile) {
		next = s.topicOfResult(next.reconcile)
	}
	isResult := next.kind == topicFailure || next.kind == topicHandled || next.kind == topicResult
	if !isRunning && !isResult {
		return
	}
	if next.kind != n.topic.kind {
		n.since = s.played
	}
	n.topic, n.sentence = next, s.word(next)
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
	case n.topic.kind >= topicEnqueued && !n.topic.isAlert() && s.played-n.since < 2*sentenceHold: // a reason is worth more than a detail
		return n.topic
	}
	return news
}
