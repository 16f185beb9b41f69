package sequence

import (
	"math"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/text/linebreak"
)

func ink(s *evidence.Step) draw.Ink {
	switch {
	case s.Fault != "":
		return draw.Err
	case s.Action == evidence.Event:
		return draw.Neutral
	}
	return draw.Text
}

func isLocal(s *evidence.Step) bool { return s.Target == evidence.Actor{} || s.Target == s.Actor }

func isEvent(s *evidence.Step) bool { return s.Action == evidence.Event && !isLocal(s) }

// overtakes reports whether a step started while an event was on its way. The event's arrow then slopes past it.
func overtakes(s, event *evidence.Step) bool {
	return !isEvent(s) && s.At > event.At && s.At < event.Until
}

// sendEventsBefore starts the arrows of later events that step i overtakes.
func (p *painter) sendEventsBefore(i int) {
	for j := i + 1; j < len(p.steps); j++ {
		if isEvent(&p.steps[j]) && p.sent[j] == 0 && overtakes(&p.steps[i], &p.steps[j]) {
			p.sent[j] = p.y + p.gap/2
		}
	}
}

// lastOvertaker returns the last step after event i that overtakes it, or i.
func (p *painter) lastOvertaker(i int) int {
	for j := len(p.steps) - 1; j > i; j-- {
		if overtakes(&p.steps[j], &p.steps[i]) {
			return j
		}
	}
	return i
}

// deliverEventsAfter ends the arrows of earlier events that step i is the last to overtake.
func (p *painter) deliverEventsAfter(i int) {
	for j := range i {
		if s := &p.steps[j]; isEvent(s) && p.lastOvertaker(j) == i {
			p.y += p.gap
			p.arrive(j, false)
		}
	}
}

func (p *painter) row(i int) {
	s := &p.steps[i]
	p.y += p.gap
	p.top[i] = p.y
	switch {
	case isLocal(s):
		p.local(i)
	case isEvent(s) && p.lastOvertaker(i) > i:
		p.sent[i] = p.y + badgeRadius
		p.badge(i, p.x(s.Actor), p.sent[i])
		p.y += 2*badgeRadius - p.gap/2
	case p.sent[i] != 0:
		p.arrive(i, true)
	default:
		p.message(i)
	}
	p.bottom[i] = p.y
}

func (p *painter) local(i int) {
	s := &p.steps[i]
	x := p.x(s.Actor) + barWidth/2 + 4 + badgeRadius
	left, right := x+badgeRadius+5, p.width
	if p.x(s.Actor) > p.width*.6 {
		x = 2*p.x(s.Actor) - x
		left, right = 0, x-badgeRadius-5
	}
	p.badge(i, x, p.y+badgeRadius)
	p.y += badgeRadius - p.leading/2
	near := max(left, min(x, right))
	p.text(s.Label, near, left, right, ink(s), true)
	p.text(s.Result, near, left, right, resultInk(s), false)
	p.y = max(p.y+2, p.top[i]+2*badgeRadius)
}

// message draws a level arrow with its label above and its result beside or below.
func (p *painter) message(i int) {
	s := &p.steps[i]
	from, to := p.x(s.Actor), p.x(s.Target)
	direction := math.Copysign(1, to-from)
	badge := from + direction*(barWidth/2+4+badgeRadius)
	// The label stays clear of the badge and of the bar in the first lane.
	near, left, right := badge+badgeRadius+4, badge+badgeRadius+4, p.width
	if direction < 0 {
		near, left, right = to+barWidth+2, p.lanes[0].x+barWidth, badge-badgeRadius-4
	}
	if narrow := p.width * .45; right-left < narrow {
		left, right = p.lanes[0].x+barWidth, p.width
	}
	end := p.text(s.Label, near, left, right, ink(s), s.Action != evidence.Event || s.Fault != "")
	if left < badge && badge < right || s.Label == "" {
		p.y += badgeRadius - 4
	}
	resultWidth := draw.TextWidth(s.Result, p.size-1, false, false)
	beside := s.Action != evidence.Read && direction > 0 && end+16+resultWidth < to-14
	if beside {
		p.y -= p.leading
		p.text(s.Result, to-14-resultWidth, 0, p.width, resultInk(s), false)
	}
	y := p.y + 4
	if direction > 0 && left < from { // the label crosses the lane, so the reconcile's bar and number start below it
		p.top[i] = y - badgeRadius + 2
	}
	p.arrow(from+direction*barWidth/2, y, to-direction*edge(s.Target), y, ink(s), s.Action == evidence.Event)
	p.badge(i, badge, y)
	p.y = y + badgeRadius
	if beside || s.Result == "" {
		return
	}
	if s.Action == evidence.Read {
		p.y += 9
		p.arrow(to, p.y, from+direction*barWidth/2, p.y, ink(s), true)
		p.y += 4
	} else if direction > 0 && left > badge {
		p.y = y + 4
	}
	p.text(s.Result, near, left, right, resultInk(s), false)
}

// edge is how far from a lane's line an arrow ends.
func edge(actor evidence.Actor) float64 {
	if actor.Role == evidence.Controller {
		return barWidth / 2
	}
	return 1
}

// arrive draws the sloping arrow of event i, which ends in the current row.
func (p *painter) arrive(i int, numbered bool) {
	s := &p.steps[i]
	from, to := p.x(s.Actor), p.x(s.Target)
	y := p.y + p.leading/2
	p.arrow(from, p.sent[i], to, y, ink(s), true)
	p.y = y + 5
	left := p.lanes[0].x + barWidth
	near := to + 8
	if numbered {
		p.badge(i, to, p.y+badgeRadius)
		p.y += badgeRadius - p.leading/2
		left, near = to+badgeRadius+5, to+badgeRadius+5
	}
	right := p.width
	if numbered && to > p.width*.6 {
		left, right, near = 0, to-badgeRadius-5, to
	}
	p.text(s.Label, near, left, right, resultInk(s), s.Fault != "")
	p.text(s.Result, near, left, right, resultInk(s), false)
	p.y = max(p.y, y+5+2*badgeRadius)
}

func resultInk(s *evidence.Step) draw.Ink {
	if s.Fault != "" {
		return draw.Err
	}
	return draw.Text3
}

func (p *painter) arrow(x0, y0, x1, y1 float64, color draw.Ink, dashed bool) {
	canvas := &p.arrows
	if y0 != y1 {
		canvas = &p.rails // behind the text that it passes
	}
	line := canvas.Line(x0, y0, x1, y1, color, 2)
	if dashed {
		line.Dash, line.StrokeWidth = [2]float64{5, 4}, 1.5
	}
	p.arrows.Arrow(x1, y1, math.Atan2(y1-y0, x1-x0)*180/math.Pi, color, 7)
}

// badge draws a step's number. A fault is square, so that it differs without colour.
func (p *painter) badge(i int, x, y float64) {
	s, radius := &p.steps[i], float64(badgeRadius)
	if s.Fault != "" {
		radius = 4
	}
	p.words.Box(x-badgeRadius, y-badgeRadius, 2*badgeRadius, 2*badgeRadius, radius, ink(s), draw.None, 0)
	p.words.Words(x, y+4.5, 12.5, draw.Middle, draw.Bg, draw.Bold(strconv.Itoa(i+1)))
}

// text writes lines below the last row, between left and right and as near to x as they fit. It returns
// where the last line ends.
func (p *painter) text(s string, x, left, right float64, color draw.Ink, bold bool) (end float64) {
	size := p.size
	if !bold {
		size--
	}
	if color == draw.Neutral {
		color = draw.Text3 // lines can be fainter than text
	}
	lines, widest := Wrap(s, right-left-2, size, bold, maxLines), 0.0
	for _, line := range lines {
		widest = max(widest, draw.TextWidth(line, size, bold, false))
	}
	x = max(left, min(x, right-2-widest))
	for _, line := range lines {
		width := draw.TextWidth(line, size, bold, false)
		p.plates.Box(x-2, p.y, width+4, p.leading, 2, draw.Bg, draw.None, 0)
		p.words.Words(x, p.y+p.leading/2+size*.33, size, draw.Start, color, draw.Run{Text: line, Bold: bold})
		p.y += p.leading
		end = x + width
	}
	return end
}

// Wrap breaks text into at most limit lines of a width. It also breaks words that are longer than a
// line, at punctuation if it can, and leaves out what the last line has no room for.
func Wrap(s string, width, size float64, bold bool, limit int) (lines []string) {
	fits := func(line string) bool { return draw.TextWidth(line, size, bold, false) <= width }
	for s != "" && len(lines) < limit-1 && !fits(s) {
		line, rest := linebreak.Breaker{Rule: linebreak.BetweenWords, Fits: fits}.Cut(s)
		if !fits(line) {
			line, rest = cutName(s, fits)
		}
		lines = append(lines, line)
		s = rest
	}
	if s == "" {
		return lines
	}
	if !fits(s) { // a message can have any length, so its end is left out, between two words if possible
		fitsMarked := func(line string) bool { return fits(line + " …") }
		line, _ := linebreak.Breaker{Rule: linebreak.BetweenWords, Fits: fitsMarked}.Cut(s)
		if !fitsMarked(line) {
			line, _ = cutName(s, fitsMarked)
		}
		s = line + " …"
	}
	return append(lines, s)
}

// cutName breaks a long name or field path, at punctuation if that fills more than a third of the line.
func cutName(s string, fits func(string) bool) (line, rest string) {
	atPunctuation := func(before, after rune) bool { return strings.ContainsRune("-_./:,=]", before) || after == '[' }
	line, rest = linebreak.Breaker{Rule: linebreak.Anywhere, Fits: fits}.Cut(s)
	head, tail := linebreak.Breaker{Rule: atPunctuation, Fits: fits}.Cut(s)
	if len(head) <= len(line) && len(head) > len(line)/3 {
		return head, tail
	}
	return line, rest
}
