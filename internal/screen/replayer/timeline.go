package replayer

import (
	"strconv"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	"github.com/informerscope/informerscope/internal/diagram/replay"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/ui/app"
	"github.com/informerscope/informerscope/internal/ui/browser"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

const (
	timelineID  = "replayer-timeline"
	sliderSteps = 200
	gripWidth   = 12 // on each side of a selection's edge, px
)

// timeline is the drawing below the graph, and the drag that is going on in it.
type timeline struct {
	replay.Timeline
	w, h float64 // px; 0 until it is measured

	isDragged  bool
	wasPlaying bool
	anchor     time.Duration // the edge of the selection that stays
}

// pointer is an event of the timeline. x and width are in px.
type pointer struct {
	phase    phase
	x, width float64
	shift    bool
}

type phase int

const (
	pressed phase = iota
	moved
	released
)

// drag moves the playhead. While the clip's form is open, it also selects.
func (c *Controls) drag(m pointer) {
	t, f := &c.timeline, &c.clip
	from, to := c.Player.Span()
	lengthOf := func(px float64) time.Duration { return time.Duration(float64(to-from) * px / max(m.width, 1)) }
	at := min(max(from+lengthOf(m.x), from), to)
	switch m.phase {
	case pressed:
		t.isDragged, t.wasPlaying, t.anchor = true, c.Player.IsPlaying(), at
		if f.isOpen {
			t.anchor = f.anchorFor(at, lengthOf(gripWidth))
		} else if m.shift {
			c.openClip()
		}
		c.pauseAt(at)
	case moved:
		c.pauseAt(at)
		if f.isOpen && at != t.anchor {
			f.choose(min(at, t.anchor), max(at, t.anchor))
		}
	case released:
		t.isDragged = false
		if t.wasPlaying && !f.isOpen && c.Player.Now() < to {
			c.Player.Play()
		}
	}
}

func (c *Controls) onPointer(phase phase) dom.Handler {
	return func(e dom.Event) dom.Msg {
		starts := phase == pressed && e.Get("button").Int() == 0
		if !starts && !c.timeline.isDragged {
			return nil
		}
		element := browser.Element(timelineID)
		if starts {
			app.Try(func() { element.Call("setPointerCapture", e.Get("pointerId")) }) // a short touch can have ended
		}
		box := element.Call("getBoundingClientRect")
		return pointer{phase, e.Get("clientX").Float() - box.Get("left").Float(), box.Get("width").Float(), e.Get("shiftKey").Truthy()}
	}
}

// share returns the place of a time on the timeline, from 0 to 1.
func (c *Controls) share(at time.Duration) float64 {
	from, to := c.Player.Span()
	return min(max(float64(at-from)/float64(max(to-from, 1)), 0), 1)
}

func percent(share float64) string { return strconv.FormatFloat(100*share, 'f', 2, 64) + "%" }

// track returns the timeline with the footer.
func (c *Controls) track() *dom.Node {
	f := &c.clip
	selection := dom.Div().Class("replayer-selection").Hidden(!f.isOpen || f.from >= f.to)
	selection.Style("left", percent(c.share(f.from))).Style("right", percent(1-c.share(f.to)))
	line := dom.Div().ID(timelineID).Attr("style", svgwriter.Vars(c.app.Palette()))
	line.On("pointerdown", c.onPointer(pressed)).On("pointermove", c.onPointer(moved))
	line.On("pointerup", c.onPointer(released)).On("pointercancel", c.onPointer(released))
	line.Body(c.activity(), selection, c.part("playhead", func() any { return c.Player.Now() }, c.playhead))

	footer := func() string { return replay.Footer(c.Player, c.app.Lang()) }
	clock := c.part("footer", func() any { return footer() }, func() *dom.Node { return dom.P().DataSet("role", "position").Text(footer()) })
	// A div would inherit the drawing of the stage's scrubber, whose place it takes.
	return dom.Section().Class("replayer-track").Body(line, clock)
}

// playhead returns the mark, and a slider for keyboards and screen readers.
func (c *Controls) playhead() *dom.Node {
	from, to := c.Player.Span()
	share := c.share(c.Player.Now())
	slider := dom.Input().Type("range").Class("sr").DataSet("act", "replay-seek").Min(0).Max(sliderSteps).Value(int(share*sliderSteps + 0.5))
	slider.Aria("label", c.app.T("replay.timeline")).Aria("valuetext", replay.ClockText(c.Player.Now()))
	slider.OnInput(screen.Number(func(step float64) screen.Msg { return seek{from + (to-from)*time.Duration(step)/sliderSteps} }))
	return dom.Div().Class("replayer-playhead").Style("left", percent(share)).Body(slider)
}

// activity returns the timeline's drawing, at the size that the element has after the render.
func (c *Controls) activity() *dom.Node {
	type key struct {
		player  *replay.Player
		speed   replay.Speed
		window  screen.Window
		lang    string
		palette draw.Palette
	}
	t, palette := &c.timeline, c.app.Palette()
	return dom.Lazy(dom.Part{
		Name: "replayer-activity",
		Key:  key{c.Player, c.Player.Speed(), c.app.Window, c.app.Lang(), palette},
		Render: func() *dom.Node {
			if t.w == 0 {
				return dom.Div()
			}
			shapes := palette.Suit(t.Shapes(c.Player, t.w, t.h, c.app.Lang()))
			tree := svgwriter.Tree(shapes, svgwriter.Options{W: t.w, H: t.h, Inherit: true, Prefix: timelineID})
			return dom.Div().Aria("hidden", true).Body(dom.Drawing(&tree))
		},
		Rendered: func(m dom.Mounted) {
			w, h := m.Element().Get("clientWidth").Float(), m.Element().Get("clientHeight").Float()
			if w != t.w || h != t.h {
				t.w, t.h = w, h
				m.Refresh()
			}
		},
	})
}
