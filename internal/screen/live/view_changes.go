package live

import (
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/kube/health"
	"github.com/informerscope/informerscope/internal/screen/live/history"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// ChangesID is the id of the element that Changes returns.
const ChangesID = "live-changes"

// Changes returns the list of the latest watch events. A click on one follows it.
func (l *Live) Changes(part Parts) *dom.Node {
	leaves := func(e dom.Event) dom.Msg {
		staysInside := e.Source.Call("contains", e.Get("relatedTarget")).Truthy()
		return dom.When(!staysInside, Hold{})
	}
	return dom.Section().ID(ChangesID).Aria("label", l.t("live.changes")).
		On("pointerenter", dom.Send(Hold{true})).On("pointerleave", dom.Send(Hold{})).
		On("focusin", dom.Send(Hold{true})).On("focusout", leaves).
		Body(part("changes", l.changesKey, l.changeRows))
}

func (p *playhead) changesKey() any {
	type key struct {
		latest       *history.Change
		rows, merged int
		held         bool
	}
	k := key{latest: p.list.latest(), rows: len(p.list.rows), held: p.list.held}
	if p.Following() && p.following.replay.Change.Group != nil {
		k.merged = p.following.replay.Change.Group.Size
	}
	return k
}

func (l *Live) changeRows() *dom.Node {
	hint := "live.changes.hint"
	switch {
	case len(l.list.rows) == 0:
		hint = "live.changes.none"
	case l.list.held && !l.Frozen():
		hint = "live.changes.held"
	}
	w := l.words()
	rows := dom.Each(l.list.rows, func(i int) *dom.Node { return dom.Li().Body(l.changeRow(l.list.rows[i], w)) })
	return dom.Div().Body(dom.P().Text(l.t(hint)), dom.Ol().Body(rows...))
}

func (p *playhead) changeRow(c *history.Change, w history.Words) *dom.Node {
	var facts []string
	if state := w.State(c.Facts); c.ChangesState() && state != "" {
		facts = append(facts, text.Visible(state))
	}
	for _, f := range c.Fields() {
		facts = append(facts, text.Visible(w.Field(f)))
	}
	if len(facts) == 0 && c.OwnerName != "" {
		facts = append(facts, p.t("live.changes.owner", "name", text.Visible(c.OwnerLabel())))
	}
	detail := ""
	if len(facts) > 0 {
		detail = facts[0]
	}
	isFollowed, sharesReconcile := false, false
	if p.Following() {
		followed := p.following.replay.Change
		isFollowed = c == followed
		sharesReconcile = !isFollowed && c.Group != nil && c.Group == followed.Group
	}
	tag, class := p.timeOfDay(c.At), strings.ToLower(trace.WatchNames[c.Type])
	if sharesReconcile {
		tag = p.t("live.changes.merged")
		class += " merged"
	}
	name := text.Visible(c.Informer.Label(c.Key))
	if len(p.clients) > 1 {
		name = w.Of(c.Informer).Singular() + " " + name
	}
	if c.Facts.State == health.Failing && c.Type != trace.WatchDeleted {
		class += " failing"
	}
	follows := func(e dom.Event) dom.Msg {
		// On a phone, the list is below the diagram.
		e.Source.Call("closest", ".player").Call("querySelector", ".head").Call("scrollIntoView", map[string]any{"block": "nearest"})
		return Follow{c.Number}
	}
	return dom.Button().Type("button").Class(class).DataSet("act", "follow").Aria("current", isFollowed).
		Title(text.Visible(c.Key)+"\n"+strings.Join(facts, "\n")).OnClick(follows).
		Body(dom.Em().Text(w.Type(c)), dom.Small().Text(tag), dom.B().Text(name), dom.Span().Text(detail))
}
