package live

import (
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/health"
	"github.com/informerscope/informerscope/internal/screen/live/history"
	"github.com/informerscope/informerscope/wasm/draw"
	"github.com/informerscope/informerscope/wasm/tell"
	"github.com/informerscope/informerscope/wasm/text"
)

// newsEvery is how often the headline changes at most, so that it can be read.
const newsEvery = time.Second

// news is what the headline says about the cluster.
type news struct {
	burst    history.Burst
	at       time.Duration // when burst was found; 0 if it was not
	failures []history.Failure
	cached   int    // objects
	versions string // the last resourceVersion of each informer
	command  string // to suggest, if the cluster is quiet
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
	top := ""
	if story := n.news.burst.Story; story.Plot != history.NoPlot && !n.news.isQuiet() {
		top = story.Subject.Top
	}
	states := n.states()
	n.news.failures = n.log.Failures(states, top)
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
	w, b, space := n.live.words(), n.news.burst, n.t("play.between")
	switch missing := n.live.missingNamespaceLine(); {
	case missing != "":
		return missing
	case b.Dropped:
		return n.t("live.news.dropped")
	case n.failureLeads():
		return n.failureLine(true)
	}
	lead, rest := "", n.invitation()
	switch {
	case b.Relisted > 0:
		lead, rest = n.t("live.news.relisted", "kinds", w.Of(b.Of).Plural(), "time", n.timeOfDay(b.Relisted)), ""
	case b.Events == 0:
		lead = n.cachedLine()
	case n.news.isQuiet():
		lead = n.t("live.quiet", "time", n.timeOfDay(b.Last))
	default:
		lead, rest = w.News(b), n.eventsLine()
	}
	switch subject := b.Story.Subject; {
	case b.Story.Plot == history.Run && subject.Facts.State == health.Failing && !n.news.isQuiet():
		rest = n.live.whyLine(subject.Informer, subject.Key)
	case len(n.news.failures) > 0 && n.isFailureNews():
		rest = n.failureLine(false)
	case len(n.news.failures) > 0 && !n.news.isQuiet():
		rest += space + n.t("live.failing.all", "n", draw.Number(len(n.news.failures)))
	}
	return strings.TrimSuffix(lead+space+rest, space)
}

// isFailureNews reports whether the first failure matters more than the count of events, or the invitation.
func (n *narrator) isFailureNews() bool {
	f, story := n.news.failures[0], n.news.burst.Story
	if story.Plot == history.NoPlot || n.news.isQuiet() {
		return !f.Facts.Ended
	}
	return !n.live.isChain() && !f.Facts.Ended || f.Top == story.Subject.Top
}

// failureLeads reports whether nothing newer than a failure has happened.
func (n *narrator) failureLeads() bool {
	b := n.news.burst
	switch {
	case len(n.news.failures) == 0:
		return false
	case n.news.isQuiet():
		return b.Relisted == 0 && !n.news.failures[0].Facts.Ended
	case b.Story.Plot != history.NoPlot:
		return false
	}
	isChurn := len(b.Owners) == 0 && b.Unowned.Added+b.Unowned.Deleted+b.Deleting == 0
	hasJustFailed := b.Latest.Facts.State == health.Failing && b.Latest.Type != trace.WatchDeleted
	wasFailing := b.Latest.Was != nil && b.Latest.Was.State == health.Failing
	return hasJustFailed && (isChurn || !wasFailing)
}

// failureLine gives the reason of the first failing object, and the command that explains it. After other news, only
// the command names the object.
func (n *narrator) failureLine(isLead bool) string {
	first, message := n.news.failures[0], "live.failing.sentence"
	why := n.live.whyLine(first.Informer, first.Key)
	if isLead {
		message = "live.news.sentence"
	}
	alike := 0
	for _, f := range n.news.failures {
		isOfTheStory := isLead || !n.live.isChain() || f.Top == first.Top
		if isOfTheStory && f.Informer == first.Informer && f.Facts.Reason == first.Facts.Reason {
			alike++
		}
	}
	parts := []string{n.t(message, "news", n.live.words().Failure(first, alike, isLead || why == ""))}
	if len(n.news.failures) > alike {
		parts = append(parts, n.t("live.failing.all", "n", draw.Number(len(n.news.failures))))
	}
	if why != "" {
		parts = append(parts, why)
	}
	return strings.Join(parts, n.t("play.between"))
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

// invitation says how to cause a change.
func (n *narrator) invitation() string {
	switch {
	case len(n.live.actions()) > 0:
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
