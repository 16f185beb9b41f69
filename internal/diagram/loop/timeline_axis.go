package loop

import (
	"cmp"
	"math"
	"slices"
	"sort"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

// Simulated actions take no time, so a linear axis would show nothing. Instead, the events of each step
// share one unit of width, and each jump of the clock adds a width that grows with its duration.
const (
	minJump       = 1e6 // ns; shorter waits add up until they reach it
	jumpExponent  = .35 // a wait that doubles is 27% wider
	maxJumpUnits  = 1.2 // of the longest jump
	maxStepUnits  = 3.0 // of all jumps in one step
	maxJumpShapes = 60
)

// axis maps events to positions, in units.
type axis struct {
	ends     []float64 // by step
	jumps    []jump
	restarts []uint64 // the first Restart event of each step that has one
}

// jump is an advance of the clock.
type jump struct {
	step     int
	before   uint64 // the event that follows it, which can be the first of the next step
	duration int64
	offset   float64 // of all earlier jumps in its step
	width    float64
}

// measure finds the jumps and restarts. It ignores the time of events that the timeline does not draw.
func (t *timeline) measure() {
	var clock, longest int64
	if len(t.Times) > 0 {
		clock = t.Times[0]
	}
	advance := func(step int, before uint64, to int64) {
		if to-clock >= minJump {
			t.jumps, longest = append(t.jumps, jump{step: step, before: before, duration: to - clock}), max(longest, to-clock)
			clock = to
		}
	}
	for n := 1; n < len(t.Ends); n++ {
		restarted := false
		for seq := max(t.Ends[n-1]+1, t.rec.Oldest()); seq <= t.Ends[n]; seq++ {
			switch e := t.rec.Event(seq); e.Op {
			case trace.Restart:
				if advance(n, seq, e.At); !restarted {
					t.restarts, restarted = append(t.restarts, seq), true
				}
			case trace.QueueGet, trace.ReconcileEnd, trace.QueueDone, trace.StorePut, trace.StoreDel:
				advance(n, seq, e.At)
			}
		}
		if n < len(t.Times) {
			advance(n, t.Ends[n]+1, t.Times[n])
		}
	}
	units := make([]float64, len(t.Ends)) // of each step's jumps
	for i := range t.jumps {
		j := &t.jumps[i]
		j.offset, j.width = units[j.step], maxJumpUnits*math.Pow(float64(j.duration)/float64(longest), jumpExponent)
		units[j.step] += j.width
	}
	for i := range t.jumps {
		j := &t.jumps[i]
		shrink := min(maxStepUnits/units[j.step], 1)
		j.offset, j.width = j.offset*shrink, j.width*shrink
	}
	t.ends = make([]float64, len(t.Ends))
	for n := 1; n < len(t.Ends); n++ {
		t.ends[n] = t.ends[n-1] + 1 + min(units[n], maxStepUnits)
	}
}

func (t *timeline) pixels(units float64) float64 {
	return t.area.X + t.area.W*units/max(t.ends[len(t.ends)-1], 1)
}

// stepX returns where step n ends, or where the nearest step does.
func (t *timeline) stepX(n int) float64 { return t.pixels(t.ends[min(max(n, 0), len(t.ends)-1)]) }

// progress returns the position of an event of step n, without the step's jumps.
func (t *timeline) progress(n int, seq uint64) float64 {
	if seq >= t.Ends[n] {
		return t.ends[n-1] + 1
	}
	return t.ends[n-1] + float64(seq-t.Ends[n-1])/float64(t.Ends[n]-t.Ends[n-1])
}

// x returns the position of an event.
func (t *timeline) x(seq analysis.Seq) float64 {
	n := sort.Search(len(t.Ends), func(i int) bool { return t.Ends[i] >= uint64(seq) })
	if n == 0 || n == len(t.Ends) {
		return t.stepX(n)
	}
	units := t.progress(n, uint64(seq))
	last := sort.Search(len(t.jumps), func(i int) bool { return t.jumps[i].before > uint64(seq) }) - 1
	if last >= 0 && t.jumps[last].step == n {
		units += t.jumps[last].offset + t.jumps[last].width
	}
	return t.pixels(units)
}

func (t *timeline) axisY() float64 { return t.area.Bottom() + 5 }

// paintJumps draws the axis and shades the jumps up to the playhead. It labels the longest ones that fit.
func (t *timeline) paintJumps(h float64) {
	y := t.axisY()
	t.Line(t.area.X, y, t.area.Right(), y, draw.Line, 1)
	past := slices.DeleteFunc(slices.Clone(t.jumps), func(j jump) bool { return j.step > t.Current || j.before > t.To+1 })
	sort.SliceStable(past, func(i, j int) bool { return past[i].duration > past[j].duration })
	var labels [][2]float64
	for _, j := range past[:min(len(past), maxJumpShapes)] {
		start := t.progress(j.step, j.before-1) + j.offset
		x0, x1 := t.pixels(start), t.pixels(start+j.width)
		t.Box(x0, t.area.Y, x1-x0, y-t.area.Y, 0, draw.Line2, draw.None, 0)
		t.Line(x0, y, x1, y, draw.Text2, 1.5).Dash = [2]float64{3, 3}
		text := "+" + draw.Exact(j.duration)
		half := draw.TextWidth(text, minText, false, false)/2 + 3
		x := min(max((x0+x1)/2, t.area.X+half), t.area.Right()+8-half)
		if !slices.ContainsFunc(labels, func(l [2]float64) bool { return l[0] < x+half && x-half < l[1] }) {
			labels = append(labels, [2]float64{x - half, x + half})
			t.Words(x, h-3, minText, draw.Middle, draw.Text2, draw.Regular(text))
		}
	}
}

// paintRestarts draws a divider wherever the manager stops, and names the chapter that starts there. A
// name is whole: it moves left to fit, and the newest chapters win over older ones and plain restarts.
func (t *timeline) paintRestarts() {
	var taken [][2]float64
	for _, chapters := range [...]bool{true, false} {
		for _, seq := range slices.Backward(t.restarts) {
			name, x := "", t.x(analysis.Seq(seq))
			if n := sort.Search(len(t.Ends), func(i int) bool { return t.Ends[i] >= seq }); n < len(t.Chapters) {
				name = t.Chapters[n]
			}
			if chapters != (name != "") {
				continue
			}
			restart := draw.Bold(t.say("timeline.restart"))
			runs := firstFitting(t.area.Right()+8, line(draw.Bold(cmp.Or(name, restart.Text))), line(restart))
			w := draw.Width(runs, minText)
			left, top := min(x-2, t.area.Right()+8-w), t.area.Y
			if !slices.ContainsFunc(taken, func(l [2]float64) bool { return l[0] < left+w+6 && left < l[1]+6 }) {
				taken = append(taken, [2]float64{left, left + w})
				t.Words(left, 10, minText, draw.Start, draw.Text, runs...)
			}
			t.Line(x, top, x, t.axisY(), draw.Neutral, 1.5).Dash = dashed
		}
	}
}
