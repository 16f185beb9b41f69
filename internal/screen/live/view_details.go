package live

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/screen/live/liveindex"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// Pick is the message that opens the inspector on a key. The host handles it.
type Pick struct{ Name string }

// sidePanel shows the indexes, the busiest objects and the inspected object.
type sidePanel struct {
	shared
	details bool // the panel is open
	object  inspected
}

// Details returns the Live view's own sections of the side panel.
func (p *sidePanel) Details(part Parts) []*dom.Node {
	results := part("indexes", func() any { return p.IndexPanel().ResultsKey() }, func() *dom.Node { return p.IndexPanel().Results() })
	// What the user types in this field is never written back.
	find := dom.Input().Type("search").DataSet("act", "find").OnInput(dom.Typed(func(v string) dom.Msg { return Find{v} }))
	return []*dom.Node{
		p.workloadMenu(part),
		p.stateList(part),
		p.IndexPanel().View(results),
		p.busiest(part),
		part("freshness", func() any { return p.ages() }, p.freshness),
		dom.Section().Body(dom.P().Class("quiet").DataSet("role", "own-controller").Body(
			dom.Text(p.t("live.own")+" "), dom.Code().Style("white-space", "nowrap").Text("informerscope run -- make run"))),
		dom.Section().Body(dom.Label().Class("field").Body(dom.Span().Text(p.t("live.find")), find)),
	}
}

// ages holds the texts that say how recent the view is.
type ages struct {
	health, event, bookmark, heard, requests, trouble string
	everHeard                                         bool
}

func (p *sidePanel) ages() ages {
	age := func(ago time.Duration) string {
		if ago < 0 {
			return "–"
		}
		return p.t("live.ago", "t", tell.Wait(ago.Round(time.Second)))
	}
	var refl state.Reflector
	if s := p.State(); s != nil {
		refl = s.Refl
	}
	event, bookmark, bookmarkRV := p.Fresh()
	spoken, ago, away := p.live.Spoke()
	a := ages{
		health: p.t("refl." + cmp.Or(refl.State, "Idle")), event: age(event), bookmark: age(bookmark), heard: age(ago),
		requests: fmt.Sprintf("LIST %d · WATCH %d", refl.Lists, refl.Watches), trouble: refl.Trouble, everHeard: !spoken.IsZero(),
	}
	if away {
		a.health = p.t("live.notUpdating")
		a.heard = p.t("join.of", "a", tell.TimeOfDay(spoken), "b", a.heard)
	}
	if bookmarkRV != "" {
		a.bookmark = p.t("join.of", "a", "rv "+bookmarkRV, "b", a.bookmark)
	}
	return a
}

func (p *sidePanel) freshness() *dom.Node {
	a := p.ages()
	return dom.Section().DataSet("role", "freshness").Body(
		dom.H2().Body(dom.Text(p.t("live.fresh")), dom.Span().Text(a.health)),
		dom.Dl().Class("fresh").Body(
			dom.Dt().Text(p.t("live.lastEvent")), dom.Dd().Text(a.event),
			dom.Dt().Text(p.t("live.lastBookmark")), dom.Dd().Text(a.bookmark),
			dom.Dt().Hidden(!a.everHeard).Text(p.t("live.heard")), dom.Dd().Hidden(!a.everHeard).Class("heard").Text(a.heard),
			dom.Dt().Text(p.t("live.requests")), dom.Dd().Text(a.requests),
			dom.Dt().Hidden(a.trouble == "").Text(p.t("live.trouble")), dom.Dd().Hidden(a.trouble == "").Text(a.trouble),
		),
	)
}

// busiest lists the objects that changed most often, each with the fields that changed.
func (p *sidePanel) busiest(part Parts) *dom.Node {
	period := func() time.Duration {
		_, period := p.Busiest()
		return period.Round(time.Second)
	}
	title := func() *dom.Node {
		return dom.H2().Body(dom.Text(p.t("live.busiest")), dom.Span().Text(p.t("live.busiest.period", "t", tell.Wait(period()))))
	}
	ranked := func() any {
		if ranking, _ := p.Busiest(); len(ranking) > 0 {
			return &ranking[0] // the log returns the same slice until the ranking changes
		}
		return nil
	}
	return dom.Section().DataSet("role", "busiest").Hidden(p.State() == nil || p.live.TooMany > 0).Body(
		part("period", func() any { return period() }, title),
		part("ranking", ranked, p.ranking),
	)
}

func (p *sidePanel) ranking() *dom.Node {
	ranking, _ := p.Busiest()
	rows := dom.Each(ranking, func(i int) *dom.Node {
		o := ranking[i]
		var fields []string
		for _, f := range o.Fields {
			fields = append(fields, text.Visible(f.Name)+"\u00a0×"+strconv.Itoa(f.N))
		}
		name := o.Name
		if id, ok := p.State().Find(name); ok {
			name = p.State().Name(id)
		}
		return dom.Li().Body(
			dom.Button().Type("button").Text(text.Visible(o.Name)).OnClick(dom.Send(Pick{name})),
			dom.Span().Text(strconv.Itoa(o.N)),
			dom.Small().Text(strings.Join(fields, p.t("join.list"))),
		)
	})
	return dom.Div().Body(dom.Ol().Class("busiest").Body(rows...), dom.P().Class("quiet").Hidden(len(rows) > 0).Text(p.t("live.busiest.none")))
}

// Inspected returns the part of the inspector that shows the object from the server. The side panel scrolls to it
// whenever another key is selected.
func (p *sidePanel) Inspected() *dom.Node {
	body, note := p.live.Object()
	reveal := func(part dom.Mounted) {
		if panel := part.Element().Call("closest", ".rest"); panel.Truthy() {
			panel.Set("scrollTop", 0)
		}
	}
	return dom.Div().DataSet("role", "object").Hidden(note == "").Body(
		dom.P().Class("quiet").Text(note),
		dom.Pre().Hidden(body == "").TabIndex(0).Text(body),
		dom.Lazy(dom.Part{Name: "inspector", Key: p.live.Link.Token, Render: dom.Span, Rendered: reveal}),
	)
}

// DetailsOpen reports whether the side panel is shown. It holds the inspector, so a selected key opens it.
func (p *sidePanel) DetailsOpen() bool { return p.details || p.live.Link.Token != "" }

// DetailsButton returns the button that opens the side panel.
func (p *sidePanel) DetailsButton() *dom.Node {
	return button("details", p.t("live.details"), ToggleDetails{}).Aria("pressed", p.DetailsOpen())
}

// IndexPanel returns the panel of the user's indexes. Its type is internal to this module, and its API can change.
func (p *sidePanel) IndexPanel() liveindex.Panel {
	return liveindex.Panel{
		Tracker: &p.live.indexes, Teller: p.env.Teller(), State: p.State(), Resource: p.live.Res, MetadataOnly: p.live.scope.MetadataOnly,
	}
}
