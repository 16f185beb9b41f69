package live

import (
	"github.com/informerscope/informerscope/internal/ui/control"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// This file asks for the server's access token. The token never reaches the model or its link.

// tokenAccepted says that the tab has a new token.
type tokenAccepted struct{}

func (tokenAccepted) apply(l *Live) { l.hello() }

// awaitsInput reports whether there is nothing to draw until the user has given a namespace or the token.
func (l *Live) awaitsInput() bool { return l.isAsking() || l.needsToken && !l.Ready }

// tokenQuestion returns the form that replaces the headline, or nil. A paused view needs no server.
func (l *Live) tokenQuestion() *dom.Node {
	if !l.needsToken || l.Frozen() {
		return nil
	}
	_, _, line := l.Headline()
	return dom.Div().Class("live-question").Body(
		dom.H1().ID(questionID).DataSet("role", "headline").Body(dom.Markup(line)...),
		control.Token(l.t).On(control.TokenAccepted, dom.Send(tokenAccepted{})))
}
