package home

import (
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/screen/home/demo"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/keymark"
)

// StageID is the id of the element that holds the canvas or the SVG.
const StageID = "front-stage"

// podID precedes the key in the shape ID of an object in the API server.
const podID = "obj:server:"

func (m *Model) view(env Env) running.View {
	source := counted(env.Text, "front.pods", len(m.demo.Keys()))
	marked := m.sentence().Key
	if env.NoSentence {
		marked = ""
	}
	return running.View{
		W: env.Size.W, H: env.Size.H, Lang: env.Lang, Text: env.Text, Source: source,
		Followed: m.Followed(), Marked: marked,
	}
}

// Frame returns the picture, with rings around the key that the user points at. The next call overwrites it.
func (m *Model) Frame(env Env) diagram.Frame {
	f := m.demo.Graph().Frame(m.view(env))
	if key := m.pointed.Key; key == "" || key == m.Followed() {
		return f
	}
	if rings := keymark.Rings(f.Shapes, m.pointed.Key); len(rings) > 0 {
		f.Shapes = slices.Concat(f.Shapes, rings)
		f.Passing = append(slices.Clip(f.Passing), diagram.Passing{Shapes: rings})
	}
	return f
}

func (m *Model) graph(env Env) *dom.Node {
	t := env.Text
	stage := dom.Div().ID(StageID).Class("stage").Role("img").Aria("label", m.alternative(t))
	parts := Parts{Areas: m.demo.Graph().Areas(m.view(env)), Open: m.explained}
	parts.OnClick = func(explain Explain) dom.Handler {
		return env.on(func(e dom.Event) dom.Msg {
			// The parts lie over the tokens, so a click on a token arrives here too.
			if isPointer := explain.Part != "" && e.Get("detail").Truthy(); isPointer {
				if key := m.under(e, env).Key; key != "" {
					return Follow{key}
				}
			}
			return explain
		})
	}
	buttons := parts.Buttons(env)
	buttons.On("pointermove", func(e dom.Event) dom.Msg {
		if to := m.under(e, env); to.Key != m.pointed.Key {
			env.Send(to)
		}
		return nil
	})
	buttons.On("pointerleave", env.send(Point{}))

	resume := ResumeButton(t).Hidden(!m.timedOut()).OnClick(env.send(Play{On: true}))
	return dom.Div().Class("front-graph").Body(stage, m.pods(env), buttons, parts.Panel(env), m.nameTag(env), resume)
}

// under returns the token under the pointer.
func (m *Model) under(e dom.Event, env Env) Point {
	box := e.Source.Call("closest", ".front-graph").Call("getBoundingClientRect")
	scale := env.Size.W / box.Get("width").Float()
	x := (e.Get("clientX").Float() - box.Get("left").Float()) * scale
	y := (e.Get("clientY").Float() - box.Get("top").Float()) * scale
	return Point{keymark.At(m.demo.Graph().Frame(m.view(env)).Shapes, x, y, ""), layout.Point{X: x, Y: y}}
}

func (m *Model) pods(env Env) *dom.Node {
	shapes := m.demo.Graph().Frame(m.view(env)).Shapes
	return PodButtons(shapes, m.demo.Keys(), env.Size, env.Text, func(pod *dom.Node, key string) {
		point, leave := env.send(Point{key, podIn(shapes, key).Centre()}), env.send(Point{})
		pod.OnClick(env.send(Change{key})).On("pointerenter", point).On("pointerleave", leave).On("focus", point).On("blur", leave)
	})
}

// PodButtons returns a button over each object in the API server of a frame. listen adds the handlers.
func PodButtons(frame []draw.Shape, keys []string, size demo.Size, t Text, listen func(pod *dom.Node, key string)) *dom.Node {
	group := dom.Div().Class("front-pods").Role("group").Aria("label", t("front.pods.about"))
	for _, key := range keys {
		pod := dom.Button().Type("button").DataSet("key", key).Aria("label", t("front.change", "key", key))
		listen(pod, key)
		body := podIn(frame, key)
		centre := body.Centre()
		body.X, body.Y = centre.X, centre.Y // CSS centres the button, so that it can be larger than the token
		group.Append(place(pod, body, size))
	}
	return group
}

func podIn(frame []draw.Shape, key string) layout.Rect {
	id := podID + key
	for i := range frame {
		if s := &frame[i]; s.ID == id && diagram.IsBody(s) {
			return layout.Rect{X: s.X, Y: s.Y, W: s.W, H: s.H}
		}
	}
	return layout.Rect{}
}

// ResumeButton returns the button that covers a graph which has stopped for lack of input.
func ResumeButton(t Text) *dom.Node {
	return button("resume", "").Class("front-resume").Body(dom.B().Text(t("front.resume")), dom.Span().Text(t("front.idle")))
}

// nameTag names the key that the user points at. It extends towards the middle of the graph.
func (m *Model) nameTag(env Env) *dom.Node {
	x, y := percent(m.pointed.At.X, env.Size.W), percent(m.pointed.At.Y, env.Size.H)
	tag := dom.Span().Class("front-name").Aria("hidden", true).Hidden(m.pointed.Key == "")
	return tag.Style("--x", x).Style("top", y).Text(m.pointed.Key)
}

// place positions an element over a rectangle of the graph, at any scale.
func place(e *dom.Node, r layout.Rect, in demo.Size) *dom.Node {
	e.Style("left", percent(r.X, in.W)).Style("top", percent(r.Y, in.H))
	return e.Style("width", percent(r.W, in.W)).Style("height", percent(r.H, in.H))
}

func percent(part, whole float64) string { return decimal(100*part/whole) + "%" }

func decimal(v float64) string { return strconv.FormatFloat(v, 'f', 4, 64) }
