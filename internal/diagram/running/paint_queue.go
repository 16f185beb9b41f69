package running

import (
	"math"
	"slices"
	"sort"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
)

// line is the contents of the lane in one frame.
type line struct {
	leavers []leaver  // they stand before the keys
	seats   []point   // of the leavers, and then of the keys with a token
	widths  []float64 // likewise
	shifted []point   // see placeLine

	named int // keys with a token; in a long queue, the others are dots
	scale int // keys per dot
	drawn int // keys whose token or dot is in the lane

	leaving int // of those, the keys on their way to a worker; only the tour counts them
}

// leaver is a key that a worker has got, while the keys behind it have not moved up yet.
type leaver struct {
	get   *trip
	moved float64 // how far they have, from 0 to 1
}

// keyLook returns the look of a key in the sets.
func (p *painter) keyLook(r role, o *object, size, room float64) look {
	l := p.lookIn(r, o, size, room)
	l.style = asKey
	if o.adds > 1 {
		l.n = o.adds
	} else if o.failures > 0 {
		l.style |= asFailed
	} else if p.hasPriorities && r == roleQueued && o.is(trace.Processing) {
		l.style |= asLocked
	}
	return l
}

// memberLook returns the look of a key in the lane or in a worker's row.
func (p *painter) memberLook(r role, o *object) look {
	return p.keyLook(r, o, p.sets.Token, p.keyRoom())
}

// legOf returns the trip that a key's token is on, or nil.
func (p *painter) legOf(o *object) *trip {
	if p.g.plan.motion == None {
		return nil
	}
	return o.arriving.leg(p.g.clock(Lag))
}

// showMember draws the one token that a key has in the dirty and processing sets.
func (p *painter) showMember(l look, at point) {
	o := l.object
	if o.adds > 1 && p.g.plan.motion != None && p.g.clock(Lag) < o.mergedAt+pulseTime {
		p.passPulse(rolePulse, l, o.serial, at)
	}
	if p.sets.Lane.Contains(at) {
		p.line.drawn++
	}
	p.passToken(l, o.serial, at)
}

const leastBacklogW = 28 // px

// backlogW returns the width at the end of the lane that has dots if the queue is long.
func (p *painter) backlogW() float64 {
	w := diagram.LaneRows(p.sets.Lane, p.sets.Token).W
	if p.laneRows > 2 { // the other rows have enough labels
		return w
	}
	return math.Floor(max(leastBacklogW, min(w*0.34, w-p.sets.KeyW-diagram.TokenGap)))
}

// placeLine finds the seats of the keys that have a token in the lane.
func (p *painter) placeLine() {
	q, now := &p.g.queue, p.g.clock(Lag)
	l := &p.line
	*l = line{leavers: l.leavers[:0], seats: l.seats, widths: l.widths[:0], shifted: l.shifted}
	for _, t := range q.gets {
		if moved := p.progress(now - t.start - (t.end-t.start)/6); moved < 1 {
			l.leavers = append(l.leavers, leaver{t, moved})
			l.widths = append(l.widths, p.memberLook(roleQueued, t.object).width)
		}
	}
	rows := diagram.LaneRows(p.sets.Lane, p.sets.Token)
	for _, w := range l.widths {
		rows.Add(w)
	}
	beforeBacklog := 0
	for _, o := range q.keys {
		w := p.memberLook(roleQueued, o).width
		if rows.Count > p.laneRows || !rows.Fits(w, p.laneRows) {
			break
		}
		rows.Add(w)
		l.widths = append(l.widths, w)
		l.named++
		if rows.Count < p.laneRows || rows.Free() >= p.backlogW()-diagram.TokenGap {
			beforeBacklog = l.named
		}
	}
	if l.named < len(q.keys) {
		l.named = beforeBacklog
		l.widths = l.widths[:len(l.leavers)+l.named]
	}

	// Each leaver moves all keys behind it, from their seats with it to their seats without it.
	n := len(l.widths)
	l.seats, l.shifted = slices.Grow(l.seats[:0], n)[:n], slices.Grow(l.shifted[:0], n)[:n]
	p.eachSeat(0, func(i int, at point) { l.seats[i], l.shifted[i] = at, at })
	for first, gone := range l.leavers {
		p.eachSeat(first+1, func(i int, at point) {
			l.seats[i].X += (at.X - l.shifted[i].X) * gone.moved
			l.seats[i].Y += (at.Y - l.shifted[i].Y) * gone.moved
			l.shifted[i] = at
		})
	}
}

// eachSeat visits the seats that the tokens of the line have if the lane starts with one of them.
func (p *painter) eachSeat(first int, visit func(i int, at point)) {
	rows := diagram.LaneRows(p.sets.Lane, p.sets.Token)
	for i := first; i < len(p.line.widths); i++ {
		w := p.line.widths[i]
		row, offset := rows.Add(w)
		if row >= p.laneRows { // more keys are leaving than the lane holds
			row, offset = p.laneRows-1, rows.W-w
		}
		visit(i, diagram.LaneSeat(p.sets.Lane, p.sets.Token, w, row, offset))
	}
}

// seatBefore returns where a key of some width stands in the lane until the trip of its Get takes it away.
func (p *painter) seatBefore(get *trip, w float64) point {
	for i, l := range p.line.leavers {
		if l.get == get {
			return p.line.seats[i]
		}
	}
	return diagram.LaneSeat(p.sets.Lane, p.sets.Token, w, 0, 0)
}

// showQueue draws the keys of the queue.
func (p *painter) showQueue() {
	keys := p.g.queue.keys
	var ahead rect // the token before this one
	for i, o := range keys[:p.line.named] {
		l, at := p.memberLook(roleQueued, o), p.line.seats[len(p.line.leavers)+i]
		if t := p.legOf(o); t != nil && p.line.named == len(keys) {
			at = p.entering(t, l, at)
			if t.from == atGate && at.Y == ahead.Centre().Y { // it does not catch up
				at.X = min(at.X, max(p.entersFrom(t, l).X, ahead.X-diagram.TokenGap-l.width/2))
			}
		}
		ahead = layout.Around(at, l.width, l.size)
		p.showMember(l, at)
	}
	p.line.scale = p.showBacklog(keys[p.line.named:])
	p.line.drawn += len(keys) - p.line.named
}

// entering returns where a key is on its trip to a seat in the lane.
func (p *painter) entering(t *trip, l look, to point) point {
	var way []point
	switch t.from {
	case atGate:
		way = []point{p.entersFrom(t, l)}
	case inProcessing:
		way = p.pastHeap(t.worker, l.width)
	default:
		way = p.sets.UpLeg(p.rowFor(t.worker), l.width)
	}
	// It changes to its row at the entrance, so that it passes no key that is ahead of it.
	entrance := min(to.X, p.sets.Lane.X+l.width/2)
	return along(append(way, pt(entrance, p.sets.Gate().Y), pt(entrance, to.Y), to), t.covered(p.g.clock(Lag)))
}

// entersFrom returns where an Add turns solid. One that has come as a dot grows to the right.
func (p *painter) entersFrom(t *trip, l look) point {
	at := p.beforeGate(l.width)
	if isRetry := t.change == nil && !p.isRecorded; isRetry || p.arrangement == tall {
		at.X = max(at.X, p.sets.Junction().X-largestDot/2+l.width/2)
	}
	return at
}

func (p *painter) showQueueLabels() {
	at := pt(p.queueLabelX()+3*p.label+2, p.laneLabelY())
	p.passLabel(queueCount, p.line.drawn, at, func(c *draw.Canvas) {
		p.paintCount(c, point{}, p.sets.Dirty.Right()-at.X-4, pipeline.QueuePart, "diagram.keys", p.line.drawn)
	})
	if p.has(DirtyPart) || p.line.scale > 1 {
		p.showLaneNote()
	}
	corner := pt(p.workqueue.Right()-p.pad-2, p.titleLine(p.workqueue).Y)
	switch marked := p.g.objects.byKey[p.view.Marked]; {
	case p.view.Notice != "":
		p.showNotice(corner)
	case marked != nil && !p.namesMarked && smallWidth(p.labelOf(marked))+swatchW <= p.noteRoom():
		p.pass(look{role: roleLabel, size: titleNote, object: marked}, titleNote, corner, func(c *draw.Canvas) { p.paintMarkedNote(c, marked) })
	case p.g.Counts().Sampled:
		p.passLabel(titleNote, 0, corner, p.paintSampleNote)
	default:
		p.passLabel(titleNote, 1, corner, p.paintKeyLegend)
	}
}

// showLaneNote says how many keys a dot stands for, or how many others can overtake, or else what the set is.
func (p *painter) showLaneNote() {
	keys, low := p.g.queue.keys, 0
	if p.hasPriorities {
		low = min(p.line.drawn, len(keys)-sort.Search(len(keys), func(i int) bool { return keys[i].priority < 0 }))
	}
	p.pass(look{role: roleLabel, size: laneNote, n: low, width: float64(p.line.scale)}, laneNote, point{}, func(c *draw.Canvas) {
		var notes []string
		if p.line.scale > 1 {
			notes = append(notes, c.Msg("diagram.scale", "n", draw.Number(p.line.scale)))
		}
		if low > 0 {
			notes = append(notes, c.Msg("running.low", "n", draw.Number(low)))
		}
		name, meaning, _ := strings.Cut(c.Msg(p.dirtyTitle()), "  ")
		left := p.dirtyLabel().X + textWidth(p.label, draw.Rich(name, draw.Text, p.label)...) + 7
		room := p.queueLabelX() - left - 8
		if p.hasPriorities { // the lane has no name of its own
			room += 3 * p.label
		}
		switch all := strings.Join(notes, " · "); {
		case len(notes) == 0:
			if draw.TextWidth(meaning, p.note, false, false) <= room {
				c.Words(left, p.laneLabelY(), p.note, draw.Start, draw.Text2, draw.Regular(meaning))
			}
		case smallWidth(all) <= room && !p.lacks(DirtyPart):
			paintSmall(c, pt(left, p.laneLabelY()), draw.Start, all)
		case p.line.scale > 1: // the count of low priorities would seem to be about the workers there
			p.paintBelowLane(c, notes[0])
		}
	})
}

// paintBelowLane writes a note beside the name of the processing set.
func (p *painter) paintBelowLane(c *draw.Canvas, note string) {
	_, _, line := p.sets.Headings()
	line.W -= p.getSignW()
	paintSmall(c, pt(line.Right()-1, p.processingLabel().Y), draw.End, firstThatFits(line.W-p.processingNameW(c)-2, note))
}

// showBacklog draws the end of a long queue as columns of dots, and returns how many keys each stands for.
func (p *painter) showBacklog(keys []*object) (scale int) {
	if len(keys) == 0 {
		p.backlog = layer{}
		return 1
	}
	token := p.sets.Token
	end := diagram.LaneSeat(p.sets.Lane, token, 0, p.laneRows-1, diagram.LaneRows(p.sets.Lane, token).W)
	right := end.X + p.backlogW()
	turned := rect{W: token + 2, H: p.backlogW() - token/6} // its rows are the lane's columns
	cells := diagram.FitGrid(turned, len(keys), math.Floor(turned.W/2), p.dotPitch())
	scale = cells.ScaleFor(len(keys))
	ticket := p.g.queue.served + p.line.named
	skipped := (scale - ticket%scale) % scale // a dot keeps its key while the queue moves up
	dots := (len(keys) - skipped + scale - 1) / scale
	top := math.Round(end.Y - float64(cells.Columns)*cells.Pitch/2)
	p.update(&p.backlog, stamp{ticket + skipped, dots, scale, p.g.queue.reorders, p.markedSerial()}, func(c *draw.Canvas) {
		for i := range dots {
			at, l := cells.At(i), dot(roleResting, keys[skipped+i*scale], cells.TokenSize(token))
			l.style = asKey
			p.paintKey(c, l, pt(right-at.Y, top+at.X))
		}
	})
	return scale
}
