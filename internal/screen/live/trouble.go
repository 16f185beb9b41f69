package live

import (
	"cmp"
	"encoding/json"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/screen/live/feed"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text/suggest"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// This file says why a kind gets no events.

// notServed is the server's name for a resource that it was not started with.
const notServed = "ResourceNotAllowed"

// explain describes a problem with a resource, given the server's ID and English text.
func (l *Live) explain(r feed.Resource, id, english string) tell.Saying {
	switch id {
	case "Expired": // the cluster is back, and the server lists the resource again
		return tell.Message("live.reloading")
	case "UpstreamGroupUnavailable":
		return tell.Message("live.groupUnavailable", "group", r.Group+"/"+r.Version)
	case notServed:
		message, flag := "live.notServed", "--resources "+l.resourcesFlag()
		if l.Info.Source != "cluster" {
			message = "live.notServed.fixed"
		}
		if r.String() == "secrets" {
			flag += " --metadata-only"
		}
		return tell.Message(message, "flag", "`"+flag+"`")
	}
	return tell.Trouble(id, english)
}

// resourcesFlag returns the value of --resources that serves every chosen kind.
func (l *Live) resourcesFlag() string {
	var names []string
	for _, r := range l.kinds() {
		if r.Group != "" && builtInKinds[r.String()] == "" {
			r.Name += "." + r.Version + "." + r.Group
		}
		names = append(names, r.Name)
	}
	return strings.Join(names, ",")
}

// refuse notes that the server has refused a request.
func (c *client) refuse(id, english string) {
	if c.refused == nil {
		c.refusedAt = c.env.Now()
	}
	c.refused, c.refusedAs = c.live.explain(c.res, id, english), id
}

// heed takes what the server says of the cluster: whether it answers, and when it last spoke of what is shown.
// Times are told by the reader's clock.
func (l *Live) heed() {
	if !l.access.isSettled() { // another view may replace the one that has the error
		return
	}
	for _, c := range l.clients {
		c.heed()
	}
}

func (c *client) heed() {
	l := c.live
	f, was := l.Info.feed(c.res), c.away
	c.away, c.spoke = nil, time.Time{}
	if !f.Heard.IsZero() {
		c.spoke = l.env.Now().Add(-max(l.Info.Time.Sub(f.Heard), 0))
	}
	switch {
	case f.State == "current":
	case f.Trouble != "":
		c.away = l.explain(c.res, f.Trouble, f.Message)
	case f.State == "stale" || f.State != "" && c.line.Head().FIFO.Synced:
		c.away = tell.Message("live.reloading")
	}
	if was == nil && c.away != nil {
		c.awayAt = l.env.Now()
	}
}

// forgetRefusal drops a refusal that the server's info replaces. The info has nothing about a resource that is not served.
func (c *client) forgetRefusal() {
	if c.refusedAs != notServed || c.live.isServed(c.res) {
		c.refused = nil
	}
}

// problem returns why the kind gets no events from the cluster, or nil.
func (c *client) problem() tell.Saying {
	if c.refused != nil {
		return c.refused
	}
	return c.away
}

// isRetrying reports whether the kind gets no events for a reason that can end by itself.
func (c *client) isRetrying() bool {
	id := cmp.Or(c.live.Trouble(c.res), c.refusedAs)
	return c.problem() != nil && id != notServed && !slices.Contains(lastingTroubles, id)
}

// lead returns the index of the informer whose connection the headline describes: one whose cache is not current,
// or else the first that works, if any does.
func (l *Live) lead() int {
	// The kinds of a chain come back from an outage one after another. The view is stale until the last one has.
	if stale := slices.IndexFunc(l.clients, func(c *client) bool { return c.isRetrying() && c.line.Head().FIFO.Synced }); stale >= 0 {
		return stale
	}
	works := func(c *client) bool { return c.problem() == nil }
	// Until every kind that works has its list, the headline says which one is loading.
	if loading := slices.IndexFunc(l.clients, func(c *client) bool { return works(c) && !c.line.Head().FIFO.Synced }); loading >= 0 {
		return loading
	}
	isRelisting := func(c *client) bool { return works(c) && c.line.Head().Refl.State != "Watching" }
	if relisting := slices.IndexFunc(l.clients, isRelisting); relisting >= 0 {
		return relisting
	}
	return max(0, slices.IndexFunc(l.clients, works))
}

// troubledKinds returns the kinds of a chain that get no events, unless that is all of them.
func (l *Live) troubledKinds() (troubled []*client) {
	for _, c := range l.clients {
		if c.problem() != nil {
			troubled = append(troubled, c)
		}
	}
	if len(troubled) == len(l.clients) {
		return nil
	}
	return troubled
}

func (l *Live) troubleTexts() (texts []string) {
	for _, c := range l.troubledKinds() {
		texts = append(texts, l.t("live.chain.trouble", "res", c.notes.Kind.Resource(), "why", l.env.Teller().Tell(c.problem())))
	}
	return texts
}

// troubleNotice names the kinds of a chain that get no events, each with its remedy. It is nil if there are none.
func (l *Live) troubleNotice() *dom.Node {
	texts := l.troubleTexts()
	if len(texts) == 0 {
		return nil
	}
	words := dom.Span().Body(dom.Markup(strings.Join(texts, l.t("play.between")))...)
	return dom.P().Class("notice bad").DataSet("role", "kinds").Role("status").Body(words)
}

// rowTroubles returns the words beside the name of each kind in the graph.
func (l *Live) rowTroubles() (words [running.MaxChain]string) {
	if len(l.clients) < 2 {
		return words
	}
	for i, s := range l.states() {
		c := l.clients[i]
		_, _, isStale := c.lastContact()
		id := cmp.Or(c.live.Trouble(c.res), c.refusedAs)
		switch {
		case c.problem() != nil && (id == notServed || slices.Contains(lastingTroubles, id)):
			words[i] = l.t("live.barred." + id)
		case isStale, s.Refl.State == "BackingOff":
			words[i] = l.t("running.watch.cut")
		}
	}
	return words
}

// nextTry says when a reflector that backs off tries again, or returns "".
func (l *Live) nextTry(s *state.State) string {
	if s == nil || s.Refl.State != "BackingOff" || l.Frozen() {
		return ""
	}
	left := time.Duration(s.Refl.ArmedAt + s.Refl.ArmedFor - l.Moment())
	return l.t("live.nextTry", "n", strconv.Itoa(max(1, int(left.Round(time.Second).Seconds()))))
}

// namespaceWhat, followed by a name, identifies the request that counts the namespaces with that name.
const namespaceWhat = "namespace:"

func (l *Live) mayReadNamespaces() bool {
	namespaces := feed.Resource{Version: "v1", Name: "namespaces"}
	return l.isServed(namespaces) && len(l.scope.Namespaces) == 0 && !slices.Contains(lastingTroubles, l.Trouble(namespaces))
}

// checkNamespace asks whether the chosen namespace exists, if it looks empty. A list of one that does not is no error.
func (l *Live) checkNamespace() {
	name := l.Res.Namespace
	isEmpty := l.world != nil && !slices.ContainsFunc(l.clients, func(c *client) bool { return len(c.line.Head().Store.Items) > 0 })
	canAsk := l.mayReadNamespaces() && l.Info.Source != "replay"
	if name == "" || !isEmpty || !canAsk {
		l.missingNamespace = ""
		return
	}
	query := url.Values{"fieldSelector": {"metadata.name=" + name}, "view": {"count"}}
	l.emit(effect.Get{Run: l.run, What: namespaceWhat + name, URL: "api/v1/namespaces?" + query.Encode()})
}

func (l *Live) countedNamespace(m effect.Got) {
	var answer struct {
		Count *int `json:"count"`
	}
	before := l.missingNamespace
	l.missingNamespace = ""
	isCount := m.Code == 200 && json.Unmarshal(m.Body, &answer) == nil && answer.Count != nil
	if isCount && *answer.Count == 0 {
		l.missingNamespace = l.Res.Namespace
	}
	l.quiet = l.missingNamespace == before
}

// missingNamespaceLine returns the headline for a namespace that does not exist, or "".
func (l *Live) missingNamespaceLine() string {
	name := l.missingNamespace
	if name == "" || name != l.Res.Namespace || l.cachedCount() > 0 {
		return ""
	}
	line := l.t("live.noSuchNamespace", "ns", name)
	others := slices.DeleteFunc(slices.Clone(l.Namespaces), func(other string) bool { return other == name })
	if near := suggest.Nearest(name, others, 1); len(near) > 0 {
		line += l.t("play.between") + l.t("live.noSuchNamespace.near", "ns", near[0])
	}
	return line
}
