package live

import (
	"sort"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagram/replay"
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/screen/live/history"
	"github.com/informerscope/informerscope/internal/screen/replayer"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/story/timeline"
)

// nearPresent is how far behind the present a playback can end and still return to it. The last tokens need a few
// seconds to arrive, so on a busy cluster it would never catch up exactly.
const nearPresent = 10 * time.Second

// playback plays a copy of the history, because the watch's own recorder drops events. The zero value is none.
type playback struct {
	player     *replay.Player
	copied     *history.Copy
	motion     running.Motion
	ticked     time.Time // when the player last got a tick
	tracked    time.Time // when the rest of the view last moved to the player's moment
	trackedSeq uint64    // the event of that moment
	isOver     bool      // it has played to the end of the copy
	isHeld     bool      // a clip is being chosen or saved, so the copy must stay
}

type (
	// openPlayback shows the paused moment in a player.
	openPlayback struct{}
	// movedPlayback says that the user has operated the player.
	movedPlayback struct{ isHeld bool }
)

func (p *playhead) hasPlayback() bool { return p.playback.player != nil }

func (p *playhead) playbackMoves() bool { return p.hasPlayback() && p.playback.player.NeedsFrames() }

func (openPlayback) apply(l *Live) {
	if l.Frozen() && !l.Following() {
		l.copyHistory(l.now.Seq)
	}
}

// listedAt returns when an informer had its first list, in ns. It returns 0 if it has none yet.
func listedAt(line *timeline.Timeline) int64 {
	if !line.Head().FIFO.Synced {
		return 0
	}
	first := line.First()
	return line.Step(first + sort.Search(line.Last()-first, func(i int) bool { return line.At(first + i).FIFO.Synced })).At
}

// copyAll returns a copy of the history, and the optional fields of its player's source.
func (l *Live) copyAll() (*history.Copy, replay.Source) {
	l.advance()
	l.apply()
	first := l.firstStep()
	states := l.statesAt(l.line.Step(first).At - 1)
	states[0] = l.line.At(first)
	copied := l.log.Copy(states)
	// The history of each informer begins at its own time, and the view is known only when all have begun and listed.
	from := l.line.Step(first).At
	for i, s := range states {
		from = max(from, s.At)
		if !s.FIFO.Synced {
			from = max(from, listedAt(l.clients[i].line))
		}
	}
	return copied, replay.Source{
		Like: l.graph, Label: l.t("live.source." + l.Info.Source), Facts: copied.Facts, IsChain: l.isChain(),
		Start: l.clusterTime().Add(-time.Duration(l.Moment())), Workers: l.graph.Workers(), Headline: l.headlineAt,
		From: time.Duration(from), Selected: l.selectedRow(),
	}
}

// copyHistory starts a paused playback at an event.
func (l *Live) copyHistory(seq uint64) {
	copied, look := l.copyAll()
	player := replayer.NewPlayer(copied.Recorder, look)
	player.SetMotion(l.motion)
	player.SeekEvent(analysis.Seq(copied.Local(seq)))
	l.playback = playback{player: player, copied: copied, motion: l.motion, ticked: l.env.Now()}
	l.trackPlayback()
}

// togglePlayback pauses the history, or plays on from the moment that is shown.
func (l *Live) togglePlayback() {
	b := &l.playback
	isPresent := l.frozen == l.line.Last() || time.Duration(l.clock()-l.frozenAt) < time.Second
	switch {
	case !l.hasPlayback() && isPresent:
		Resume{}.apply(l)
	case !l.hasPlayback():
		l.copyHistory(l.now.Seq)
		b.player.Play()
	case b.player.IsPlaying():
		b.player.Pause()
	case uint64(b.player.Seq()) == b.copied.Recorder.Len() && !b.isHeld:
		l.playPastCopy()
	default:
		b.player.Play()
	}
	movedPlayback{b.isHeld}.apply(l)
}

func (m movedPlayback) apply(l *Live) {
	if b := &l.playback; l.hasPlayback() {
		b.isHeld, b.isOver, b.ticked = m.isHeld, false, l.env.Now()
		l.trackPlayback()
		l.tickIn(tickMoving)
	}
}

// tickPlayback gives the player the time since its last tick.
func (p *playhead) tickPlayback() {
	b, now := &p.playback, p.env.Now()
	if !p.hasPlayback() {
		return
	}
	if b.motion != p.motion {
		b.motion = p.motion
		b.player.SetMotion(p.motion)
	}
	if b.player.NeedsFrames() {
		wasPlaying := b.player.IsPlaying()
		b.player.Tick(min(now.Sub(b.ticked), replayer.LongestTick))
		b.isOver = b.isOver || wasPlaying && !b.player.IsPlaying()
	}
	b.ticked = now
}

// continuePlayback is the playback's part of a tick.
func (l *Live) continuePlayback() {
	l.tickPlayback()
	switch b := &l.playback; {
	case !l.hasPlayback():
	case b.isOver && !b.isHeld:
		l.playPastCopy()
	case !b.player.IsPlaying() || l.env.Now().Sub(b.tracked) >= newsEvery: // a seek copies the whole state
		l.trackPlayback()
	}
}

// playPastCopy returns to the present, or first plays what has happened since the copy was made.
func (l *Live) playPastCopy() {
	last, speed := l.playback.copied.To, l.playback.player.Speed()
	rec := l.world.Recorder()
	isKept := last >= l.line.Step(l.line.First()).End
	if !isKept || last == rec.Len() || time.Duration(l.clock()-rec.Event(last+1).At) < nearPresent {
		Resume{}.apply(l)
		return
	}
	l.copyHistory(last)
	l.playback.player.SetSpeed(speed)
	l.playback.player.Play()
}

// trackPlayback moves the lists and the tables to the player's moment. If the history has dropped that moment, they
// show the oldest one, with a notice.
func (l *Live) trackPlayback() {
	b := &l.playback
	seq := b.copied.Source(uint64(b.player.Seq()))
	if seq == b.trackedSeq {
		return
	}
	b.tracked, b.trackedSeq = l.env.Now(), seq
	first := l.line.First()
	if seq < l.line.Step(first).End {
		l.say(tell.Message("replayer.dropped"), false)
	}
	l.showHistory(first + sort.Search(l.line.Last()-first, func(i int) bool { return l.line.Step(first+i).End >= seq }))
}
