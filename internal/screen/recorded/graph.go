package recorded

import (
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/replay"
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/replayer"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/browser"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/graphhost"
	"github.com/informerscope/informerscope/internal/ui/keymark"
)

const stageID = "trace-stage"

// graph plays a trace. It implements [graphhost.Graph].
type graph struct {
	*replayer.Controls
	app      *screen.Context
	motion   running.Motion
	dispatch func(func() (render bool))

	shapes []draw.Shape // of the last frame
	width  float64      // of the last frame
	marked string       // the key that is ringed
}

// mark rings a key, or none.
type mark struct{ key string }

// selectRow shows only one workload of a chain. An empty key shows all of them.
type selectRow struct{ key string }

// Offer puts the graph into page if it is shown. dispatch runs a function on the page's loop.
func (p *Page) Offer(page *graphhost.Page, dispatch func(func() (render bool))) {
	g := p.graph
	if g == nil || !p.Shows(p) {
		return
	}
	motion := running.Full
	if p.IsStill() {
		motion = running.None
	} else if page.Painter == nil {
		motion = running.Sparse
	}
	if motion != g.motion {
		g.motion = motion
		g.Player.SetMotion(motion)
	}
	g.Player.SetLabel(p.T("live.source.replay"))
	g.dispatch = dispatch
	page.Graph, page.StageID = g, stageID
}

func (g *graph) NeedsFrames() bool { return g.Player.NeedsFrames() }

func (g *graph) Tick(elapsed time.Duration) {
	wasPlaying := g.Player.IsPlaying()
	g.Player.Tick(min(elapsed, replayer.LongestTick))
	hasEnded := wasPlaying && !g.Player.IsPlaying()
	if hasEnded && g.app.Hash.Frame.Loop {
		g.Player.Play()
	}
	g.dispatch(func() bool {
		g.Refresh()
		return hasEnded
	})
}

// Frame draws at the stage's own size, and enlarges the picture on a large screen.
func (g *graph) Frame(stage graphhost.Size) (diagram.Frame, graphhost.Size) {
	const usualW, usualH = 1318, 500
	if stage.W == 0 {
		return diagram.Frame{}, stage
	}
	scale := max(1, min(stage.W/usualW, stage.H/usualH))
	size := graphhost.Size{W: stage.W / scale, H: stage.H / scale}
	f := g.Player.Frame(replay.View{W: size.W, H: size.H, Lang: g.app.Lang(), Marked: g.marked})
	g.shapes, g.width = f.Shapes, size.W
	return f, size
}

// clicked returns the message for a click on a token, or else on a row of a chain.
func (g *graph) clicked(e dom.Event) dom.Msg {
	box := browser.Element(stageID).Call("getBoundingClientRect")
	x, y := e.Get("clientX").Float()-box.Get("left").Float(), e.Get("clientY").Float()-box.Get("top").Float()
	scale := box.Get("width").Float() / g.width
	x, y = x/scale, y/scale
	key := keymark.At(g.shapes, x, y, "")
	for _, s := range g.shapes {
		row, isRow := strings.CutPrefix(s.ID, flow.RowPrefix)
		left, top, right, bottom := s.Bounds()
		if key == "" && isRow && max(left-x, x-right, top-y, y-bottom) <= 0 {
			return selectRow{row}
		}
	}
	return mark{key}
}

// body returns the page, with some links above the sentence.
func (g *graph) body(links ...*dom.Node) []*dom.Node {
	stage := dom.Div().ID(stageID).Class("stage").Attr("style", svgwriter.Vars(g.app.Palette())).Aria("hidden", true)
	stage.OnClick(g.clicked)
	subject := dom.Span().Text(g.app.T("replayer.about"))
	if g.marked != "" {
		subject.Body(dom.Code().Text(text.Visible(g.marked)))
	}
	frame, isEmbed := g.app.Hash.Frame, g.app.Hash.Embed
	return []*dom.Node{
		dom.Div().Class("trace-tools").Hidden(isEmbed).Body(subject).Append(links...).Append(replayer.ClipButton(g.app, g.IsClipping())),
		dom.Div().Hidden(isEmbed && frame.Narrate == "off").Body(g.Sentence()),
		stage,
		dom.Div().Class("transport").Hidden(isEmbed && frame.Controls == "none").Body(g.Transport()...),
		dom.P().Class("sr").Role("status").Text(g.Heard()),
	}
}
