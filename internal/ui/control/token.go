package control

import "github.com/informerscope/informerscope/internal/ui/dom"

const (
	// TokenID is the id of the field of [Token].
	TokenID = "access-token"
	// TokenAccepted is the event that the form of [Token] raises when the tab has a new token.
	TokenAccepted = "tokenaccepted"
)

// Token returns the form that asks for the server's access token. web/app/token.js checks and stores the answer.
func Token(t Text) *dom.Node {
	field := dom.Input().ID(TokenID).Type("password").Placeholder(t("token.field")).Aria("label", t("token.field")).Attr("autocomplete", "off")
	return dom.Elem("form").Class("token-form").DataSet("wrong", t("token.wrong")).
		Body(field, dom.Button().Text(t("token.connect")), dom.P().Role("alert"))
}
