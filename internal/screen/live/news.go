package live

import (
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/kube/health"
	"github.com/informerscope/informerscope/internal/screen/live/history"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
)

// newsEvery is how often the headline changes at most, so that it can be read.
const newsEvery = time.Second

// news is what the headline says about the cluster.
type news struct {
	history.Pending
	burst    history.Burst
	view     history.View  // that the news is about
	at       time.Duration // when burst was found; 0 if it was not
	cached   int           // objects
	versions string        // the last resourceVersion of each informer
	command  string        // to suggest, if the cluster is quiet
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
	now, view := time.Duration(n.Moment()), n.live.view()
	isBeingRead := n.news.at > 0 && now-n.news.at < newsEvery && !n.news.isQuiet()
	if isBeingRead && view == n.news.view {
		return
	}
	n.news = news{burst: n.log.Burst(now, view), view: view, at: now}
	var current history.Burst
	if !n.news.isQuiet() {
		current = n.news.burst
	}
	states := n.states()
	n.news.Pending = n.log.Pending(states, n.clusterTime(), view, current)
	for _, s := range states {
		n.news.versions += s.Refl.RV + " "
		n.news.cached += len(s.Store.Items)
	}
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
	if missing := n.live.missingNamespaceLine(); missing != "" {
		return missing
	}
	if n.news.burst.Dropped {
		return n.t("live.news.dropped")
	}
	change, story := n.changeLine()
	if problem, ok := n.problemToName(story); ok {
		return n.problemLine(problem, change, story)
	}
	w, b := n.live.words(), n.news.burst
	switch {
	case b.Relisted > 0:
		return n.t("live.news.relisted", "kinds", w.Of(b.Of).Plural(), "time", n.timeOfDay(b.Relisted))
	case story.Plot == history.Run && story.Subject.Facts.State == health.Failing:
		return n.fit(change, n.live.whyLine(story.Subject.Informer, story.Subject.Key))
	// An old failure would be taken for the result of the operation.
	case !n.news.isQuiet() && story.Plot != history.NoPlot:
		return n.fit(change, n.eventsLine())
	case !n.news.isQuiet():
		return n.fit(change, n.eventsLine(), n.endedLine())
	case change != "":
		return change
	}
	line := n.quietLine()
	// An old failure would be taken for the reason why the selected workload is not ready.
	top, row := n.log.Informers[0], n.news.view.Row
	if isWaiting := top.FactsIn(n.states()[0], row).State == health.NotReady; isWaiting && len(n.news.Problems) > 0 {
		return n.fit(line, n.live.whyLine(top, row))
	}
	if len(n.news.Problems) > 0 { // a command for another object would be taken for the remedy
		failed := n.news.Problems[0]
		return n.fit(line, n.endedLine(), n.live.whyLine(failed.Informer, failed.Key))
	}
	return n.fit(line, n.invitation(line))
}

// quietLine says that nothing in the view is changing.
func (n *narrator) quietLine() string {
	top, row := n.log.Informers[0], n.news.view.Row
	w := n.live.words().Of(top)
	switch b := n.news.burst; {
	case row != "" && row != running.Unowned:
		line := n.t("live.quiet.selected", "what", w.Object(row))
		if state := w.State(top.FactsIn(n.states()[0], row)); state != "" {
			return n.join(line, n.t("live.failing.sentence", "news", draw.Plain(state)))
		}
		return line
	case b.IsLatest:
		return n.t("live.quiet", "time", n.timeOfDay(b.Last))
	}
	return n.cachedLine()
}

// changeLine says in bold what is changing, or returns "". The story has no plot if kubectl has no word for it.
func (n *narrator) changeLine() (string, history.Story) {
	w, b, rollout := n.live.words(), n.news.burst, n.news.Rollout
	// A rollout is news for as long as it lasts, also if it sends no events or began before the page opened.
	isRolling := rollout.Plot != history.NoPlot
	switch {
	case n.news.isQuiet() && !isRolling:
		return "", history.Story{}
	case n.news.isQuiet(), isRolling && b.Story.Plot == history.NoPlot && isMostlyAbout(b, rollout.Subject.Top):
		return w.Tell(rollout), rollout
	}
	return w.News(b), b.Story
}

// isMostlyAbout reports whether the latest event of a burst, or its busiest owner, belongs to a workload.
func isMostlyAbout(b history.Burst, top string) bool {
	return b.Latest.Top == top || len(b.Owners) > 0 && b.Owners[0].Top == top
}

func (n *narrator) cachedLine() string {
	var counts []string
	for i, s := range n.states() {
		if n.clients[i].problem() == nil {
			counts = append(counts, n.live.words().Of(n.log.Informers[i]).Count(len(s.Store.Items)))
		}
	}
	message := "live.quiet.first"
	if len(counts) > 1 {
		message = "live.quiet.chain"
	}
	return n.t(message, "what", strings.Join(counts, n.t("join.list")))
}

func (n *narrator) eventsLine() string {
	b := n.news.burst
	events := n.t("live.news.events", "n", draw.Number(b.Events), "time", n.timeOfDay(b.First))
	switch {
	case b.Reconciles > 0:
		return n.t("live.news.needed", "events", events, "n", strconv.Itoa(b.Reconciles))
	case b.Latest.HasNoKey():
		return n.t("live.news.unowned", "kind", n.live.words().Singular())
	}
	return n.t("live.news.merged", "events", events)
}

// invitation says how to cause a change, after a line.
func (n *narrator) invitation(line string) string {
	if len(n.live.actions()) > 0 {
		return n.t("live.try.buttons")
	}
	command := n.live.commandSpan(n.news.command)
	if try := n.t("live.try", "command", command); command != "" && n.fits(n.join(line, try)) {
		return try
	}
	return n.t("live.try.wait")
}

// Headline returns the two parts of the line above the headline, and the headline.
func (n *narrator) Headline() (kick, rest, line string) {
	facts := n.live.facts()
	kick, rest, line = n.env.Teller().LiveHeadline(facts)
	if n.live.isChain() && rest != "" && n.world != nil {
		rest = n.t("live.chain.count", "ns", n.env.Teller().Namespace(facts), "n", strconv.Itoa(n.cachedCount()))
	}
	if f := n.following; f.replay != nil {
		line = f.replay.Caption(f.step, n.live.look())
		rest = n.t("live.follow.at", "rest", rest, "time", n.timeOfDay(time.Duration(n.Moment())))
	} else if isHealthy(facts) {
		line = n.newsLine()
	} else if next := n.live.nextTry(facts.State); next != "" {
		line += n.t("play.between") + next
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
