// Package flow sets the contents of one part of a diagram: text, lists of tokens, and figures.
//
// Blocks follow each other like words in a paragraph. The same code measures and paints them, so a part
// never paints more than it measured. Whatever does not fit wraps, becomes a dot or is counted.
package flow

import (
	"math"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// Distances, in px.
const (
	LineH    = 19.0 // of a line of text
	CardH    = 22.0 // of a card with one line
	baseline = 15.0 // from the top of either
	gap      = 5.0  // between cards
	wordGap  = 8.0  // between blocks in one line
	lineGap  = 3.0  // above and below a line of cards
)

const tokenGap = diagram.TokenGap

// Block is something that a part contains.
type Block interface{ Set(f *Flow) }

// Func is a block that sets itself.
type Func func(f *Flow)

// Set calls the function.
func (set Func) Set(f *Flow) { set(f) }

// From returns a block that is left out below a level.
func From(level layout.Level, b Block) Block {
	return Func(func(f *Flow) {
		if f.Level >= level {
			b.Set(f)
		}
	})
}

// Essential returns a block that is left out only below the level Compact. An image grows to show it.
func Essential(b Block) Block {
	return Func(func(f *Flow) {
		if f.Level >= layout.Compact {
			b.Set(f)
		} else {
			f.Omitted++
		}
	})
}

// AtMost limits the level of the blocks that follow it.
func AtMost(level layout.Level) Block {
	return Func(func(f *Flow) { f.Level = min(f.Level, level) })
}

// Style is what the parts of one diagram share.
type Style struct {
	Size   float64 // of the smallest text, px
	Token  float64 // the height of a token, px
	Widest float64 // the width of the widest token, px; 0 if it is unknown
	Say    func(key string, args ...string) string
	Links  bool // the reader can click a count to see the items
	// InMotion says that the state is only passed through, so a token can be wider than its lane.
	InMotion bool
	W        float64 // of the whole diagram, px; such a token stays inside
}

// Count returns the message that counts n hidden items.
func (s *Style) Count(key string, n int) string {
	label := s.Say(key, "n", draw.Number(n))
	if s.Links {
		label += "\u00a0›"
	}
	return label
}

// Part is the contents of a part. It has no coordinates.
type Part struct {
	Style   *Style
	Zone    string // the zone whose whole list "5 more" opens
	Subject bool   // its pinned cards have labels at every level
	Blocks  []Block
	// IsCramped says that the part is only passed through and lacks height, so its dots make no room for names.
	IsCramped bool

	TrackAtRight bool // of its grids; it does not change their size
	// LaneW is the width that its ShortLane gets if there is room, px. The lane stays still if the steps of a figure
	// share the largest result of NamedLaneW.
	LaneW float64
	// LaneRows is how many rows its lane of keys has even if they are empty.
	LaneRows int

	flow Flow // reused between runs
}

// Add appends blocks.
func (p *Part) Add(blocks ...Block) { p.Blocks = append(p.Blocks, blocks...) }

// Result says how a part fits.
type Result struct {
	Height  float64
	Hidden  int // items without their name or their label
	Broken  int // words that do not fit in one line
	Rows    int // of its lane of keys, or of its workers
	Omitted int // essential blocks that are left out
	Items   []Item
	Stops   []Stop // one for each list, for the items that it does not draw
}

// Stop is a point at which a trip can start or end.
type Stop struct {
	Place  string
	At     layout.Point
	Siding []layout.Point // the corners of the way from At to a track; nil if At is on one
}

// Item is a token that was painted.
type Item struct {
	diagram.Token
	Stop
	ID    string
	Which int64
	Ghost bool
	Rect  layout.Rect
}

// Flow is a part that is being measured or painted.
type Flow struct {
	*Part
	Level  layout.Level
	Room   layout.Rect
	Canvas *draw.Canvas // nil while measuring
	Spare  float64      // the height that a figure may add to what it measured, px
	Result

	x, y, lineH float64 // the end, top and height of the current line, relative to Room
	afterCards  bool    // the current line has cards
	per         int     // see Scale
	inGroup     bool
	belowLane   layout.Rect // the Room before a ShortLane took a part of it
	giveUpAt    float64     // see Fits; 0 is never
	asking      bool        // the run collects widths
	widths      layout.Widths
	area        float64
	laneW       float64 // see NamedLaneW
}

func (p *Part) run(start Flow) *Flow {
	f := &p.flow
	*f = start
	f.Part = p
	for _, b := range p.Blocks {
		b.Set(f)
	}
	f.Height = max(f.Height, f.y+f.lineH)
	return f
}

// Measure sets the part in a width without painting it.
func (p *Part) Measure(width float64, level layout.Level) Result {
	return p.run(Flow{Level: level, Room: layout.Rect{W: width}}).Result
}

// Fits is like Measure, but gives up once the part is higher than its room.
func (p *Part) Fits(w, h float64, level layout.Level) (Result, bool) {
	f := p.run(Flow{Level: level, Room: layout.Rect{W: w}, giveUpAt: h})
	return f.Result, f.Height <= h
}

// Paint draws the part in a room. One of its figures may use the spare height.
func (p *Part) Paint(c *draw.Canvas, room layout.Rect, level layout.Level, spare float64) Result {
	return p.run(Flow{Level: level, Room: room, Canvas: c, Spare: spare}).Result
}

// widest is the room in which a part says what it asks for, px.
const widest = 900.0

func (p *Part) ask(level layout.Level) *Flow {
	return p.run(Flow{Level: level, Room: layout.Rect{W: widest}, asking: true})
}

// NamedLaneW returns the width at which the part's ShortLane shows whole names, or 0.
func (p *Part) NamedLaneW() float64 { return math.Ceil(p.ask(layout.Count).laneW) }

// Widths returns the widths that the part asks for.
func (p *Part) Widths() layout.Widths {
	const (
		aspect = 3.5 // a part would like to be this much wider than tall
		step   = 12  // rounding keeps a small change from moving the boxes
	)
	f := p.ask(layout.Plain)
	want := max(f.widths.Want, min(math.Sqrt(f.area*aspect), widest/2))
	return layout.Widths{
		Floor: math.Ceil(f.widths.Floor) + 1,
		Whole: math.Ceil(f.widths.Whole) + 1,
		Want:  math.Ceil((want+1)/step) * step,
	}
}

// Ask records the widths that a block needs.
func (f *Flow) Ask(floor, whole, want float64) {
	if !f.asking {
		return
	}
	const longestName = 330.0 // a longer name must not take the room of other parts
	whole = max(floor, min(whole, longestName))
	f.widths = f.widths.Max(layout.Widths{Floor: floor, Whole: whole, Want: max(whole, min(want, 1.5*longestName))})
}

// Break ends the current line.
func (f *Flow) Break() {
	f.y += f.lineH
	if f.afterCards {
		f.y += lineGap
	}
	f.x = 0
	f.lineH = 0
	f.afterCards = false
}

// Space ends the line and leaves h px free.
func (f *Flow) Space(h float64) {
	f.Break()
	f.y += h
}

// rest returns the width that is left in the current line.
func (f *Flow) rest() float64 { return f.Room.W - f.x }

// Place reserves w×h px in the current line, or in the next if it is full.
func (f *Flow) Place(w, h float64) layout.Rect {
	if w > f.rest() {
		f.Break()
	}
	r := layout.Rect{X: f.Room.X + f.x, Y: f.Room.Y + f.y, W: w, H: h}
	f.x += w + wordGap
	f.lineH = max(f.lineH, h)
	return r
}

// PlaceRight is like Place, at the right end of the line.
func (f *Flow) PlaceRight(w, h float64) layout.Rect {
	r := f.Place(w, h)
	r.X = f.Room.Right() - w
	f.x = f.Room.W
	return r
}

// Figure reserves the whole width, and calls paint unless the part is only being measured.
func (f *Flow) Figure(h float64, paint func(c *draw.Canvas, r layout.Rect)) {
	r := f.Place(f.Room.W, h)
	if f.Canvas != nil {
		paint(f.Canvas, r)
	}
}

// Named returns blocks whose shapes belong to a part that a scenario can name, such as "handler h1".
func Named(part string, blocks ...Block) Block {
	return Func(func(f *Flow) {
		first := len(f.shapes())
		for _, b := range blocks {
			b.Set(f)
		}
		added := f.shapes()[first:]
		for i := range added {
			if added[i].Part == "" {
				added[i].Part = part
			}
		}
	})
}

func (f *Flow) shapes() []draw.Shape {
	if f.Canvas == nil {
		return nil
	}
	return f.Canvas.Out
}

// limit returns how many lines a list, or how many rows a group, may have.
func (f *Flow) limit() int {
	if f.Level >= layout.Compact {
		return math.MaxInt
	}
	return [...]int{0, 1, 2, 3, 5, 8}[f.Level]
}

// Sequence returns blocks as one.
func Sequence(blocks ...Block) Block {
	return Func(func(f *Flow) {
		for _, b := range blocks {
			b.Set(f)
		}
	})
}

// Modest returns a block that makes do with the width that the rest of its part needs.
func Modest(b Block) Block {
	return Func(func(f *Flow) {
		floor := f.widths.Floor
		b.Set(f)
		f.widths.Floor = floor
	})
}
