package live

import (
	"strconv"
	"time"

	"github.com/informerscope/informerscope/internal/screen/live/history"
	"github.com/informerscope/informerscope/wasm/draw"
	"github.com/informerscope/informerscope/wasm/tell"
	"github.com/informerscope/informerscope/wasm/text"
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

// narrator writes the headline, and the text for a screen reader.
type narrator struct {
	shared
	news  news
	voice tell.Voice
}

// updateNews finds the news of the moment that is shown.
func (n *narrator) updateNews() {
	now := time.Duration(n.Moment())
	if last := &n.news; last.at > 0 && now-last.at < newsEvery && !last.isQuiet() {
		return
	}
	n.news = news{burst: n.log.Burst(now), at: now}
	if n.news.isQuiet() {
		n.news.command = n.suggestedCommand()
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

// newsLine returns the headline of a healthy informer.
func (n *narrator) newsLine() string {
	w, b, space := n.live.words(), n.news.burst, n.t("play.between")
	switch {
	case b.Dropped:
		return n.t("live.news.dropped")
	case b.Relisted > 0:
		return n.t("live.news.relisted", "kinds", w.Plural(), "time", n.timeOfDay(b.Relisted))
	case b.Events == 0:
		return n.t("live.quiet.first", "what", w.Count(len(n.State().Store.Items))) + space + n.invitation()
	case n.news.isQuiet():
		return n.t("live.quiet", "time", n.timeOfDay(b.Last)) + space + n.invitation()
	}
	events := n.t("live.news.events", "n", draw.Number(b.Events), "time", n.timeOfDay(b.First))
	if b.Reconciles == 0 {
		return w.News(b) + space + n.t("live.news.merged", "events", events)
	}
	return w.News(b) + space + n.t("live.news.needed", "events", events, "n", strconv.Itoa(b.Reconciles))
}

// invitation says how to cause a change.
func (n *narrator) invitation() string {
	switch {
	case len(n.live.scope.Actions) > 0:
		return n.t("live.try.buttons")
	case n.news.command != "":
		return n.t("live.try", "command", "`"+n.news.command+"`")
	}
	return n.t("live.try.wait")
}

// Headline returns the two parts of the line above the headline, and the headline.
func (n *narrator) Headline() (kick, rest, line string) {
	facts := n.live.facts()
	kick, rest, line = n.env.Teller().LiveHeadline(facts)
	if f := n.following; f.replay != nil {
		line = f.replay.Caption(f.step, n.live.look())
		rest = n.t("live.follow.at", "rest", rest, "time", n.timeOfDay(time.Duration(n.Moment())))
	} else if isHealthy(facts) {
		line = n.newsLine()
	}
	if selector := n.live.Link.Selector; selector != "" && rest != "" {
		rest = n.t("live.selected", "rest", rest, "selector", tell.Middle(text.Visible(selector), 40))
	}
	return kick, rest, line
}

// Heard is what was said last; frozen it is what was called at the step that the reader went to.
func (n *narrator) Heard() string {
	if !n.Frozen() || n.line == nil {
		return n.env.Teller().Tell(n.voice.Said())
	}
	if f := n.following; f.replay != nil {
		return text.Plain(f.replay.Caption(f.step, n.live.look()))
	}
	m := tell.Moment{Line: n.line, Step: n.frozen, State: n.now, Live: true}
	return n.env.Teller().Frozen(m)
}
