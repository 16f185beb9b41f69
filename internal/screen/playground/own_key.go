package playground

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/objectfields"
	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/ui/browser"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// The field in which the user types a key, beside Add.
const (
	ownKeyOption = " " // opens it from the menu of keys; no key has a space
	ownKeyField  = "own-key"
	addOwnKey    = "add-own-key"
)

// takesOwnKey reports whether the group has a menu of keys, and an Add that is possible now.
func (g Group) takesOwnKey() bool {
	hasAdd := slices.ContainsFunc(g.Actions, func(a Action) bool { return a.Command.Verb == "Add" })
	return hasAdd && g.Choice != nil && g.Choice.What == KeyChoice
}

func (c *Controls) ownKeyForm(g Group) *dom.Node {
	add := func(dom.Event) dom.Msg {
		return AddOwnKey{browser.Element(idPrefix + ownKeyField).Get("value").String()}
	}
	field := dom.Input().Type("text").DataSet("act", ownKeyField).Placeholder("shop/web").Spellcheck(false).
		Attr("autocomplete", "off").Attr("autocapitalize", "off")
	field.OnKeyDown(func(e dom.Event) dom.Msg {
		if !e.IsEnter() {
			return dom.When(e.Get("key").String() == "Escape", ShowMenu{})
		}
		e.PreventDefault() // the key would otherwise open the menu that gets the focus
		return add(e)
	})
	button := dom.Button().Type("button").DataSet("act", addOwnKey).Text("Add").OnClick(add)
	label := dom.Label().Attr("for", idPrefix+ownKeyField).Text(c.Say("playground.key.label"))
	return dom.Div().Class("menu own-key").Body(label, inGroup(field, g), inGroup(button, g))
}

// addOwnKey adds a typed key, or each key of a range such as job-{1..3}. If it cannot, it says why and returns false.
func (bt *Buttons) addOwnKey(typed string) bool {
	if typed = strings.TrimSpace(typed); typed == "" {
		return false
	}
	keys, err := objectfields.Spread(typed)
	if err != nil {
		bt.Say(screen.Unable(err), true)
		return false
	}
	for _, key := range keys {
		if bt.press(sim.Command{Verb: "Add", Key: key}); bt.Bad {
			return false
		}
		bt.Tools.Key = key
	}
	return true
}
