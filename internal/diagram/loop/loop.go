// Package loop draws and describes the control loop of a trace: a closed track through the API server, the
// informers, the queue and Reconcile. Everything comes from the trace, so simulations and recordings look alike.
//
//  1. Describe. A frame collects the facts of a moment, and a tokenList holds the tokens of each place.
//  2. Place. The demand of the fullest step, with its widest names, becomes a tree for package layout. Package
//     workqueue places the queue. A Run keeps the result.
//  3. Plan trips. hopReader maps events to hops between places, and Trips schedules them on the tracks.
//  4. Paint. Each part file paints one part, and lays its tracks.
package loop

import (
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/text"
)

// Plan is the name of this diagram among scene.Plans, as links and flags spell it.
const Plan = "loop"

// The diagram draws at most this many informers and controllers, and counts the others.
const (
	MaxInformers   = 4
	MaxControllers = 2
)

// Moment is a position in a trace. The current step consists of the events after From, up to To.
type Moment struct {
	System   *state.System
	Analysis *analysis.Analysis
	From, To uint64
	Now      int64  // ns
	Subject  string // see scenarios.Item; "" selects the step's most important event
	Detail   Detail
	Run      *Run // nil draws the moment by itself
}

// View selects what to draw. The zero View is wide, in English, and follows the latest activity.
type View struct {
	Layout     scene.Layout
	W, H       float64 // the room to fill, in px; zero is the layout's default size
	Crop       float64 // if not 0, the height of an exported image; see ContentHeight
	Lang       string
	Controller trace.ComponentID
	Only       bool           // omits the other controllers
	Key        string         // the key to explain, with or without its namespace
	Cause      int            // the cause that gets the numbered badges, from 1; 0 is the newest
	Steps      []explain.Step // if not nil, the chain that gets the badges instead
	Why        bool           // draws the causal chain instead of the step's subject, as Key and Steps do
	NoBadges   bool           // never draws the chain
	Closed     bool           // a click does not open the informers and the queue
	Controls   Controls
	Intro      Intro
}

// Diagram is the control loop at one moment.
type Diagram struct {
	Shapes []draw.Shape
	W, H   float64
	Why    Why
	Roster Roster
	Parts  map[string]layout.Rect // the four boxes

	Subject []Emphasis // empty while the causal chain is drawn
	Tone    draw.Ink   // the colour of the subject, or None

	frame   *frame
	painted *painter
	tables  []Table
}

// Build draws the diagram.
func Build(m Moment, v View) *Diagram {
	f := newFrame(m, v)
	f.Run.remember(f)
	p := paint(f, f.Run.place(f))
	d := &Diagram{Shapes: p.Out, W: p.w, H: p.h, Why: f.why, Roster: f.roster, Subject: p.emphases, Parts: p.boxes(), frame: f, painted: p}
	if len(d.Subject) > 0 {
		d.Tone = f.tone
	}
	return d
}

// ContentHeight returns how much of a view's height the fullest step of the moment's run needs, or 0 if the
// steps are not known.
func ContentHeight(m Moment, v View) float64 {
	if m.Run == nil || m.Run.Steps == nil {
		return 0
	}
	return m.Run.contentHeight(v)
}

// Hit is a part of the diagram that responds to a click.
type Hit struct {
	Kind      string // "open" for a component's detailed view, or "key"
	Component trace.ComponentID
	Key       string
}

// ID returns the ID of the hit's shapes.
func (h Hit) ID() string { return h.Kind + ":" + strconv.Itoa(int(h.Component)) + ":" + h.Key }

// Target is the inverse of Hit.ID. It returns false for shapes that do not respond to a click.
func Target(id string) (Hit, bool) {
	kind, rest, _ := strings.Cut(id, ":")
	number, key, _ := strings.Cut(rest, ":")
	n, err := strconv.ParseUint(number, 10, 16)
	return Hit{kind, trace.ComponentID(n), key}, err == nil && (kind == "open" || kind == "key")
}

// language looks up this package's messages.
type language string

func (l language) say(key string, args ...string) string {
	return text.In(string(l), "loop."+key, args...)
}

func (l language) count(key string, n int) string { return l.say(key, "n", draw.Number(n)) }

// shared counts with a message that all diagrams share.
func (l language) shared(key string, n int) string {
	return text.In(string(l), "diagram."+key, "n", draw.Number(n))
}

// maxText limits the characters of a message or a value from the trace. Names have labels instead.
const maxText = 64

// clean makes text from the trace short and safe to put in a message.
func clean(s string) string {
	if r := []rune(s); len(r) > maxText {
		s = string(r[:maxText/2]) + "…" + string(r[len(r)-maxText/2:])
	}
	return draw.Plain(s)
}

// keyName returns the whole key, as tables and a step's subject spell it.
func keyName(rec *trace.Recorder, key trace.ID) string {
	return draw.Plain(strings.TrimPrefix(rec.Text(key), "default/"))
}

func version(rv int64) string { return "@" + draw.Tail(rv) }
