package scene

import (
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/wasm/draw"
)

// The layouts are designed for keys such as "a" and "p1". Names from a real cluster, such as
// frontend-7d9f8c6b5-xk2t5, get wider tokens and a second line.

const (
	nameSize    = 12.0  // font size of a long name, px
	longName    = 72.0  // a name wider than this is long, px
	widestName  = 260.0 // tokens grow no further, px
	namePadding = 22.0  // a token's width minus its name's, px
	readable    = 116.0 // a one-line token this wide shows the workload and the replica, px
	nameSample  = 64    // keys measured per list, to bound the cost of a frame
)

// separators divide a name into segments.
const separators = "-./"

// longNameWidth returns the token width that the longest sampled name needs, or 0 if all are short.
func (c *canvas) longNameWidth() float64 {
	widest := 0.0
	measure := func(id trace.ID) { widest = max(widest, draw.TextWidth(c.s.Name(id), nameSize, true, false)) }
	for i := 0; i < len(c.s.Keys); i += len(c.s.Keys)/nameSample + 1 {
		measure(c.s.Keys[i].ID)
	}
	for i := 0; i < len(c.s.Store.Items); i += len(c.s.Store.Items)/nameSample + 1 {
		measure(c.s.Store.Items[i].Key)
	}
	if widest <= longName {
		return 0
	}
	return min(widest, widestName) + namePadding
}

// widened returns g adapted to long names, if there are any.
func (c *canvas) widened(g *cross) *cross {
	if c.nameW == 0 {
		return g
	}
	wide := *g
	wide.nameW, wide.slots = c.nameW, 0
	wide.heldW = max(88, g.tok*1.9)
	wide.lanes[0] = max(g.lanes[0], g.proc.x0+30+wide.heldW/2)
	wide.lanes[1] = min(g.lanes[1], g.dirty.x1-2-wide.heldW/2)
	return &wide
}

// wideChips returns the chip forms (height, width, row pitch) that give n long names the most
// room in the queue, best first.
func (g *cross) wideChips(n int, room float64) (forms [][3]float64) {
	for _, h := range []float64{32, 20} {
		pitch := h + 2.5
		rows := int((g.trough.h() - 2) / pitch)
		if g.nameW == 0 || rows == 0 {
			continue
		}
		cols := (n + rows - 1) / rows
		if w := min(g.nameW, (room+chipGap)/float64(cols)-chipGap-.5); w > 80 {
			forms = append(forms, [3]float64{h, w, pitch})
		}
	}
	return forms
}

// nameLines breaks a name into two lines of at most room px. If the whole name does not fit, it
// keeps the start, which names the workload, and the last segment, which identifies the replica.
func nameLines(name string, room float64) (first, second string) {
	fits := func(s string) bool { return draw.TextWidth(s, nameSize, true, false) <= room }
	head := []rune(name)
	head = head[:min(len(head), int(room))] // no letter is narrower than a pixel
	for len(head) > 1 && !fits(string(head)) {
		head = head[:len(head)-1]
	}
	first = string(head)
	if i := strings.LastIndexAny(first, separators); i > 0 && fits(name[i+1:]) {
		return name[:i+1], name[i+1:]
	}
	second = name[len(first):]
	if fits(second) {
		return first, second
	}
	tail := []rune(second[strings.LastIndexAny(second, separators)+1:])
	tail = tail[max(0, len(tail)-int(room)):]
	for len(tail) > 1 && !fits("…"+string(tail)) {
		tail = tail[1:]
	}
	return first, "…" + string(tail)
}

// tokenName writes a token's name centred on x, y, on two lines if wrap is set and one is too short.
func (c *canvas) tokenName(x, y, size, room float64, name string, ink draw.Ink, wrap bool) {
	short, size := fitName(name, size, room)
	if short == name || !wrap {
		if c.nameW > 0 {
			short = abbreviate(name, size, room+.01)
		}
		c.Words(x, y+size*.35, size, draw.Middle, ink, draw.Bold(short))
		return
	}
	first, second := nameLines(name, room)
	c.Words(x, y-2.5, nameSize, draw.Middle, ink, draw.Bold(first))
	c.Words(x, y+10, nameSize, draw.Middle, ink, draw.Bold(second))
}

// abbreviate fits a bold name on one line of room px. It keeps the last segment and as much of the
// start as possible.
func abbreviate(name string, size, room float64) string {
	const minHead = 3 // letters
	width := func(s string) float64 { return draw.TextWidth(s, size, true, false) }
	if i := strings.LastIndexAny(name, separators); i > 0 && width(name) > room {
		head, tail := []rune(name[:i]), "…"+name[i+1:]
		for n := min(len(head), int(room)); n >= minHead; n-- {
			if short := string(head[:n]) + tail; width(short) <= room {
				return short
			}
		}
	}
	return draw.Ellipsis(name, room, size, true, false)
}

// versioned returns name@rv, with rv in type of the given size. If a long name leaves no room for
// rv, it returns only the name.
func (c *canvas) versioned(name, rv string, size, room float64) []draw.Run {
	runs := []draw.Run{draw.Bold(name), draw.Mono("@"+rv, size)}
	if c.nameW == 0 || fitted(room, size+1, runs...) {
		return runs
	}
	return []draw.Run{{Text: abbreviate(name, nameSize, room), Bold: true, Size: nameSize}}
}

// noteIn is noteRuns for a line of room px. A long name takes precedence over the resource versions.
func (c *canvas) noteIn(n state.Note, room float64) []draw.Run {
	runs := noteRuns(n, c.name(n.Key))
	if c.nameW == 0 || draw.Width(runs, 13) <= room {
		return runs
	}
	call, end := runs[0], draw.Mono(")", 13)
	return []draw.Run{call, draw.Bold(abbreviate(c.name(n.Key), 13, room-draw.Width([]draw.Run{call, end}, 13))), end}
}
