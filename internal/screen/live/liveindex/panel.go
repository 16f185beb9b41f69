package liveindex

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/screen/live/feed"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// Panel shows a user's indexes with their values, and the form that adds one.
type Panel struct {
	*Tracker
	Teller       tell.Teller
	State        *state.State // nil until the informer has started
	Resource     feed.Resource
	MetadataOnly bool // the server sends no spec or status
}

func (p Panel) say(key string, args ...string) string {
	return p.Teller.Say("live.index."+key, args...)
}

func (p Panel) isSynced() bool { return p.State != nil && p.State.FIFO.Synced }

// View returns the panel. results is Results, which the caller can render more often than the rest.
func (p Panel) View(results *dom.Node) *dom.Node {
	return dom.Section().Class("own-indexes").Body(
		dom.H2().Hidden(len(p.List) == 0).Text(p.say("title")),
		results,
		dom.Details().Body(dom.Summary().DataSet("act", "index-form").Text(p.say("form")), p.suggestions(), p.form()),
		p.problem())
}

// ResultsKey returns a text that changes when events change Results.
func (p Panel) ResultsKey() string {
	var key strings.Builder
	for i, x := range p.List {
		listed, total := values(p.State, x.Name)
		fmt.Fprint(&key, p.isSynced(), p.hints[i], total)
		for _, v := range listed {
			fmt.Fprintln(&key, v.keys, v.text)
		}
	}
	return key.String()
}

// Results returns each index with its values, or with the reason why it has none.
func (p Panel) Results() *dom.Node {
	return dom.Div().Body(dom.Each(p.List, func(i int) *dom.Node {
		x := p.List[i]
		listed, total := values(p.State, x.Name)
		count := p.say("values", "n", draw.Number(total))
		if total > len(listed) {
			count = p.say("largest", "n", draw.Number(total), "max", draw.Number(len(listed)))
		}
		remove := button("remove", "×").Aria("label", p.say("remove", "name", x.Name)).OnClick(func(e dom.Event) dom.Msg {
			keepFocus(e)
			return Change{p.Without(x.Name).String()}
		})
		return dom.Div().Class("own-index").DataSet("index", x.Name).Body(
			dom.Div().Class("tools").Body(dom.B().Text(x.Name), dom.Span().Text(count), remove),
			dom.Code().Text(shown(x.Path.Indexed())),
			dom.Div().Aria("live", "polite").Body(p.diagnosis(x, p.hints[i], total)...),
			p.valueList(x, listed))
	})...)
}

func (p Panel) valueList(x Index, listed []value) *dom.Node {
	rows := dom.Each(listed, func(i int) *dom.Node {
		v := listed[i]
		return dom.Li().Body(dom.Span().Text(cmp.Or(shown(v.text), `""`)), dom.B().Text(draw.Number(v.keys)))
	})
	return dom.Ul().Hidden(len(rows) == 0).TabIndex(0).Aria("label", p.say("list", "name", x.Name)).Body(rows...)
}

// diagnosis says what is wrong with an index that has a number of values, and offers other paths.
func (p Panel) diagnosis(x Index, h hint, total int) []*dom.Node {
	others := p.Without(x.Name)
	var sentence *dom.Node
	var offers []*dom.Node
	switch {
	case h.endsAt.Keys != nil:
		sentence = dom.P().Class("problem").Text(p.say("map"))
		for _, key := range h.endsAt.Keys {
			offers = append(offers, p.offer("key", shown(key), others, x.Name, h.endsAt.PathTo(key)))
		}
	case total > 0 || !p.isSynced():
		return nil
	case h.foundNothing() && h.correction != "":
		sentence = dom.P().Text(p.say("similar"))
		offers = append(offers, p.offer("correct", shown(h.correction), others, x.Name, h.correction))
	case p.MetadataOnly && !strings.HasPrefix(x.Path.String(), ".metadata"):
		sentence = dom.P().Text(p.say("metadataOnly"))
	case isRemovedByServer(x.Path.String()):
		sentence = dom.P().Text(p.say("removed"))
	default:
		sentence = dom.P().Text(p.say("noMatch"))
	}
	return []*dom.Node{sentence, dom.Div().Class("tools").Body(offers...)}
}

func isRemovedByServer(path string) bool {
	return strings.HasPrefix(path, ".metadata.managedFields") || strings.HasSuffix(path, "/last-applied-configuration")
}
