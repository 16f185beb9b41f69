package stage

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/screen/stage/zonelist"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/keyboard"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/wasm/draw"
	"github.com/informerscope/informerscope/wasm/scene"
	"github.com/informerscope/informerscope/wasm/tell"
	"github.com/informerscope/informerscope/wasm/text"
)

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
		shapes, _ := in.Painted()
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
	return []*dom.Node{dom.H3().Text(in.T(said, "version", scenarios.ClientGo, "runtime", scenarios.ControllerRuntime)), dom.Dl().Body(rows...)}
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
	shapes, width := in.Painted()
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
