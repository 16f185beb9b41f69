package stage

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core"
	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/stage/zonelist"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/internal/ui/keyboard"
	"github.com/informerscope/informerscope/scenarios"
)

// ExplainID is the id of the panel that explains a zone.
const ExplainID = "explain"

func (m Explain) do(in *Inspector) { in.Explain(m.Zone) }

func (in *Inspector) Explain(zone string) {
	if zone == in.Hash.Zone {
		zone = ""
	}
	in.Hash.Zone = zone
	in.Term = ""
	in.NoCard()
	if zone != "" {
		in.Emit(effect.Focus{ID: ExplainID + "-title"})
	} else {
		in.Emit(effect.Focus{})
	}
}

// zoneKeys is the number of zones that have a keyboard shortcut.
const zoneKeys = 6

// ZoneKey returns the shortcut of the zone with index i, or "".
func ZoneKey(i int) string {
	if i >= zoneKeys {
		return ""
	}
	return string(rune('1' + i))
}

// ZoneKey returns the message for a zone's shortcut, or nil for any other key.
func (in *Inspector) ZoneKey(k string) screen.Msg {
	isZoneKey := len(k) == 1 && k[0] >= '1' && k[0] <= '0'+zoneKeys
	if !in.Playing() || !isZoneKey {
		return nil
	}
	if all, i := in.Canvas.Zones(), int(k[0]-'1'); i < len(all) {
		return Explain{all[i]}
	}
	return nil
}

// ZoneState returns the state and the World behind a zone. In a comparison, of names the column.
func (in *Inspector) ZoneState(of string) (*state.State, *sim.World) {
	for _, r := range in.Comparison.Rivals() {
		if in.Comparison.Column(r) == of {
			return r.Now, r.World
		}
	}
	if in.Head() != nil && !in.IsStreaming() && !in.HasLoop() {
		return in.Shown(), in.Head().World
	}
	return in.Shown(), nil
}

const valueRunes = 240 // shown of a value: a live store has thousands of keys

// runtimeField is the field of controller-runtime's queue that a zone shows, where it has another name.
var runtimeField = map[string]string{"queue": "ready", "dirty": "ready", "processing": "locked", "heap": "waiting"}

// Explanation returns the panel of the open zone.
func (in *Inspector) Explanation() *dom.Node {
	zone, engine, _ := strings.Cut(in.Hash.Zone, "|")
	s, world := in.ZoneState(engine)
	if zone == "" || !in.Hash.Stage() || s == nil {
		return dom.Section().ID(ExplainID).Class(ExplainID).Hidden(true)
	}
	row := scene.ZoneOf(zone)
	title := in.titleBar(ExplainID, in.Teller().ZoneName(in.Hash.Zone), Explain{})
	body := []*dom.Node{title, in.zoneList(zone, s), dom.P().Text(in.T(row.Explain(s)))}
	for _, g := range tell.Behind(zone, s, world) {
		var rows []*dom.Node
		for _, f := range g.Fields {
			field := dom.Div()
			if f.Name == zone || f.Name == runtimeField[zone] {
				field = field.Class("own")
			}
			rows = append(rows, field.Body(dom.Dt().Body(dom.B().Text(f.Name), dom.Text(" "+f.Type)), dom.Dd().Text(tell.Middle(text.Visible(f.Value), valueRunes))))
		}
		if len(rows) > 0 {
			body = append(body, dom.H3().Body(structLink(g)), dom.Dl().Body(rows...))
		}
	}
	body = append(body, in.sources(zone, s)...)
	body = append(body, in.machineButton(row.Code(s)), in.zoneChoice())
	return dom.Section().ID(ExplainID).Class(ExplainID+in.zoneSide()).Role("dialog").Aria("labelledby", ExplainID+"-title").Body(body...)
}

// zoneList lists the items of a zone.
func (in *Inspector) zoneList(zone string, s *state.State) *dom.Node {
	z := zonelist.Zone{Name: zone, State: s, Say: in.T}
	z.IsCounted = in.Canvas.ShowsGraph() || slices.ContainsFunc(in.pictureShapes(), func(s draw.Shape) bool { return s.ID == flow.MorePrefix+zone })
	if in.Head() != nil && !in.IsStreaming() { // a step can end after its last event
		z.Now = in.Head().At()
	} else if in.IsStreaming() {
		z.Now = in.Moment()
		_, z.Index, _ = strings.Cut(in.Hash.Zone, "|")
	}
	return in.zoneItems.View(z)
}

// pictureShapes returns the shapes of the picture. A snapshot of the running graph would cost too much for each tick.
func (in *Inspector) pictureShapes() []draw.Shape {
	if in.Canvas.ShowsGraph() {
		shapes, _ := in.Shell.Painted()
		return shapes
	}
	pic, _ := in.Canvas.Picture()
	return pic.Shapes
}

// sources links to the lines of client-go that implement a zone.
func (in *Inspector) sources(zone string, s *state.State) []*dom.Node {
	var rows []*dom.Node
	all := tell.Sources(zone, s)
	for _, f := range all {
		lines := dom.Each(f.Lines, func(i int) *dom.Node {
			l := f.Lines[i]
			return sourceLink(tell.OriginURL(l)).Aria("label", f.Func+", "+tell.Place(l)).
				Title(strings.Join(append([]string{l.Op.String()}, l.Words...), " ")).Text(strconv.Itoa(l.Line))
		})
		rows = append(rows, dom.Div().Body(dom.Dt().Body(dom.B().Text(f.Func)), dom.Dd().Class("at").Body(lines...)))
	}
	if len(rows) == 0 {
		return nil
	}
	said := "explain.lines"
	if core.OfRuntime(all[0].Lines[0].File) {
		said = "explain.lines.runtime"
	}
	return []*dom.Node{dom.H3().Text(in.T(said, "version", upstream.ClientGoVersion, "runtime", upstream.ControllerRuntimeVersion)), dom.Dl().Body(rows...)}
}

// zoneChoice returns a button for each zone, with its shortcut.
func (in *Inspector) zoneChoice() *dom.Node {
	all := keyboard.Zones(in.pictureShapes())
	return dom.Div().Class("tools").Role("group").Aria("label", in.T("zones.label")).Body(dom.Each(all, func(i int) *dom.Node {
		z := all[i]
		body := []*dom.Node{dom.Text(in.Teller().ZoneName(z))}
		if key := ZoneKey(i); key != "" {
			body = append([]*dom.Node{dom.Small().Text(key + " ")}, body...)
		}
		return dom.Button().Type("button").DataSet("explain", z).Aria("pressed", z == in.Hash.Zone).Body(body...).
			OnClick(dom.Send(Turn{Zone: z}))
	})...)
}

// zoneSide returns the class that keeps the panel from covering its zone in a full-width diagram.
func (in *Inspector) zoneSide() string {
	shapes, width := in.Shell.Painted()
	for _, t := range scene.Titles(shapes) {
		if t.Zone == in.Hash.Zone && (t.N0+t.N1)/2 > width/2 {
			return " left"
		}
	}
	return ""
}

// machineButton returns the button that opens a function of the simulator, if the page can show it.
func (in *Inspector) machineButton(name string) *dom.Node {
	hasPipelineCode := in.Code.HasCode() && !in.HasLoop() && !in.isCompared()
	if !hasPipelineCode || in.Layout() == "embed" {
		return dom.Span().Hidden(true)
	}
	return dom.Button().Type("button").Class("machine").DataSet("act", "machine").Text(in.T("explain.code", "func", name)).
		OnClick(dom.Send(Machine{Func: name}))
}

// structLink links to a struct's declaration in client-go.
func structLink(s scene.Struct) *dom.Node {
	url := tell.URL(s)
	if url == "" {
		return dom.Span().Text(s.Name)
	}
	return sourceLink(url).Text(s.Name)
}

// Term toggles a glossary entry. An empty ID closes the entry, and an unknown ID is ignored.
type Term struct{ ID string }

// TermID is the id of the glossary's panel.
const TermID = "term"

func (m Term) do(in *Inspector) {
	switch {
	case m.ID == "" || m.ID == in.Term:
		in.Term = ""
		in.Emit(effect.Focus{})
	case scenarios.TermNamed(m.ID) != nil:
		in.Term = m.ID
		in.Hash.Zone = ""
		in.NoCard()
		in.Emit(effect.Focus{ID: TermID + "-title"})
	}
}

// asked returns a function that renders text, with a button for the first use of each glossary term.
func (in *Inspector) asked() func(string) []*dom.Node {
	had := map[string]bool{}
	return func(s string) (out []*dom.Node) {
		for _, w := range in.Teller().Words(s, had) {
			if w.Term == "" {
				out = append(out, dom.Text(w.Text))
				continue
			}
			out = append(out, dom.Button().Type("button").Class("word").DataSet("term", w.Term).Aria("expanded", in.Term == w.Term).
				Text(w.Text).OnClick(dom.Send(Term{ID: w.Term})))
		}
		return out
	}
}

// Meaning returns the panel of the open glossary entry.
func (in *Inspector) Meaning() *dom.Node {
	t := scenarios.TermNamed(in.Term)
	if t == nil || !in.Hash.Stage() {
		return dom.Section().ID(TermID).Class(ExplainID).Hidden(true)
	}
	return dom.Section().ID(TermID).Class(ExplainID).Role("dialog").Aria("labelledby", TermID+"-title").Body(
		in.titleBar(TermID, t.Names(in.Lang())[0], Term{}),
		dom.P().Body(dom.Markup(t.Text(in.Lang()))...),
		in.shownBy(t),
	)
}

// shownBy links to the lessons that show a term, or its counterpart in client-go.
func (in *Inspector) shownBy(t *scenarios.Term) *dom.Node {
	said := in.T("term.lessons")
	if t.Beside {
		said = in.T("term.beside")
	}
	body := []*dom.Node{dom.Span().Text(said + in.T("play.between"))}
	for _, id := range t.Lessons {
		l := scenarios.Find(id)
		body = append(body, dom.A().Href(in.Href(route.Hash{Page: "lesson", Lesson: id})).Text(in.LessonTitle(l)), dom.Text(" "))
	}
	return dom.P().Class("shown").Body(body...)
}

// Entries returns a list of terms with their definitions.
func (in *Inspector) Entries(terms []*scenarios.Term) *dom.Node {
	var rows []*dom.Node
	for _, t := range terms {
		also := ""
		for _, n := range t.Names(in.Lang())[1:] {
			also += in.T("join.list") + n
		}
		rows = append(rows, dom.Div().DataSet("term", t.ID).Body(
			dom.Dt().Body(dom.B().Text(t.Names(in.Lang())[0]), dom.Span().Text(also)),
			dom.Dd().Body(dom.P().Body(dom.Markup(t.Text(in.Lang()))...), in.shownBy(t))))
	}
	return dom.Dl().Class("terms").Body(rows...)
}

// titleBar returns the title and the close button of the panel with an id.
func (in *Inspector) titleBar(id, title string, onClose screen.Msg) *dom.Node {
	button := screen.Press(id+"-close", "×", onClose).Class("close").Aria("label", in.T("page.close"))
	return dom.Div().Class("titlebar").Body(dom.H2().ID(id+"-title").TabIndex(-1).Text(title), button)
}

func (m Turn) do(in *Inspector) {
	if m.Zone != in.Hash.Zone {
		in.Explain(m.Zone)
	}
}
