package live

import (
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/screen/live/follow"
	"github.com/informerscope/informerscope/internal/screen/live/history"
	"github.com/informerscope/informerscope/internal/story/tell"
)

// The number of changes that the list shows while it moves, and while it stands still.
const (
	movingRows = 12
	heldRows   = 200
)

// changeList is the list of changes in the API server's box.
type changeList struct {
	rows []*history.Change // newest first
	held bool              // the pointer or the focus is in the list, so its rows must not move

	updatedAt time.Duration
	view      history.View // of the rows
}

func (c *changeList) latest() *history.Change {
	if len(c.rows) == 0 {
		return nil
	}
	return c.rows[0]
}

func (l *Live) updateList() {
	if view := l.view(); view != l.list.view {
		l.list = changeList{view: view}
	}
	if l.list.held {
		return
	}
	rows := movingRows
	if l.Frozen() || l.news.isQuiet() {
		rows = heldRows
	}
	now := time.Duration(l.Moment())
	latest := l.log.Latest(now, rows, l.list.view)
	replacesAll := len(l.list.rows) > 0 && !slices.Contains(latest, l.list.latest())
	if replacesAll && now-l.list.updatedAt < newsEvery { // nobody could read the rows
		return
	}
	l.list.rows, l.list.updatedAt = latest, now
}

// following is the replay that is shown. The zero value is none.
type following struct {
	replay     *follow.Replay
	step       int // counts from 0
	playing    bool
	due        time.Time          // of the next step, while it plays
	pseudonyms *follow.Pseudonyms // that all files of the replay share
	owners     map[string]owner   // of the keys that the replay has drawn
}

type owner struct {
	name string
	ink  draw.Ink
}

// keepReplayColours makes the legend remember the keys of a replay, which can outlast the graph's deleted objects.
func (p *playhead) keepReplayColours() {
	current := p.Legend().Owner
	p.Legend().Owner = func(key string) (string, draw.Ink) {
		o, isKept := p.following.owners[key]
		if !isKept {
			o.name, o.ink = current(key)
		}
		if o.ink == draw.None && p.Following() { // the states of a child's informer have keys without its prefix
			o.name, o.ink = current(p.following.replay.Change.Informer.Prefix() + key)
		}
		if p.Following() {
			p.following.owners[key] = o
		}
		return o.name, o.ink
	}
}

type (
	// Follow pauses the view and replays the listed change that has this number, or the latest if Number is 0.
	Follow struct{ Number int }
	// Hold says that the pointer or the focus has entered the list of changes, or has left it.
	Hold struct{ On bool }
)

func (m Hold) apply(l *Live) {
	l.quiet = l.Frozen() || m.On == l.list.held
	if l.quiet {
		return
	}
	if l.list.held = m.On; m.On {
		l.holdList()
	}
}

// holdList adds older changes below those that are listed, which keep their places.
func (p *playhead) holdList() {
	if latest := p.list.latest(); latest != nil {
		all := p.log.Latest(latest.At, heldRows, p.list.view)
		if at := slices.Index(all, latest); at >= 0 {
			p.list.rows = all[at:]
		}
	}
}

func (m Follow) apply(l *Live) {
	at := slices.IndexFunc(l.list.rows, func(c *history.Change) bool { return c.Number == m.Number || m.Number == 0 })
	if at < 0 {
		l.say(tell.Message("live.changes.none"), false)
		return
	}
	change := l.list.rows[at]
	l.advance()
	l.apply()
	replay := follow.Start(l.clients[change.Informer.Index].line, l.line, l.log, change)
	if replay == nil {
		l.say(tell.Message("live.follow.gone", "minutes", draw.Number(int(liveSpan.Minutes()))), false)
		return
	}
	l.say(nil, false)
	if !l.Frozen() {
		l.holdList()
	}
	l.stopFollowing()
	l.following = following{replay: replay, pseudonyms: follow.NewPseudonyms(l.soleKind()), owners: map[string]owner{}}
	l.frozen = l.line.Last()
	l.showStep(0)
}

// showStep goes to a step of the replay.
func (l *Live) showStep(n int) {
	f := &l.following
	f.step = min(max(n, 0), len(f.replay.Steps)-1)
	step := f.replay.Steps[f.step]
	l.now, l.before, l.frozenAt, l.frozenStates = step.State, step.Prev, step.State.At, nil
	f.due = l.env.Now().Add(follow.Dwell(f.replay.Caption(f.step, l.look())))
}

func (l *Live) togglePlay() {
	f := &l.following
	if f.playing = !f.playing; !f.playing {
		return
	}
	next := f.step + 1
	if next == len(f.replay.Steps) && f.replay.Ended() {
		next = 0
	}
	l.showStep(next)
}

// playOn shows the next step of a replay that plays, once the caption has been read.
func (l *Live) playOn() {
	f := &l.following
	if !f.playing || l.env.Now().Before(f.due) {
		return
	}
	if f.step+1 < len(f.replay.Steps) {
		l.showStep(f.step + 1)
	} else if f.replay.Ended() {
		f.playing = false
	}
}

func (l *Live) look() follow.Look {
	return follow.Look{Words: l.words(), Source: l.Info.Source, Legend: l.Legend(), RetriesUnready: l.retries}
}

// Following reports whether the view replays one change.
func (p *playhead) Following() bool { return p.following.replay != nil }

// FollowedStep returns the zero value if there is no replay.
func (p *playhead) FollowedStep() follow.FollowedStep {
	f := p.following
	if f.replay == nil {
		return follow.FollowedStep{}
	}
	step := f.replay.Steps[f.step]
	return follow.FollowedStep{
		Change:  f.replay.Change.Number,
		Number:  f.step + 1,
		Subject: step.Subject,
		Plan:    f.replay.Plan(f.step),
		Events:  step.Events,
		Source:  follow.Source{Replay: f.replay, Index: f.step},
	}
}

// Transport is the state of the buttons below the diagram.
type Transport struct {
	First, Last, Playing bool
	Play, Position       string // the label of the play button, and where the view stands
}

// TransportFor returns the state of the buttons below a plan.
func (l *Live) TransportFor(plan string) Transport {
	f := l.following
	switch {
	case !l.Frozen():
		position := "live.following"
		if _, _, isStale := l.Spoke(); isStale {
			position = "live.notUpdating"
		} else if l.ShowsGraph(plan) && !l.env.Still() {
			position = "live.following.delayed"
		}
		return Transport{First: l.AtFirst(), Last: true, Playing: true, Play: l.t("page.live.freeze"), Position: l.t(position)}
	case l.hasPlayback() && l.playback.player.IsPlaying():
		return Transport{Playing: true, Play: l.t("page.pause")}
	case l.hasPlayback():
		return Transport{Play: l.t("page.play.start")}
	case f.replay == nil:
		behind := tell.Wait(time.Duration(l.clock() - l.Moment()))
		return Transport{First: l.AtFirst(), Play: l.t("page.play.start"), Position: l.t("live.frozen", "ago", behind)}
	}
	position, play := "live.follow.position", "page.play.start"
	if !f.replay.Ended() {
		position += ".open"
	}
	if f.playing {
		play = "page.pause"
	}
	_, last, at := l.Span()
	return Transport{at == 1, at == last, f.playing, l.t(play), l.t(position, "at", draw.Number(at), "of", draw.Number(last))}
}
