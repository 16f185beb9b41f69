package live

import (
	"strconv"
	"time"

	"github.com/informerscope/informerscope/internal/screen/live/history"
	"github.com/informerscope/informerscope/wasm/draw"
	"github.com/informerscope/informerscope/wasm/tell"
)

// newsEvery is how often the headline changes at most, so that it can be read.
const newsEvery = time.Second

// news is what the headline says about the cluster.
type news struct {
	burst   history.Burst
	at      time.Duration // when burst was found; 0 if it was not
	command string        // to suggest, if the cluster is quiet
}

func (n *news) isQuiet() bool {
	return n.burst.Events == 0 || n.burst.Relisted > 0 || n.at-n.burst.Last > history.QuietAfter
}

// updateNews finds the news of the moment that is shown.
func (l *Live) updateNews() {
	now := time.Duration(l.Moment())
	if n := &l.news; n.at > 0 && now-n.at < newsEvery && !n.isQuiet() {
		return
	}
	l.news = news{burst: l.log.Burst(now), at: now}
	if l.news.isQuiet() {
		l.news.command = l.suggestedCommand()
	}
}

// isHealthy reports whether the informer has its list and an open watch. Otherwise the headline says what is wrong.
func isHealthy(facts tell.Live) bool {
	s := facts.State
	isConnected := facts.Ready && facts.Down == nil && facts.TooMany == 0
	hasList := s != nil && s.FIFO.Synced && s.Refl.State != "WatchListing"
	return isConnected && hasList && s.Refl.Open
}

func (l *Live) words() history.Words {
	return history.Words{Teller: l.env.Teller(), Kind: l.Source().Kind, Resource: l.Res.Name, Selected: l.Link.Selector != ""}
}

func (l *Live) timeOfDay(at time.Duration) string { return tell.TimeOfDay(l.began.Add(at)) }

// newsLine returns the headline of a healthy informer.
func (l *Live) newsLine() string {
	w, b, space := l.words(), l.news.burst, l.t("play.between")
	switch {
	case b.Dropped:
		return l.t("live.news.dropped")
	case b.Relisted > 0:
		return l.t("live.news.relisted", "kinds", w.Plural(), "time", l.timeOfDay(b.Relisted))
	case b.Events == 0:
		return l.t("live.quiet.first", "what", w.Count(len(l.State().Store.Items))) + space + l.invitation()
	case l.news.isQuiet():
		return l.t("live.quiet", "time", l.timeOfDay(b.Last)) + space + l.invitation()
	}
	events := l.t("live.news.events", "n", draw.Number(b.Events), "time", l.timeOfDay(b.First))
	if b.Reconciles == 0 {
		return w.News(b) + space + l.t("live.news.merged", "events", events)
	}
	return w.News(b) + space + l.t("live.news.needed", "events", events, "n", strconv.Itoa(b.Reconciles))
}

// invitation says how to cause a change.
func (l *Live) invitation() string {
	switch {
	case len(l.scope.Actions) > 0:
		return l.t("live.try.buttons")
	case l.news.command != "":
		return l.t("live.try", "command", "`"+l.news.command+"`")
	}
	return l.t("live.try.wait")
}
