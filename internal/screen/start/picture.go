package start

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/figure/animation"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// figures are the layouts of the graph. web/app/start.css shows the one that suits the card's width.
var figures = [...]struct {
	class string
	view  loop.View
}{
	{"start-wide", loop.View{Layout: scene.Embed, W: 616, H: 230}},
	{"start-narrow", loop.View{Layout: scene.Phone, W: 324, H: 410}},
}

// subjects names the parts of the graph that a caption can be about. The cluster gets no outline.
var subjects = map[string]string{
	informer: "cache " + podKind, events: "watch " + podKind, queue: "queue", reconcile: "worker", direct: "worker",
}

// graph draws the latest action.
func (v view) graph(in loop.View) *loop.Diagram {
	in.Lang, in.Closed, in.NoBadges = v.Lang, true, true
	in.Intro = loop.Intro{
		Kind:        podKind,
		NoWatch:     !v.shows(watch) && !v.shows(events),
		NoInformer:  !v.shows(informer),
		NoQueue:     !v.shows(queue),
		NoReconcile: !v.shows(reconcile),
		Pods:        v.slots(),
		Wants:       v.count("start.wants", v.wants()),
		Title:       v.title(),
		Write:       v.writeLabel(),
		Result:      v.result(v.counts),
		Earlier:     v.result(v.earlier),
	}
	moment := v.moment
	moment.Analysis.Update()
	moment.To, moment.Now = v.world.Recorder().Len(), v.world.Now()
	moment.Subject = cmp.Or(subjects[v.subject], cluster)
	if v.Busy() { // a motion has no outline, so one would flash between two motions
		moment.Subject = cluster
	}
	return loop.Build(moment, in)
}

// Dwell returns the time until the next call of Tick, in which the tokens finish their trips.
func (m *Model) Dwell() time.Duration {
	v := view{m, Env{Text: text.For("en").Text}}
	return dwell(v.graph(figures[0].view).Trips())
}

func dwell(trips []diagram.Move) time.Duration {
	return max(Pace, time.Duration(diagram.Total(trips))*time.Millisecond)
}

// picture returns the graph, its text alternative, and the buttons that lie on it.
func (v view) picture() *dom.Node {
	drawings := node("div", "", "").Flag("aria-hidden", true)
	buttons := v.podButtons()
	var pace time.Duration // the first layout sets it, as in Dwell
	for _, f := range figures {
		d := v.graph(f.view)
		trips := d.Trips()
		pace = cmp.Or(pace, dwell(trips))
		trips = diagram.Within(trips, float64(pace.Milliseconds()+1))
		drawings.Append(v.drawing(d, trips).Class(f.class))
		for i, button := range buttons {
			button.Style("--"+f.class, inset(v.buttonRect(d, i), d))
		}
	}
	picture := node("div", "start-picture", "").Flag("data-still", v.Still).Set("data-pace", strconv.Itoa(int(pace.Milliseconds())))
	if v.Mount != nil {
		picture.Set("style", svgwriter.Vars(v.Palette))
		drawings = v.Mount(v.id+strconv.FormatUint(v.world.Recorder().Len(), 10), drawings)
	}
	return picture.Append(drawings, v.description()).Append(buttons...)
}

func (v view) drawing(d *loop.Diagram, trips []diagram.Move) *dom.Node {
	if trips != nil && v.Busy() { // the still marks the last trip, which would flash between two motions
		trips = append(trips, diagram.Move{Kind: diagram.Hold, Shapes: d.Shapes, StartMs: diagram.Total(trips), DurMs: float64(2 * Pace.Milliseconds())})
	}
	palette := v.Palette
	if v.Mount == nil {
		palette = draw.Light()
	}
	tree := animation.Once(d.Shapes, trips, palette, svgwriter.Options{W: d.W, H: d.H, Margin: scene.Margin, Inherit: true})
	return dom.Drawing(&tree)
}

// podButtons returns the buttons that change the wanted number of Pods, or else one that changes each Pod.
func (v view) podButtons() (buttons []*dom.Node) {
	if slices.Contains(v.actions, More) {
		return []*dom.Node{node("div", "start-wants", "",
			v.button(Fewer, "", "−", v.offers(Fewer)).Set("aria-label", v.Text("start.fewer")),
			v.button(More, "", "+", v.offers(More)).Set("aria-label", v.Text("start.more")))}
	}
	for i := 0; slices.Contains(v.actions, Delete) && i < len(v.slots()); i++ {
		action, label := Change+" "+strconv.Itoa(i), v.count("start.change", i+1)
		if !v.offers(action) {
			label = v.Text("start.missing")
		}
		buttons = append(buttons, v.button(action, "start-pod", "", v.offers(action)).Set("aria-label", label).Set("title", label))
	}
	return buttons
}

// buttonRect returns the card of Pod i. The buttons for the number of Pods take the informer's free room.
func (v view) buttonRect(d *loop.Diagram, i int) layout.Rect {
	for j := range d.Shapes {
		hit, _ := loop.Target(d.Shapes[j].ID)
		if slices.Contains(v.actions, Delete) && hit.Key == podName(i) { // a card's plate is its first shape
			return diagram.Bounds(&d.Shapes[j])
		}
	}
	room := d.Parts[pipeline.InformerBox]
	room.X = min(room.X, d.Parts[pipeline.ServerPart].Right())
	return room
}

// inset returns the value of the CSS property that puts an element over a part of a drawing.
func inset(r layout.Rect, d *loop.Diagram) string {
	percent := func(px, of float64) string {
		return strconv.FormatFloat(100*(px+scene.Margin)/(of+2*scene.Margin), 'f', 1, 64) + "% "
	}
	return percent(r.Y, d.H) + percent(d.W-r.Right(), d.W) + percent(d.H-r.Bottom(), d.H) + percent(r.X, d.W)
}
