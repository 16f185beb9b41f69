package live

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/screen/live/feed"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// This file finds a view that the user may read, before any error is shown. Each informer begins with a count, and
// the responses to those counts say what is permitted, so the search needs no request of its own.

// access is the state of that search.
type access struct {
	isDefault bool     // the link names no resource, so another can replace one that is refused
	isGuess   bool     // the namespace is the kubeconfig's, or an answer to the question
	refused   []string // the resources that cannot be read in this namespace
	readable  []feed.Resource

	waiting    []*client     // the informers whose first count has not arrived
	held       []heldRefusal // those that are not shown yet
	unanswered []int         // the runs whose first count has failed for another reason, so that a refusal may still come

	question tell.Saying // that asks for a namespace, or nil
}

// heldRefusal is the response to a count that somebody must grant or install something for.
type heldRefusal struct {
	client   *client
	response effect.Got
}

func (r heldRefusal) isForbidden() bool { return feed.Cause(r.response.Body) == "UpstreamForbidden" }

// isSettled reports whether the view stays as it is, so that its errors can be shown.
func (a *access) isSettled() bool { return len(a.waiting) == 0 && len(a.held) == 0 }

// defaultKinds returns what a link without a resource shows first. start is the server's suggestion.
func (l *Live) defaultKinds(start feed.Resource) []feed.Resource {
	deployments, _ := l.parseKinds(chains[0].resources)
	if l.servesAll(deployments) && !l.Link.refersToPods() {
		return deployments
	}
	return []feed.Resource{start}
}

// refersToPods reports whether a link without a resource has a parameter that was written for Pods.
func (link Link) refersToPods() bool {
	return link.Resource == "" && link.Token+link.Index+link.Selector != ""
}

// nameDefault writes the resources into a link that would otherwise open another view after a change.
func (l *Live) nameDefault(before Link) {
	if l.Link.Resource != "" {
		return
	}
	wouldOpenPods := l.isChain() && l.Link.refersToPods()
	if wouldOpenPods || l.wouldOpenChain(before, l.Link) {
		l.Link.Resource = l.resources()
	}
}

// wouldOpenChain reports whether a link without a resource has lost the only parameter that made it one of Pods.
func (l *Live) wouldOpenChain(before, after Link) bool {
	deployments, _ := l.parseKinds(chains[0].resources)
	hasLostParameter := before.refersToPods() && !after.refersToPods()
	return hasLostParameter && !l.isChain() && l.servesAll(deployments)
}

// awaitCounts notes that the informers have started.
func (l *Live) awaitCounts() {
	a := &l.access
	a.waiting, a.held, a.unanswered = slices.Clone(l.clients), nil, nil
}

// gotCount passes the response to a count on to its informer, but holds a first refusal until the others have answered.
func (l *Live) gotCount(c *client, m effect.Got) {
	a := &l.access
	isRefused := m.Code != 200 && slices.Contains(lastingTroubles, feed.Cause(m.Body))
	wasUnreachable := slices.Contains(a.unanswered, c.run)
	at := slices.IndexFunc(a.waiting, func(w *client) bool { return w.run == c.run })
	switch {
	case at < 0 && isRefused && wasUnreachable: // the search starts again, now that the cluster answers
		l.quiet = false
		l.begin()
		return
	case at < 0:
		if m.Code == 200 {
			a.unanswered = slices.DeleteFunc(a.unanswered, func(run int) bool { return run == c.run })
		}
		l.passOn(c, m)
		return
	}

	a.waiting = slices.Delete(a.waiting, at, at+1)
	switch {
	case isRefused:
		a.held, a.refused = append(a.held, heldRefusal{c, m}), append(a.refused, c.res.String())
	case m.Code == 200:
		a.readable = append(a.readable, c.res)
		l.passOn(c, m) // this can start the informers again, or stop them because the list is too long
	default:
		a.unanswered = append(a.unanswered, c.run)
		l.passOn(c, m)
	}
	if l.TooMany > 0 {
		a.waiting = nil
	}
	if len(a.waiting) == 0 {
		l.settle()
	}
}

// settle decides what follows the first counts: another resource, another namespace, the question, or this view.
func (l *Live) settle() {
	a := &l.access
	l.quiet = false
	forbidden := slices.IndexFunc(a.held, heldRefusal.isForbidden)
	isForbidden := forbidden >= 0
	suggested := l.scope.Start.Namespace
	if isForbidden && l.defaultNamespace(suggested) {
		l.say(tell.Message("live.narrowed", "res", a.held[forbidden].client.res.Name, "ns", suggested), false)
		*a = access{isDefault: a.isDefault, isGuess: true}
		l.begin()
		return
	}
	if next, found := l.fallback(); found {
		l.setKinds([]feed.Resource{next})
		l.begin()
		return
	}
	// A user who has named a namespace, or who can read a part of the view, needs the error and its remedy.
	isNamespaceOpen := !l.hasNoNamespace() && (l.Res.Namespace == "" || a.isGuess)
	if isForbidden && isNamespaceOpen && len(a.held) == len(l.clients) {
		l.askForNamespace()
		return
	}
	held := a.held
	a.held, a.question = nil, nil
	for _, r := range held {
		if c := l.clientOf(r.response.Run); c != nil {
			c.got(r.response)
		}
	}
	l.heed()
	l.askForOwners()
}

// fallback returns the resource that replaces a default view which was refused.
func (l *Live) fallback() (next feed.Resource, found bool) {
	a := &l.access
	if !a.isDefault || len(a.held) == 0 {
		return next, false
	}
	start, _ := feed.ParseResource(l.scope.Start.Resource)
	candidates := append([]feed.Resource{start}, a.readable...)
	// Nodes would hide the question from a user who can also read one namespace.
	if at := slices.IndexFunc(l.Info.Resources, func(r Resource) bool { return r.Namespaced }); at >= 0 {
		first := l.Info.Resources[at]
		candidates = append(candidates, feed.Resource{Group: first.Group, Version: first.Version, Name: first.Resource})
	}
	for _, r := range candidates {
		if l.isServed(r) && !slices.Contains(a.refused, r.String()) {
			return r, true
		}
	}
	return next, false
}

// askForNamespace shows the question. The refusals stay held, so the informers wait and send no more requests.
func (l *Live) askForNamespace() {
	resource, namespace := l.Res, l.Res.Namespace
	l.say(nil, false)
	l.Link.Namespace = "" // a reload asks again
	l.access.question = func(t tell.Teller) string {
		if namespace == "" {
			return t.Say("menu.ask", "kinds", l.pluralName(resource))
		}
		return t.Say("menu.ask.again", "kinds", l.pluralName(resource), "ns", namespace)
	}
}

func (l *Live) isAsking() bool { return l.access.question != nil }

// answerNamespace is the user's answer to the question.
type answerNamespace struct{ name string }

func (m answerNamespace) apply(l *Live) {
	name := strings.TrimSpace(m.name)
	if name == "" || !l.isAsking() {
		return
	}
	if !feed.IsName(name) {
		l.say(tell.Message("live.badNamespace", "ns", text.Visible(name)), true)
		return
	}
	l.say(nil, false)
	// The question stays until there is an answer, so that its field keeps the focus if it is asked again.
	l.access = access{isDefault: l.access.isDefault, isGuess: true, question: l.access.question}
	l.Res.Namespace, l.Link.Namespace = name, name
	if start, err := feed.ParseResource(l.scope.Start.Resource); err == nil && l.access.isDefault {
		l.setKinds(l.defaultKinds(start))
	}
	l.begin()
}

// The ids of the question's text and of its field.
const questionID, answerID = "live-question", "live-answer"

// namespaceQuestion returns the form that replaces the headline, or nil if there is no question.
func (l *Live) namespaceQuestion() *dom.Node {
	if !l.isAsking() {
		return nil
	}
	answer := func(e dom.Event) dom.Msg {
		field := e.Source.Call("closest", ".live-question").Call("querySelector", "input")
		return answerNamespace{field.Get("value").String()}
	}
	field := dom.Input().ID(answerID).Type("text").DataSet("act", "answer-namespace").Placeholder(l.t("live.namespace")).
		Aria("label", l.t("live.namespace")).Aria("describedby", questionID).List("namespaces").
		Attr("autocomplete", "off").Attr("autocapitalize", "off").Attr("enterkeyhint", "go").Spellcheck(false).
		OnKeyDown(func(e dom.Event) dom.Msg {
			if !e.IsEnter() {
				return nil
			}
			return answer(e)
		})
	watch := dom.Button().Type("button").Class("main").DataSet("act", "answer").Text(l.t("menu.ask.watch")).OnClick(answer)
	return dom.Div().Class("live-question").Body(
		dom.H1().ID(questionID).Body(dom.Markup(l.env.Teller().Tell(l.access.question))...),
		dom.Div().Class("tools").Body(field, watch))
}
