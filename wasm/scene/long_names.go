package scene

import (
	"strings"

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
	nameSample  = 64    // keys measured per list, to bound the cost of a frame
)

// longNameWidth returns the token width that the longest sampled name needs, or 0 if all are short.
func (c *canvas) longNameWidth() float64 {
	widest := 0.0
	measure := func(id trace.ID) { widest = max(widest, draw.TextWidth(c.s.Name(id), nameSize, true, false)) }
	for i := range min(len(c.s.Keys), nameSample) {
		measure(c.s.Keys[i].ID)
	}
	for i := range min(len(c.s.Store.Items), nameSample) {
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
	const separators = "-./"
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
		c.Words(x, y+size*.35, size, draw.Middle, ink, draw.Bold(short))
		return
	}
	first, second := nameLines(name, room)
	c.Words(x, y-2.5, nameSize, draw.Middle, ink, draw.Bold(first))
	c.Words(x, y+10, nameSize, draw.Middle, ink, draw.Bold(second))
}
