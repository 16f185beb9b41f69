package pipeline

import (
	"math"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/workqueue"
)

// maxListed is how many keys a sentence names.
const maxListed = 3

// queueSpec returns what the workqueue of this step makes room for.
func (d queueParts) queueSpec() workqueue.Spec {
	s := workqueue.Spec{Token: d.m.token, KeyW: d.style.Widest, CardH: d.cardH(), IsTight: !d.v.roomy()}
	if d.needsOverlap() {
		s.BothW = draw.Width(flow.Rich(d.say(diagram.BothTitle)), d.style.Size)
	}
	if d.v.roomy() && d.inChapter(func(step Step) bool { return step.State.Returned() }) { // for the sign beside the leg
		s.Approach = math.Ceil(draw.TextWidth("Done", d.style.Size, false, false) - s.Rail()/2)
	}
	if d.v.narrow() || !d.startsAtQueue() || d.v.Plan == OnlySets {
		return s
	}
	// An Add waits before the gate, with its name if that leaves the lane its room.
	s.Approach = max(s.Approach, math.Round(d.v.W/22))
	if named := s.KeyW - s.Token; s.Width(2)+named < d.v.W*0.75 {
		s.Approach = max(s.Approach, named)
	}
	return s
}

// processing describes the processing set, with a row for each worker.
func (d queueParts) processing() {
	title := d.title(ProcessingPart, diagram.ProcessingTitle)
	d.part(ProcessingPart).Add(flow.Heading(title), flow.Func(d.putRows))
}

// crowdRow stands for all the rows that have no room.
const crowdRow = -1

// shownRows returns the rows that are drawn at a level. If not all are, those of the subject and of dirty keys come
// before the others.
func (d queueParts) shownRows(level layout.Level) (rows []int) {
	n := d.workerRows()
	for _, h := range d.held {
		n = max(n, h.row+1)
	}
	most := 3
	switch {
	case level >= layout.Compact:
		most = 16
	case level >= layout.FiveLines:
		most = 8
	case level > layout.Count || d.v.Controls.hasQueueSlots():
		most = MaxSlots + 1
	}
	add := func(row int) {
		if (n <= most || len(rows) < most-1) && !slices.Contains(rows, row) {
			rows = append(rows, row)
		}
	}
	for _, isPinned := range [...]bool{true, false} {
		for i := 0; n > most && i < len(d.held); i++ {
			if h := &d.held[i]; h.Pinned == isPinned && (h.Pinned || h.dirty) {
				add(h.row)
			}
		}
	}
	for row := range min(n, most) {
		add(row)
	}
	if slices.Sort(rows); n > most {
		rows = append(rows, crowdRow)
	}
	return rows
}

// putRows sets each key in its worker's row. Its status stands beside it, or else below the rows.
func (d queueParts) putRows(f *flow.Flow) {
	const statusGap = 12 // px; the key can have a badge
	rows := d.shownRows(f.Level)
	f.Rows = len(rows)
	f.Ask(f.Style.Widest, 0, f.Style.Widest+3*d.m.token)
	rowH := d.spec.RowH()
	if f.Canvas != nil {
		d.rows, d.sets.Rows, rowH = rows, len(rows), d.sets.RowH()
		f.Stops = append(f.Stops, flow.Stop{Place: ProcessingPart, At: d.sets.Seat(0, d.m.token, false)})
		if d.sets.BothW > 0 {
			f.Stops = append(f.Stops, flow.Stop{Place: BothPart, At: d.sets.Seat(0, d.m.token, true)})
		}
	}
	f.Place(f.Room.W, float64(len(rows))*rowH)
	var crowd []*heldKey
	footnotes := 0
	for i := range d.held {
		h := &d.held[i]
		row, w := slices.Index(rows, h.row), h.Token.Width(d.m.token)
		if row < 0 {
			crowd = append(crowd, h)
			continue
		}
		status := draw.Inked(h.Status, draw.Text2)
		if h.Edge == draw.Err {
			status.Ink = draw.Err
		}
		needed := w + statusGap + draw.Width([]draw.Run{status}, f.Style.Size)
		f.Ask(w, 0, needed)
		hasStatus := h.Status != "" && !strings.HasSuffix(h.ID, "+") // a copy has the same
		if hasStatus && needed > f.Room.W && footnotes < maxListed-1 && f.Level > layout.Count {
			h.Footnote(len(d.held) > 1).Set(f)
			footnotes++
		}
		if f.Canvas == nil {
			continue
		}
		at := d.sets.Seat(row, w, h.dirty)
		h.Put(f, at, h.place())
		if hasStatus && needed <= f.Room.W {
			x := max(at.X+w/2, f.Room.X+d.m.token/2) + statusGap // it clears the empty seat
			f.Canvas.Words(x, at.Y-5, f.Style.Size, draw.Start, draw.Text, status).ID = h.ID
		}
	}
	d.putCrowd(f, crowd, len(rows)-1)
}

func (h *heldKey) place() string {
	if h.dirty {
		return BothPart
	}
	return ProcessingPart
}

// putCrowd draws the keys of the workers without a row as dots in the last row.
func (d queueParts) putCrowd(f *flow.Flow, keys []*heldKey, row int) {
	lists := map[string]*flow.List{BothPart: {Place: BothPart}, ProcessingPart: {Place: ProcessingPart}}
	for _, h := range keys {
		if list := lists[h.place()]; !h.Ghost {
			list.Cards = append(list.Cards, h.Card)
			list.Total++
		}
	}
	for _, place := range [...]string{BothPart, ProcessingPart} {
		r := layout.Rect{X: f.Room.X, W: f.Room.W, H: d.m.token}
		if place == BothPart {
			r.W = d.m.token
		}
		if f.Canvas != nil {
			seat := layout.Square(d.sets.Seat(row, d.m.token, place == BothPart), d.m.token)
			r.X, r.Y = seat.X, seat.Y
		}
		if lists[place].Total > 0 {
			lists[place].Dots(f, r, false)
		}
	}
}

// usedOverlap reports whether a key is in both sets, or has returned from there to the queue.
func usedOverlap(step Step) bool {
	s := step.State
	isInBoth := func(key trace.ID) bool { return heldPlace(s, s.Look(key).Bits) == BothPart }
	return s.Returned() || slices.ContainsFunc(s.Totals().Processing, isInBoth)
}

// needsOverlap reports whether the step needs the place for keys that are both dirty and processing.
func (d queueParts) needsOverlap() bool {
	if d.s.Priorities() { // a locked key's next entry waits in the lane
		return false
	}
	// The boxes must not move when such a key appears, so they keep its place if the next steps are unknown.
	isOpenEnded := d.v.Sizer.Steps == nil || d.v.Live != nil || d.v.Controls.hasQueueSlots()
	isCompared := d.v.Branched || d.v.Plan == OnlySets
	wasInBoth := func(e trace.Event) bool { return e.Op == trace.QueueAdd && heldPlace(d.s, e.After) == BothPart }
	isUsed := usedOverlap(d.Step) || slices.ContainsFunc(d.events, wasInBoth)
	return isOpenEnded || isCompared || isUsed
}

func space(h float64) flow.Block { return flow.Func(func(f *flow.Flow) { f.Space(h) }) }

// placeSets tells the parts of the workqueue where the layout has put them.
func (p *painter) placeSets() {
	queue, held := p.nodes[QueuePart], p.nodes[ProcessingPart]
	if queue == nil {
		return
	}
	content, sets := held.Content.(*samples), &p.out.queue
	*sets = workqueue.Places{Spec: content.spec, Dirty: queue.Rect, Processing: held.Rect, Heap: p.first(HeapPart)}
	sets.Lane = queue.Inner().Inset(layout.Insets{Top: flow.HeadingH})
	// The rows share the spare height.
	_, now := p.fit(held)
	spare := held.Inner().H - max(now.Height, content.Height(held.Inner().W, held.Level))
	if air := min(math.Floor(spare/float64(max(now.Rows, content.rows(held)))), p.m.token*1.25); air > 0 {
		sets.CardH = sets.RowH() + air - 4
	}
	p.sets = sets
}

// setFrames draws the dirty and processing sets.
func (p *painter) setFrames(queue *layout.Node) {
	p.sets.PaintSets(&p.Canvas)
	zone := queue.Inner().Inset(layout.Insets{Left: 4 - queue.Pad.Left, Top: -2, Right: -2, Bottom: -2})
	p.rect(zone, panelRadius, draw.None, draw.None).ID = "zone:" + QueuePart
	if _, both, _ := p.sets.Headings(); both.W > 0 {
		p.Words(both.Centre().X, both.Y+14, p.style.Size, draw.Middle, draw.Text, flow.Rich(p.say(diagram.BothTitle))...)
	}
}

// keyCard returns the card of a key. Each earlier copy of the key adds a plus sign to its ID.
func (d queueParts) keyCard(k state.Key, copies int) flow.Card {
	c := d.queueKey(KeyID(d.s, k.ID), k.ID)
	c.ID += strings.Repeat("+", copies)
	return c
}

func markViolation(c *flow.Card, status string) {
	c.Edge = draw.Err
	c.Status = status
}

// holders returns how many cards a key has in the processing set.
func (d queueParts) holders(k state.Key) int {
	if k.Bits&trace.Processing == 0 {
		return 0
	}
	n := 0
	for i := range d.s.Workers {
		if w := &d.s.Workers[i]; w.Busy && w.Key == k.ID {
			n++
		}
	}
	return max(n, 1)
}

// isDuplicate reports whether a key is in two places, which violates an invariant.
func (d queueParts) isDuplicate(k state.Key) bool {
	if len(d.s.Broken) == 0 {
		return false
	}
	places := d.holders(k)
	for _, key := range d.s.Queue {
		if key == k.ID && !d.locked(key) {
			places++
		}
	}
	return places > 1
}
