package underload

import (
	"net/url"
	"strconv"
	"time"

	"github.com/informerscope/informerscope/core/load"
	"github.com/informerscope/informerscope/internal/screen/route"
)

// The shared state has the page's own link parameters, and these. No field of a load has one of their names.
const (
	sharedPaused   = "_paused"
	sharedPausedAt = "_at"
	sharedPlays    = "_plays"
	sharedFrom     = "_from"
)

// SharedState implements [screen.Shared].
func (p *Page) SharedState() url.Values {
	var h route.Hash
	p.Link(&h)
	state, _ := url.ParseQuery(h.Own) // Link has encoded it
	pl := &p.player
	state.Set(sharedPaused, strconv.FormatBool(!pl.wantsPlay))
	if pl.startAt != load.Auto {
		state.Set(sharedPausedAt, pl.startAt.String())
	} else if pl.plays > 0 {
		state.Set(sharedPlays, strconv.Itoa(pl.plays))
		state.Set(sharedFrom, pl.playsFrom.String())
	}
	return state
}

// SetSharedState implements [screen.Shared].
func (p *Page) SetSharedState(state url.Values) {
	h, pl := route.Hash{Page: route.LoadPage, Own: state.Encode()}, &p.player
	h.Frame.At = state.Get(sharedPausedAt)
	pl.open(h) // the presenter has been told of any problem
	pl.wantsPlay = state.Get(sharedPaused) != "true"
	form, _ := readForm(h)
	fix := route.Own(h, route.LoadTry)
	plays, _ := strconv.Atoi(state.Get(sharedPlays))
	from, _ := time.ParseDuration(state.Get(sharedFrom))
	switch {
	case form.link() != p.form.link() || fix != p.fix:
		p.form, p.fix = form, fix
		p.startStudyWith(0) // a phone cannot compute as fast as a slider moves
	case !pl.isReady():
	case pl.startAt != load.Auto:
		pl.playback.SeekTo(pl.startAt)
		pl.play(false)
	case plays != pl.plays:
		pl.playback.SeekTo(from)
		pl.isPlaying = !p.app.IsStill()
	}
	pl.plays, pl.playsFrom = plays, from
}
