package closeup

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// siftLog writes the lines of a call.
type siftLog struct {
	*sheet
	w, nameW float64 // the room of a line, and of a name's token, px
}

// tag returns a key's name in its colour.
func (s siftLog) tag(key trace.ID) draw.Run {
	t := fit(s.step.Key(key), s.nameW)
	return draw.Run{Text: cmp.Or(t.Label, s.name(key)), Bold: true, Ink: t.Ink}
}

// line returns a sentence with the longest names that let it fit.
func (s siftLog) line(write func(siftLog) []draw.Run) []draw.Run {
	const leastCut = 8 // px
	for s.nameW = s.tokenW; ; {
		runs := write(s)
		excess := s.width(runs...) - s.w
		if excess <= 0 || s.nameW <= TokenSize {
			return runs
		}
		s.nameW -= max(leastCut, excess/3) // a line has up to three names
	}
}

// paintLog lists the call and its comparisons so far. If room is short, the oldest of them are counted.
func (p heapPose) paintLog(s *sheet, r layout.Rect) {
	const indent = 6
	log := siftLog{sheet: s, w: r.W - indent - 2}
	lines := p.logLines(log)
	if extra := len(lines) - max(3, int(r.H/lineH)); extra > 0 {
		lines = slices.Replace(lines, 1, extra+2, s.say("closeup.heap.earlier", "n", draw.Number(extra+1)))
	}
	if s.phase != posed && float64(len(lines)+1)*lineH <= r.H {
		lines = append(lines, log.line(timerLine))
	}
	pitch := min(max(lineH, r.H/7), lineH+8)
	pitch = min(pitch, r.H/float64(len(lines)))
	for i, runs := range lines {
		row := layout.Rect{X: r.X, Y: r.Y + float64(i)*pitch, W: r.W, H: pitch}
		isCurrent := p.current != nil && i == len(lines)-1
		if isCurrent {
			s.plate(row, 5, plate{lit: true})
		}
		text := s.label(point(r.X+indent, row.Centre().Y), draw.Start, log.w, runs...)
		if isCurrent && !p.isMoving {
			text.Part = diagram.StopMark
		}
	}
}

func (p heapPose) logLines(s siftLog) [][]draw.Run {
	c := p.call
	if c == nil {
		return [][]draw.Run{s.say("closeup.heap.rule")}
	}
	entry := c.start[c.index]
	lines := [][]draw.Run{s.line(func(s siftLog) []draw.Run {
		return s.say("closeup.heap."+c.name, "key", s.tag(entry.Key).Text, "i", strconv.Itoa(c.index))
	})}
	if c.event.Op == trace.HeapIgnored {
		asked := state.Wait{Key: entry.Key, Due: c.event.Due()}
		return append(lines, s.line(siftMove{kind: siftStay, a: asked, b: entry}.comparison))
	}
	for _, m := range c.moves[:p.told] {
		lines = append(lines, s.line(m.comparison))
	}
	return lines
}

// comparison returns a line such as "c 2 s < a 5 s: swap".
func (m siftMove) comparison(s siftLog) []draw.Run {
	sign, earlier := "  >  ", m.b
	if m.a.Due < m.b.Due {
		sign, earlier = "  <  ", m.a
	} else if m.a.Due == m.b.Due {
		sign = "  =  "
	}
	outcome := s.say("closeup.heap."+string(m.kind), "key", s.tag(earlier.Key).Text)
	if m.kind == siftLast {
		return append([]draw.Run{s.tag(m.a.Key), draw.Regular(" ↔ "), s.tag(m.b.Key)}, outcome...)
	}
	a, b := instant(m.a.Due), instant(m.b.Due)
	if a == b && m.a.Due != m.b.Due {
		a, b = time.Duration(m.a.Due).String(), time.Duration(m.b.Due).String()
	}
	return append([]draw.Run{s.tag(m.a.Key), draw.Regular(" " + a + sign), s.tag(m.b.Key), draw.Regular(" " + b)}, outcome...)
}

// timerLine says when waitingLoop wakes up, or why it does not.
func timerLine(s siftLog) []draw.Run {
	switch {
	case len(s.state.Heap) == 0:
		return s.say("closeup.heap.timer.none")
	case s.state.Crash != "":
		return s.say("diagram.heap.ended")
	case s.state.Shut:
		return s.say("diagram.heap.lost")
	}
	root := s.state.Heap[0]
	return s.say("closeup.heap.timer", "key", s.tag(root.Key).Text, "t", instant(root.Due))
}
