package closeup

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/kube/keyname"
)

// fifoRow paints one key of the FIFO close-up.
type fifoRow struct {
	*fifo
	s      *sheet
	key    trace.ID
	y      float64 // of its middle
	input  fifoInput
	deltas []queued
}

func listedID(key string) string       { return "listed:" + key }
func entranceID(key string) string     { return "entrance:" + key }
func deltaID(key string, i int) string { return "delta:" + key + "@#" + strconv.Itoa(i) }

func (r fifoRow) text() string { return r.s.state.Text(r.key) }

func (r fifoRow) cell(column layout.Rect) layout.Rect {
	h := max(32, min(38, r.rowH-14))
	return layout.Rect{X: column.X, Y: r.y - h/2, W: column.W, H: h}
}

// count returns how often the step has done something to the key so far.
func (r fifoRow) count(op trace.Op) (n int) {
	for _, e := range r.s.happened() {
		if e.Op == op && e.Key == r.key {
			n++
		}
	}
	return n
}

func (r fifoRow) paint() {
	if r.hasList && r.key != 0 {
		r.paintListed()
	}
	if r.s.shows("fifo") {
		r.s.places[entranceID(r.text())] = point(r.queue.X, r.y)
		r.paintDeltas()
	}
	if r.hasKnown && r.key != 0 && hasKnownObjects(r.s.state) {
		r.paintKnown()
	}
}

func (r fifoRow) objectCard(id string, column layout.Rect, look plate, token diagram.Token, note string) {
	isCut := !fit(token, r.s.besideNote(column.W, note)).IsWhole()
	if isCut && r.s.isNarrow() && r.rowH >= tallFIFORow {
		card := layout.Rect{X: column.X, Y: r.y - tallCardH/2, W: column.W, H: tallCardH}
		r.s.tallCard(id, card, look, r.s.fitObject(token, column.W-2*cardInset), note)
		return
	}
	if widthOf(r.s.fitObject(token, column.W)) > r.s.besideNote(column.W, note) {
		note = strings.Replace(note, ": ", ":  ", 1) // a field's value can go below its name
	}
	token = r.s.fitObject(token, r.s.besideNote(column.W, note))
	namespace, hasNamespace := strings.CutSuffix(keyname.Namespace(r.s.name(r.key)), "/")
	isLeftOut := hasNamespace && !strings.Contains(token.Label, "/")
	if isLeftOut && widthOf(token)+cardMargins+r.s.width(draw.Regular(namespace)) <= column.W {
		note = strings.TrimSpace(note + "  " + namespace)
	}
	r.s.card(id, r.cell(column), look, token, "", note)
}

// remark writes a few words in a cell, in two lines if one is too short.
func (r fifoRow) remark(column layout.Rect, first, second draw.Run) {
	const halfLine = 7.5
	x := column.Centre().X
	if first.Text == "" {
		r.s.label(point(x, r.y), draw.Middle, column.W+pad, second)
		return
	}
	r.s.label(point(x, r.y-halfLine), draw.Middle, column.W, first)
	r.s.label(point(x, r.y+halfLine), draw.Middle, column.W+pad, second)
}

func (r fifoRow) say(message string) draw.Run { return draw.Inked(r.s.Msg(message), draw.Text2) }

// isUnlisted reports whether the list of a Replace lacks a key that was known or queued.
func (r fifoRow) isUnlisted() bool {
	object, _, _ := r.s.stored(r.key)
	wasThere := r.key != 0 && (object != 0 || len(r.deltas) > 0)
	return wasThere && r.input.method == methodReplace && !hasKey(r.input.objects, r.key)
}

func (r fifoRow) paintListed() {
	i := slices.IndexFunc(r.input.objects, func(ref trace.Ref) bool { return ref.Key == r.key })
	switch {
	case i >= 0:
		token := r.s.step.Object(r.key)
		token.IsKey = r.input.method == "GetByKey"
		r.objectCard(listedID(r.text()), r.list, plate{}, token, r.s.version(r.input.objects[i].Object))
		if r.s.shows("fifo") && r.input.method != "KeyOf" {
			r.s.track(r.wayIn(r.y)...).StrokeWidth = min(trackW, r.rowH-r.cell(r.list).H-2)
			r.s.chevron(point(r.queue.X-4, r.y), draw.Right)
		}
	case r.isUnlisted():
		r.s.plate(r.cell(r.list), 6, plate{dashed: true, edge: draw.Err})
		r.remark(r.list, draw.Run{}, draw.Run{Text: r.s.Msg("closeup.fifo.unlisted"), Bold: true, Ink: draw.Err})
	case r.input.method == methodResync && r.count(trace.FIFOSkip) > 0:
		r.remark(r.list, draw.Bold(r.s.Msg("closeup.fifo.skipped")), r.say("closeup.fifo.queued"))
	case r.input.method == methodResync && r.count(trace.FIFOPush) > 0:
		r.remark(r.list, draw.Bold(r.s.Msg("closeup.fifo.copied")), r.say("closeup.fifo.unqueued"))
	case r.s.directCall().Outcome == state.OutcomeRequeued && hasKey(r.s.directCall().Returned, r.key):
		r.remark(r.list, draw.Bold("ErrRequeue"), r.say("closeup.fifo.requeued"))
	case r.count(trace.StorePut)+r.count(trace.StoreDel) > 0 && r.s.directCall().Method == "Pop":
		r.remark(r.list, draw.Bold("process"), r.say("closeup.fifo.applies"))
	}
}

// wayIn returns the track of a row from the list to the FIFO. It passes below knownObjects.
func (f *fifo) wayIn(y float64) []layout.Point {
	from, to := point(f.list.Right(), y), point(f.queue.X, y)
	if !f.hasKnown {
		return []layout.Point{from, to}
	}
	left, right, below := from.X+f.gap/2, to.X-f.gap/2, y+f.rowH/2
	return []layout.Point{from, point(left, y), point(left, below), point(right, below), point(right, y), to}
}

// isFromKnown reports whether the FIFO itself made a key's first delta, from the known object.
func isFromKnown(first state.Delta, input fifoInput) bool {
	return first.Unknown || first.Type == trace.DeltaSync && input.method == methodResync
}

// hasQueuedKey reports whether a key stands before the row's deltas.
func (r fifoRow) hasQueuedKey() bool {
	return r.s.state.Engine().Trays && len(r.deltas) > 0 && r.deltas[len(r.deltas)-1].position > 0
}

// isNamedInQueue reports whether a painted token in the FIFO says all of the row's name.
func (r fifoRow) isNamedInQueue() bool {
	name := r.s.name(r.key)
	return r.s.painted("queued:"+r.text()).Label == name || r.s.painted(deltaID(r.text(), 0)).Label == name
}

func (r fifoRow) paintKnown() {
	object, exists, written := r.s.stored(r.key)
	if object == 0 {
		var name draw.Run
		isListed := r.hasList && hasKey(r.input.objects, r.key)
		if !isListed && !r.isNamedInQueue() {
			name = draw.Bold(r.s.name(r.key))
		}
		if isListed || len(r.deltas) > 0 {
			r.remark(r.known, name, r.say("closeup.fifo.unknown"))
		}
		return
	}
	isNew := len(r.deltas) == 1 && r.count(trace.FIFOPush) == 1
	wasQueued := slices.ContainsFunc(contents(r.s.step.Prev), func(d queued) bool { return d.Key == r.key })
	isSource := isNew && !wasQueued && isFromKnown(r.deltas[0].Delta, r.input)
	isTarget := written && len(r.deltas) > 0 && r.deltas[0].position == 0
	token, note := r.s.step.Object(r.key), r.s.version(object)
	awaitsRemoval := r.isUnlisted() && len(r.deltas) == 0 && r.s.isEnd()
	look := plate{lit: isSource || isTarget || awaitsRemoval}
	if !exists {
		token.Crossed = true
		look = plate{dashed: true, edge: draw.Err}
		if removed := r.s.Msg("stage.removed"); r.s.cardWidth("", removed)+widthOf(fit(token, r.known.W/2))-TokenSize <= r.known.W {
			note = removed
		}
	}
	r.objectCard(objectID(r.text()), r.known, look, token, note)
	switch {
	case !r.s.shows("fifo"):
	case isTarget:
		r.s.pointer("", point(r.queue.X+pad, r.y), point(r.known.Right()+3, r.y), token.Ink, 2.5)
	case isSource:
		r.s.pointer("", point(r.known.Right(), r.y), point(r.queue.X+2, r.y), token.Ink, 2.5)
	case r.input.method == methodResync && r.count(trace.FIFOSkip) > 0:
		x := r.queue.X - r.gap/3
		r.s.rails.Path(draw.From(r.known.Right(), r.y).H(x).Move(x, r.y-8).V(r.y+8), draw.Neutral, 2.5)
	}
}

// deltaType returns the title of a delta's card. A cache.FIFO has objects without a type, and keys without an object.
func (s *sheet) deltaType(d queued) string {
	switch {
	case s.state.Structure.Name != state.LonePlainFIFO:
		return trace.DeltaNames[min(int(d.Type), len(trace.DeltaNames)-1)]
	case d.Type == trace.DeltaDeleted:
		return s.Msg("closeup.fifo.keyOnly")
	}
	return ""
}

func (s *sheet) deltaNote(d queued) string {
	if d.Type == trace.DeltaSyncAll {
		return s.Msg("closeup.fifo.all")
	}
	if d.Type == trace.DeltaDeleted && s.state.Structure.Name == state.LonePlainFIFO {
		return ""
	}
	if d.Unknown {
		return s.Msg("closeup.fifo.tombstone", "rv", s.version(d.Object))
	}
	return s.version(d.Object)
}

func (s *sheet) deltaToken(d queued) diagram.Token {
	token := s.step.Object(d.Key)
	token.Crossed = d.Type == trace.DeltaDeleted
	token.Done = d.isDone
	return token
}

// paintDeltas paints the key's place in the queue, and its deltas from the oldest to the newest.
func (r fifoRow) paintDeltas() {
	const narrowestDelta, countW, between = 62.0, 26.0, 4.0
	room := r.cell(r.queue).Inset(layout.Insets{Left: r.indent(), Right: between})
	if len(r.deltas) == 0 {
		r.explainNoDelta()
		return
	}
	if !r.hasQueuedKey() { // the deltas get its room for their names
		room = room.Inset(layout.Insets{Left: TokenSize - r.keyW})
	}
	r.paintPosition()
	isCrowded := len(r.deltas) > 1 && float64(len(r.deltas))*narrowestDelta > room.W
	if lines := min(r.stacked, int(r.rowH/stackedDeltaH)); isCrowded && lines > 1 {
		r.paintStack(room, min(lines, len(r.deltas)))
		return
	}
	first := 0
	if isCrowded {
		first = len(r.deltas) - max(1, int((room.W-countW)/narrowestDelta))
		r.s.label(point(room.X, r.y), draw.Start, countW+pad, draw.Inked("+"+draw.Number(first), draw.Text2))
		room = room.Inset(layout.Insets{Left: countW})
	}
	w := min(room.W/float64(len(r.deltas)-first), max(r.deltaW+r.s.growth()+between, room.W/float64(r.mostDeltas)))
	for i := first; i < len(r.deltas); i++ {
		r.paintDelta(i, layout.Rect{X: room.X + float64(i-first)*w, Y: room.Y, W: w - between, H: room.H})
	}
}

// paintStack paints the newest deltas above each other, and counts the older ones beside the top one.
func (r fifoRow) paintStack(room layout.Rect, lines int) {
	const between = 2
	first := len(r.deltas) - lines
	room.Y, room.H = r.y-float64(lines)*stackedDeltaH/2+between/2, stackedDeltaH-between
	if first > 0 {
		r.s.label(point(room.X-pad/2, room.Y+lineH/2), draw.End, r.indent(), draw.Inked("+"+draw.Number(first), draw.Text2))
	}
	for i := first; i < len(r.deltas); i++ {
		r.paintDelta(i, room)
		room.Y += stackedDeltaH
	}
}

func (r fifoRow) explainNoDelta() {
	_, isKnown := r.s.state.Store.Get(r.key)
	at := point(r.queue.X+TokenSize/2+pad/2, r.y)
	switch {
	case r.count(trace.FIFOSkip) > 0 && r.input.method != methodResync:
		dropped := draw.Run{Text: "✕ " + r.s.Msg("closeup.fifo.dropped"), Bold: true, Ink: draw.Err}
		r.s.label(at, draw.Start, r.queue.Right()-at.X, dropped)
	case isKnown && holdsList(r.s.state):
		at.X = r.queue.X + r.indent()
		r.s.label(at, draw.Start, r.queue.Right()-at.X, r.say("closeup.fifo.later"))
	}
}

// paintPosition paints a DeltaFIFO's key with its position, or the positions of a RealFIFO's deltas.
func (r fifoRow) paintPosition() {
	const numberW = 22.0
	x, last := r.queue.X, r.deltas[len(r.deltas)-1]
	if last.position == 0 {
		r.s.label(point(x+positionW+TokenSize-pad, r.y), draw.End, r.indent(), draw.Bold("Pop"))
		return
	}
	if !r.s.state.Engine().Trays {
		if r.continuesList() {
			return
		}
		positions := ""
		for _, d := range r.deltas {
			if d.position > 0 {
				positions += " " + strconv.Itoa(d.position) + "."
			}
		}
		r.s.label(point(x+r.indent()-pad, r.y), draw.End, r.indent()-pad, draw.Inked(positions[1:], draw.Text2))
		return
	}
	token := r.s.fitObject(r.s.step.Object(r.key), r.keyW)
	token.IsKey = true
	at := point(x+numberW+widthOf(token)/2, r.y)
	r.s.rails.Line(at.X, r.y, x+r.indent(), r.y, draw.Neutral, 1.5)
	if call := r.s.directCall(); call.Method == "ListKeys" && call.Outcome != "" {
		r.s.plate(layout.Around(at, widthOf(token)+6, TokenSize+6), TokenSize/2+3, plate{lit: true})
	}
	r.s.token("queued:"+r.text(), token, at)
	r.s.label(point(x+numberW-4, r.y), draw.End, r.indent(), draw.Inked(strconv.Itoa(last.position), draw.Text2))
}

// continuesList joins the row to an earlier one that shows the same ReplacedAll, and reports whether the row has no
// other delta.
func (r fifoRow) continuesList() bool {
	if r.deltas[0].Type != trace.DeltaReplacedAll {
		return false
	}
	place, at := "list "+strconv.Itoa(r.deltas[0].position), point(r.queue.X+r.indent(), r.y)
	first, continues := r.s.places[place]
	if !continues {
		r.s.places[place] = at
		return false
	}
	r.s.rails.Path(draw.From(first.X, first.Y).H(at.X-7).V(at.Y).H(at.X), draw.Text, 2)
	return len(r.deltas) == 1
}

// isLit reports whether a getter returned a delta, or the step queued it. Of a Replace, only the deletions stand out.
func (r fifoRow) isLit(i int) bool {
	d, call := r.deltas[i], r.s.directCall()
	switch {
	case d.isDone:
		return false
	case call.Method == "List":
		return call.Outcome != "" && i == len(r.deltas)-1
	case len(call.Deltas) > 0 && call.Deltas[0].Key == r.key, d.position == 0:
		return true
	}
	isNew := i >= len(r.deltas)-r.count(trace.FIFOPush)-r.count(trace.FIFOMark)
	return isNew && (r.input.method != methodReplace || d.Type == trace.DeltaDeleted)
}

func (r fifoRow) paintDelta(i int, cell layout.Rect) {
	const fontSlack = 4 // px on each side that a whole word does not need in our own font
	d, id := r.deltas[i], deltaID(r.text(), i)
	look := plate{lit: r.isLit(i), dashed: d.Unknown || d.isDone}
	if d.isDone {
		look.edge = draw.Soft
	} else if d.Unknown {
		look.edge = draw.Err
	}
	note, title := r.s.deltaNote(d), r.s.deltaType(d)
	if r.s.cardWidth("", note) > cell.W {
		note = r.s.version(d.Object)
	}
	tokenW := cell.W + TokenSize - max(r.s.cardWidth(title, ""), r.s.cardWidth("", note))
	repeatsName := r.hasQueuedKey() && r.s.growth() > 0 // the key beside it has the name
	if tokenW >= TokenSize && !repeatsName {
		r.s.card(id, cell, look, r.s.fitObject(r.s.deltaToken(d), tokenW), title, note)
		return
	}
	if look.edge == draw.None && !look.lit {
		look.edge = r.s.deltaToken(d).Ink
	}
	if whole := r.s.deltaNote(d); r.s.width(draw.Regular(whole)) <= cell.W {
		note = whole
	}
	r.s.places[id] = point(cell.Centre().X, r.y+r.rowH/2)
	r.s.As(id, func() { // the row says which object it is
		r.s.plate(cell, 6, look)
		if line := cardText(title, note); r.s.width(line...) <= cell.W-pad {
			r.s.label(cell.Centre(), draw.Middle, cell.W, line...)
			return
		}
		if r.s.width(draw.Bold(title)) <= cell.W+2*fontSlack {
			cell = cell.Inset(layout.Even(-fontSlack, 0))
		}
		r.y = cell.Centre().Y // it differs from the row's in a stack
		r.remark(cell, draw.Bold(title), draw.Inked(note, draw.Text2))
	})
}
