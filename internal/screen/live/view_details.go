package live

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/wasm/tell"
	"github.com/informerscope/informerscope/wasm/text"
)

// Pick is the message that opens the inspector on a key. The host handles it.
type Pick struct{ Name string }

// Details returns the Live view's own sections of the side panel.
func (l *Live) Details(part Parts) []*dom.Node {
	results := part("indexes", func() any { return l.IndexPanel().ResultsKey() }, func() *dom.Node { return l.IndexPanel().Results() })
	// What the user types in this field is never written back.
	find := dom.Input().Type("search").DataSet("act", "find").OnInput(dom.Typed(func(v string) dom.Msg { return Find{v} }))
	return []*dom.Node{
		l.IndexPanel().View(results),
		l.busiest(part),
		part("freshness", func() any { return l.ages() }, l.freshness),
		dom.Section().Body(dom.P().Class("quiet").DataSet("role", "own-controller").Body(
			dom.Text(l.t("live.own")+" "), dom.Code().Style("white-space", "nowrap").Text("informerscope run -- make run"))),
		dom.Section().Body(dom.Label().Class("field").Body(dom.Span().Text(l.t("live.find")), find)),
	}
}

// ages holds the texts that say how recent the view is.
type ages struct {
	health, event, bookmark, heard, requests, trouble string
	everHeard                                         bool
}

func (l *Live) ages() ages {
	age := func(ago time.Duration) string {
		if ago < 0 {
			return "–"
		}
		return l.t("live.ago", "t", tell.Wait(ago.Round(time.Second)))
	}
	var refl state.Reflector
	if s := l.State(); s != nil {
		refl = s.Refl
	}
	event, bookmark, bookmarkRV := l.Fresh()
	spoken, ago, away := l.Spoke()
	a := ages{
		health: l.t("refl." + cmp.Or(refl.State, "Idle")), event: age(event), bookmark: age(bookmark), heard: age(ago),
		requests: fmt.Sprintf("LIST %d · WATCH %d", refl.Lists, refl.Watches), trouble: refl.Trouble, everHeard: !spoken.IsZero(),
	}
	if away {
		a.health = l.t("live.notUpdating")
		a.heard = l.t("join.of", "a", tell.TimeOfDay(spoken), "b", a.heard)
	}
	if bookmarkRV != "" {
		a.bookmark = l.t("join.of", "a", "rv "+bookmarkRV, "b", a.bookmark)
	}
	return a
}

func (l *Live) freshness() *dom.Node {
	a := l.ages()
	return dom.Section().DataSet("role", "freshness").Body(
		dom.H2().Body(dom.Text(l.t("live.fresh")), dom.Span().Text(a.health)),
		dom.Dl().Class("fresh").Body(
			dom.Dt().Text(l.t("live.lastEvent")), dom.Dd().Text(a.event),
			dom.Dt().Text(l.t("live.lastBookmark")), dom.Dd().Text(a.bookmark),
			dom.Dt().Hidden(!a.everHeard).Text(l.t("live.heard")), dom.Dd().Hidden(!a.everHeard).Class("heard").Text(a.heard),
			dom.Dt().Text(l.t("live.requests")), dom.Dd().Text(a.requests),
			dom.Dt().Hidden(a.trouble == "").Text(l.t("live.trouble")), dom.Dd().Hidden(a.trouble == "").Text(a.trouble),
		),
	)
}

// busiest lists the objects that changed most often, each with the fields that changed.
func (l *Live) busiest(part Parts) *dom.Node {
	period := func() time.Duration {
		_, period := l.Busiest()
		return period.Round(time.Second)
	}
	title := func() *dom.Node {
		return dom.H2().Body(dom.Text(l.t("live.busiest")), dom.Span().Text(l.t("live.busiest.period", "t", tell.Wait(period()))))
	}
	ranked := func() any {
		if ranking, _ := l.Busiest(); len(ranking) > 0 {
			return &ranking[0] // the log returns the same slice until the ranking changes
		}
		return nil
	}
	return dom.Section().DataSet("role", "busiest").Hidden(l.State() == nil || l.TooMany > 0).Body(
		part("period", func() any { return period() }, title),
		part("ranking", ranked, l.ranking),
	)
}

func (l *Live) ranking() *dom.Node {
	const maxName = 36
	ranking, _ := l.Busiest()
	rows := dom.Each(ranking, func(i int) *dom.Node {
		o := ranking[i]
		var fields []string
		for _, f := range o.Fields {
			fields = append(fields, text.Visible(f.Name)+"\u00a0×"+strconv.Itoa(f.N))
		}
		name := o.Name
		if id, ok := l.State().Find(name); ok {
			name = l.State().Name(id)
		}
		return dom.Li().Body(
			dom.Button().Type("button").Title(text.Visible(o.Name)).Text(tell.Middle(text.Visible(o.Name), maxName)).OnClick(dom.Send(Pick{name})),
			dom.Span().Text(strconv.Itoa(o.N)),
			dom.Small().Text(strings.Join(fields, l.t("join.list"))),
		)
	})
	return dom.Div().Body(dom.Ol().Class("busiest").Body(rows...), dom.P().Class("quiet").Hidden(len(rows) > 0).Text(l.t("live.busiest.none")))
}

// Inspected returns the part of the inspector that shows the object from the server. The side panel scrolls to it
// whenever another key is selected.
func (l *Live) Inspected() *dom.Node {
	body, note := l.Object()
	reveal := func(part dom.Mounted) {
		if panel := part.Element().Call("closest", ".rest"); panel.Truthy() {
			panel.Set("scrollTop", 0)
		}
	}
	return dom.Div().DataSet("role", "object").Hidden(note == "").Body(
		dom.P().Class("quiet").Text(note),
		dom.Pre().Hidden(body == "").TabIndex(0).Text(body),
		dom.Lazy(dom.Part{Name: "inspector", Key: l.Link.Token, Render: dom.Span, Rendered: reveal}),
	)
}
