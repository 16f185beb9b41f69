package scene

import (
	"math"
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
)

// Engines side by side: the same changes at the same step, a column an engine. Above stands
// the FIFO as that engine has it; beneath, the store after each pop and what the handler is
// told by it. Where the store is half replaced while a handler runs, the columns differ in
// what an observer can see, and that is the lesson.

// Engine is one column: a run of the same script.
type Engine struct {
	Name        string
	State, Prev *state.State
	Before      *state.State // before the round of pops; nil when there was none
	Pops        []Pop
}

// Pop is one hand-over from FIFO to store.
type Pop struct {
	State *state.State // when it was over, or now
	Notes []state.Note // what it told the handler
	Open  bool         // it is not over
}

// Natural heights of a comparison: of the one row of columns, and of an engine where they
// stand under each other.
const (
	compareW, compareH = 1232.0, 508.0
	compareRow         = 282.0
	compareGap         = 12.0
	smallNoteH         = 15.0 // of a notification in a small layout
)

// CompareSize is the natural size of n engines side by side; on a phone they stand under
// each other.
func CompareSize(l Layout, n int) (w, h float64) {
	switch l {
	case Embed:
		return View{Layout: Embed}.Size()
	case Phone:
		w, _ = View{Layout: Phone}.Size()
		return w, float64(n)*(compareRow+compareGap) - compareGap
	}
	return compareW, compareH
}

// Compare draws the engines. Of the view it reads Layout, Text and Now.
func Compare(engines []Engine, v View) []draw.Shape { return stillOf(engineColumns(engines, v)) }

func engineColumns(engines []Engine, v View) (columns []*column) {
	for _, e := range engines {
		v = v.withLegend(e.State)
		columns = append(columns, newColumn(e.Name, e.State, e.Prev, v))
	}
	w, h := CompareSize(v.Layout, len(engines))
	placeAbreast(columns, w, h, v.Layout == Phone)
	keys := compareKeys(engines, compareRows(v.Layout))
	notes := 0
	for _, e := range engines {
		for _, pop := range e.Pops {
			notes = max(notes, len(pop.Notes))
		}
	}
	for i, c := range columns {
		c.engine(engines[i], keys, notes)
	}
	return columns
}

// compareRows returns how many objects the table of an engine lists.
func compareRows(l Layout) int {
	if isSmall(l) {
		return 4
	}
	return 5
}

// compareKeys are the objects of all stores and pops by name, so that a row means the same
// object in every column. Where there are more than rows, those that change come first.
func compareKeys(engines []Engine, rows int) (keys []string) {
	seen, met, states := map[string]trace.ID{}, map[string]int{}, 0
	changes := map[string]bool{}
	meet := func(s *state.State) {
		if s == nil {
			return
		}
		states++
		for _, it := range s.Store.Items {
			k := s.Text(it.Key)
			if o, ok := seen[k]; !ok {
				keys = append(keys, k)
				seen[k] = it.Object
			} else if s.Recorder().Object(o) != s.Recorder().Object(it.Object) {
				changes[k] = true
			}
			met[k]++
		}
	}
	for _, e := range engines {
		clear(seen) // its objects have ids of their own
		meet(e.Before)
		for _, p := range e.Pops {
			meet(p.State)
		}
		meet(e.State)
	}
	slices.Sort(keys)
	keys = slices.Compact(keys)
	if len(keys) <= rows {
		return keys
	}
	var still []string
	all := keys
	keys = nil
	for _, k := range all {
		if met[k] == states && !changes[k] {
			still = append(still, k)
		} else {
			keys = append(keys, k)
		}
	}
	return append(keys, still...)
}

// engineTitle returns an engine's client-go versions, followed by its name if there is room.
func (c *column) engineTitle(name string, size, width float64) []draw.Run {
	title := []draw.Run{draw.Bold(c.Msg("compare.version." + name)), {Text: "  " + name, Size: 13, Ink: draw.Text2}}
	switch {
	case draw.Width(title, size) <= width:
		return title
	case fitted(width, size, title[0]):
		return title[:1]
	}
	return []draw.Run{draw.Bold(c.Msg("version." + name))}
}

// engine is one column: its name, its FIFO, and the frames. notes is the most notifications of any pop.
// A small column gives the FIFO the room that its table does not need.
func (c *column) engine(e Engine, keys []string, notes int) {
	r := c.room
	if c.small {
		const headingH = 30
		rows := max(1, min(len(keys), compareRows(c.v.Layout)))
		tableH := headingH + c.framePitch(rows)*float64(rows) + smallNoteH*float64(notes)
		fifoBottom := max(r.y0+112, r.y1-tableH)
		c.Prose(r.x0+2, r.y0+17, 16, r.w()-4, draw.Start, draw.Text, c.engineTitle(e.Name, 16, r.w()-4)...)
		c.placeStructure(pipeline.OnlyFIFO, rect4{r.x0 + 1, r.y0 + 26, r.x1 - 1, fifoBottom})
		c.frames(rect4{r.x0 + 1, fifoBottom + 4, r.x1 - 1, r.y1}, e, keys)
		return
	}
	c.Prose(r.x0+2, 18, 18, r.w()-4, draw.Start, draw.Text, c.engineTitle(e.Name, 18, r.w()-4)...)
	c.placeStructure(pipeline.OnlyFIFO, rect4{r.x0 + 1, 30, r.x1 - 1, 226})
	title := c.Say(draw.Text2, 15, "compare.title")
	if len(title) > 1 && draw.Width(title, 15) > r.w()-4 { // a narrow column says what it is, and no more
		title = title[:1]
	}
	c.Zone = pipeline.StorePart
	c.Prose(r.x0+2, 246, 15, r.w()-4, draw.Start, draw.Text, title...)
	c.frames(rect4{r.x0 + 1, 254, r.x1 - 1, r.y1}, e, keys)
}

// frame is the store at one moment of the round.
type frame struct {
	s, last *state.State // last is the store of the frame before, or nil
	name    string
	notes   []state.Note
	half    bool
	open    bool // it is in hand still
}

// framePitch returns the distance between the rows of a frame, px.
func (c *column) framePitch(rows int) float64 {
	const smallTableH = 3 * tokenPitch
	if c.small {
		return min(tokenPitch, smallTableH/float64(max(rows, 1)))
	}
	return tokenPitch + 1
}

// frames are the store before the round and after each pop; the oldest pops go first when
// there are more than there is room for.
func (c *column) frames(r rect4, e Engine, keys []string) {
	before := e.Before
	if before == nil {
		before = e.State
	}
	list := []frame{{s: before, name: c.Msg("compare.before")}}
	withStore := c.Msg("compare.before.store")
	if e.Before == nil {
		list[0].name, withStore = c.Msg("compare.now"), c.Msg("compare.now.store")
	}
	plainName, room := list[0].name, r.w()/float64(len(e.Pops)+1)-4
	if c.small && draw.TextWidth(withStore, 13, true, false) <= room { // a small table has no title
		list[0].name = withStore
	}
	for i, p := range e.Pops {
		list = append(list, frame{p.State, list[i].s, c.Msg("compare.pop", "n", draw.Number(i+1)), p.Notes, len(p.Notes) > 0 && pipeline.ListRemains(p.State), p.Open})
	}
	width := 72.0
	if c.v.Layout == Embed {
		width = 58
	}
	rows := min(len(keys), compareRows(c.v.Layout))
	top := r.y0 + 26
	if c.small {
		top = r.y0 + 21
	}
	names := c.placeNames(keys, rows, r.w(), width, len(list))
	rows, pitch := names.rows, names.pitch
	c.writeNames(names, keys, r.x0, top)
	left := r.x0
	r.x0 += names.w
	most := max(2, int(r.w()/width))
	told := e.State.CallCount - before.CallCount
	for ; len(list) > most; list = list[1:] {
		told -= len(list[0].notes)
	}
	width = math.Min(r.w()/float64(len(list)), widestFrame)
	if names.w > 0 && list[0].name == withStore && draw.TextWidth(withStore, 13, true, false) > width-4 {
		list[0].name = plainName
	}
	foot := top + pitch*float64(rows)
	half, once := false, false
	for i, f := range list {
		x := r.x0 + float64(i)*width
		c.Prose(x+width/2, r.y0+14, 13, width-4, draw.Middle, draw.Text2, draw.Run{Text: f.name, Bold: i == len(list)-1, Ink: draw.Text2})
		if f.half {
			half = true
			c.Box(x+1, top-2, width-2, foot-top+3, 4, draw.None, draw.Err, 1.5).Dash = [2]float64{5, 4}
		}
		once = once || len(f.notes) > 1 && !f.half
		for j, key := range keys[:rows] {
			if j == rows-1 && len(keys) > rows {
				c.Words(x+width/2, top+float64(j)*pitch+pitch*.7, 13, draw.Middle, draw.Text2, draw.Regular(c.Msg("stage.more.items", "n", draw.Number(len(keys)-rows+1))))
				continue
			}
			cell := rect4{x + 3, top + float64(j)*pitch + names.above, x + width - 3, top + float64(j+1)*pitch}
			c.frameCell(cell, f.s, f.last, key, !names.areApart)
		}
		if rows == 0 {
			key := "stage.fifo.empty"
			if f.open {
				key = "stage.fifo.out"
			}
			c.Words(x+width/2, foot+14, 13, draw.Middle, draw.Text3, draw.Regular(c.Msg(key)))
		}
		c.Line(x+4, foot+1+20*b2f(rows == 0), x+width-4, foot+1+20*b2f(rows == 0), draw.Neutral, 1.5)
		told = c.frameNotes(rect4{x + 2, foot + 4, x + width - 2, r.y1}, f.notes, told)
	}
	if c.small {
		return
	}
	key := ""
	switch {
	case half:
		key = "compare.half"
	case once:
		key = "compare.once"
	case len(e.Pops) == 0 && e.Before != nil:
		key = "compare.waiting"
	}
	if key != "" {
		c.Prose(left+1, r.y1-6, 15, r.x1-left-2, draw.Start, draw.Text2, c.Say(draw.Text2, 15, key)...)
	}
}

// frameCell is one object in one frame: as it is, changed, or gone since the frame before.
func (c *column) frameCell(r rect4, s, last *state.State, key string, isNamed bool) {
	find := func(s *state.State) (trace.Object, bool) {
		if s == nil {
			return trace.Object{}, false
		}
		for _, it := range s.Store.Items {
			if s.Text(it.Key) == key {
				return s.Recorder().Object(it.Object), true
			}
		}
		return trace.Object{}, false
	}
	now, has := find(s)
	was, had := find(last)
	if !has && !had {
		c.Line(r.cx()-8, r.cy(), r.cx()+8, r.cy(), draw.Line, 2)
		return
	}
	const usualW = 58
	token, size := c.token(key), tokenSize(r.h())
	token.Hollow = !has
	version := draw.Inked("@"+now.RV, draw.Text2)
	if !has {
		version = draw.Run{Text: " ✕", Bold: true, Ink: draw.Err}
	} else if last != nil && (!had || was.RV != now.RV || was.UID != now.UID) {
		version = draw.Bold(version.Text)
		c.Box(r.x0, r.y0+0.5, r.w(), r.h()-1, 4, draw.Lit, draw.None, 0)
	}
	label := []draw.Run{version}
	if !isNamed {
		token, size = token.WithLabel(""), tableDot
	} else if size < diagram.SmallToken {
		label = []draw.Run{c.keyName(key), version}
	}
	if token.Width(size)+tokenGap+draw.Width(label, cellText) > r.w()+2*tokenGap && has { // a real cluster's version
		label[len(label)-1].Text = "@" + draw.Tail(trace.Number(now.RV))
	}
	w := max(usualW, token.Width(size)+tokenGap+draw.Width(label, cellText))
	const overhang = 2 // a wide token and its version use the margins on both sides of the cell
	x := c.putToken(token, max(r.x0-overhang, r.cx()-w/2), r.cy(), size)
	c.Prose(x, r.cy()+cellText*.34, cellText, r.x1+tokenGap-x, draw.Start, draw.Text, label...)
}

// noteGlyphs stand for OnAdd, OnUpdate and OnDelete where there is no room for words.
var noteGlyphs = map[uint8]string{trace.NoteAdd: "＋", trace.NoteUpdate: "Δ", trace.NoteDelete: "✕"}

// frameNotes lists the notifications of a pop. The first told of them are bold, because the handler has been
// called with them. It returns how many calls are left for the pops that follow.
func (c *column) frameNotes(r rect4, notes []state.Note, told int) int {
	const verdictH = 22
	pitch, h := 17.0, r.h()-verdictH
	if c.small {
		pitch, h = smallNoteH, r.h()
	}
	most := max(1, int(h/pitch))
	var lines []noteLine
	for i, n := range notes {
		left := most - len(lines)
		if left == 1 && i < len(notes)-1 {
			lines = append(lines, noteLine{runs: []draw.Run{draw.Inked(c.Msg("stage.more.items", "n", draw.Number(len(notes)-i)), draw.Text2)}})
			break
		}
		canWrap := !c.small && 2*len(notes) <= most
		lines = append(lines, c.noteLines(n, i < told, canWrap, r.w())...)
	}
	for i, line := range lines {
		y := r.y0 + pitch*float64(i+1) - 2
		if line.dot == "" {
			c.Prose(r.cx(), y, c.MinText, r.w(), draw.Middle, draw.Text, line.runs...)
			continue
		}
		end := r.cx() + (draw.Width(line.runs, c.MinText)-tableDot)/2
		c.Words(end-tokenGap, y, c.MinText, draw.End, draw.Text, line.runs...)
		c.putToken(c.token(line.dot), end, y-c.MinText*.34, tableDot)
	}
	return told - len(notes)
}

// noteLine is a line of a notification.
type noteLine struct {
	runs []draw.Run
	dot  string // the key whose dot ends the line, if its name has room only in the table above
}

// noteLines returns the longest wording of a notification that fits in a width.
func (c *column) noteLines(n state.Note, called, canWrap bool, width float64) []noteLine {
	const glyphW = 18
	word := func(text string) draw.Run {
		if called {
			return draw.Bold(text)
		}
		return draw.Inked(text, draw.Text3)
	}
	key, dot := c.keyName(c.s.Text(n.Key)), ""
	if draw.Width([]draw.Run{key}, c.MinText) > width-glyphW {
		key.Text, dot = "", c.s.Text(n.Key)
		width -= tableDot
	}
	method := pipeline.MethodName(n)
	wordings := []string{method + " "}
	if n.Flags&trace.NoteUnknown != 0 {
		wordings = []string{method + " tombstone ", method + " "}
	}
	for _, wording := range wordings {
		if line := []draw.Run{word(wording), key}; draw.Width(line, c.MinText) <= width {
			return []noteLine{{line, dot}}
		}
	}
	if first := []draw.Run{word(method)}; canWrap && dot == "" && draw.Width(first, c.MinText) <= width {
		return []noteLine{{runs: first}, {runs: []draw.Run{key}}}
	}
	return []noteLine{{[]draw.Run{word(noteGlyphs[n.Kind] + " "), key}, dot}}
}
