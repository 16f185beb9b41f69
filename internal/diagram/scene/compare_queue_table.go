package scene

import (
	"maps"
	"slices"

	"github.com/informerscope/informerscope/internal/canvas/draw"
)

// queueTable lists where each key of a queue stands, and what Get has returned. It frames what differs in
// another queue.
type queueTable struct {
	*column
	rowStyle
	own  queueFacts
	all  []queueFacts
	rest rect4 // the room that is still free
}

// rowStyle holds the measures of a table's rows, px.
type rowStyle struct {
	textSize, pitch float64
	secondLine      float64 // 0 if a key has one line
}

var (
	smallRows = rowStyle{13, 18.5, 0}
	roomyRows = rowStyle{15, 32, 0}
	asideRows = rowStyle{14, 30, 17}
)

// take returns the next h px of the table.
func (t *queueTable) take(h float64) rect4 {
	r := t.rest
	r.y1 = r.y0 + h
	t.rest.y0 = r.y1
	return r
}

// write puts a line into a rectangle.
func (t *queueTable) write(r rect4, runs ...draw.Run) {
	t.Fitted(r.x0+2, r.cy()+t.textSize*.34, t.textSize, r.w()-4, draw.Start, draw.Text, runs...)
}

func (t *queueTable) frame(r rect4) {
	t.Box(r.x0+1, r.y0+1, r.w()-2, r.h()-2, 6, draw.None, draw.Neutral, 1.25)
}

// draw writes the table. If room is short, the keys go first, because the structure shows them too.
func (t *queueTable) draw(refused string) {
	lineH := t.textSize + 4
	if !t.small {
		t.write(t.take(t.pitch), t.Say(draw.Text2, t.textSize, "compare.queue.title")...)
	}
	var refusal []string
	if w := t.rest.w() - 4; refused != "" {
		refusal = draw.Wrap(refused, w, w, t.textSize, false, max(1, min(3, int(t.rest.h()/lineH))))
	}
	if room := t.rest.h() - float64(len(refusal))*lineH - t.pitch; room >= 0 {
		t.keyRows(int(room / (t.pitch + t.secondLine)))
		t.handedRow()
	}
	for _, line := range refusal {
		t.write(t.take(lineH), draw.Inked(line, draw.Err))
	}
}

func (t *queueTable) differs(key string) bool {
	return slices.ContainsFunc(t.all, func(other queueFacts) bool { return other.keys[key] != t.own.keys[key] })
}

// keyRows fills up to most rows. If there are more keys, those that differ come first.
func (t *queueTable) keyRows(most int) {
	var keys []string
	for _, facts := range t.all {
		keys = slices.AppendSeq(keys, maps.Keys(facts.keys))
	}
	slices.Sort(keys)
	keys = slices.Compact(keys)
	listed, last := len(keys), ""
	switch {
	case most == 0, most == 1 && len(keys) > 1:
		return
	case len(keys) == 0:
		last = t.Msg("compare.queue.none")
	case len(keys) > most:
		slices.SortStableFunc(keys, func(a, b string) int { return int(b2f(t.differs(b)) - b2f(t.differs(a))) })
		listed = most - 1
		last = t.Msg("stage.more.items", "n", draw.Number(len(keys)-listed))
	}
	for _, key := range keys[:listed] {
		t.keyRow(key)
	}
	if last != "" {
		t.write(t.take(t.pitch), draw.Inked(last, draw.Text2))
	}
}

func (t *queueTable) keyRow(key string) {
	is, known := t.own.keys[key]
	if !known {
		is = stands{t.Msg("compare.queue.nowhere"), t.Msg("compare.queue.passes", "n", "0")}
	}
	r, bold := t.take(t.pitch+t.secondLine), t.differs(key)
	if bold {
		t.frame(r)
	}
	line := rect4{r.x0 + 5, r.y0, r.x1 - 4, r.y0 + t.pitch}
	passes := line
	passes.x0 = line.x1 - draw.TextWidth(is.passes, t.textSize, bold, false) - 5
	name, where := line, line
	if t.secondLine > 0 {
		name.x1 = passes.x0
		where.y0, where.y1 = line.y1-4, r.y1
	} else {
		name.x1 = line.x0 + line.w()*.12
		where.x0, where.x1 = name.x1, passes.x0
	}
	t.key(key, name)
	t.write(where, draw.Run{Text: is.where, Bold: bold})
	t.write(passes, draw.Run{Text: is.passes, Bold: bold})
}

// key draws the token of a key, or a dot and its name.
func (t *queueTable) key(key string, r rect4) {
	token, size := t.token(key), tokenSize(t.pitch)
	token.IsKey = true
	x := t.putToken(token.Fit(size, r.w()-tokenGap), r.x0, r.cy(), size)
	if size == tableDot {
		name := nameOrTag(token, shortName(t.s, key), t.textSize, r.x1-x)
		t.Words(x, r.cy()+t.textSize*.34, t.textSize, draw.Start, draw.Text, name)
	}
}

// handedRow lists the last keys that Get returned, as many as fit.
func (t *queueTable) handedRow() {
	const ellipsisW = 20
	r, handed := t.take(t.pitch), t.own.handed
	title := t.Say(draw.Text2, t.textSize, "compare.queue.handed")
	cellW := tokenPitch + 2
	for _, key := range handed {
		if t.small {
			cellW = max(cellW, tableDot+3*tokenGap+draw.TextWidth(t.token(key).Label, t.textSize, true, false))
		}
	}
	first := max(0, len(handed)-int((r.w()-draw.Width(title, t.textSize)-ellipsisW-8)/cellW))
	if len(handed) == 0 {
		title = append(title, draw.Inked(t.Msg("compare.queue.nothing"), draw.Text2))
	} else if first > 0 {
		title = append(title, draw.Inked(" …", draw.Text2))
	}
	t.write(r, title...)
	x := func(i int) float64 { return r.x0 + draw.Width(title, t.textSize) + 6 + float64(i-first)*cellW }
	for i := first; i < len(handed); i++ {
		t.key(handed[i], rect4{x(i), r.y0, x(i), r.y1})
	}
	if from := max(first, t.handedAlike()); from < len(handed) {
		t.frame(rect4{x(from) - 3.5, r.y0, x(len(handed)), r.y1})
	}
}

// handedAlike returns how many of the keys that Get returned are the same in every queue.
func (t *queueTable) handedAlike() int {
	for i, key := range t.own.handed {
		differs := func(other queueFacts) bool { return i >= len(other.handed) || other.handed[i] != key }
		if i < mostHanded-1 && slices.ContainsFunc(t.all, differs) {
			return i
		}
	}
	return len(t.own.handed)
}
