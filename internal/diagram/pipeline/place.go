package pipeline

import (
	"math"
	"slices"
	"sort"

	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/workqueue"
)

// samples is one part at every step that shares a layout. It is as large as the largest of them.
type samples struct {
	parts         []*flow.Part
	widths        layout.Widths
	laneW         float64 // see flow.Part.LaneW
	subject, used bool
	measured      []*measurement
	trunk         *samples       // of a branch: it has the first parts, and measures them for all branches
	spec          workqueue.Spec // of the processing set
}

// measurement is the results of all samples at one width.
type measurement struct {
	width   float64
	known   [layout.Cards + 1]bool
	results []extent // by level, then by sample
}

// extent is what a layout needs of a flow.Result.
type extent struct {
	Height                        float64
	Hidden, Broken, Rows, Omitted int32
}

func (s *samples) Widths() layout.Widths { return s.widths }

func (s *samples) Height(width float64, level layout.Level) (h float64) {
	for _, r := range s.measure(width, level) {
		h = max(h, r.Height)
	}
	return h
}

// rows returns the most rows that a step has in the part's lane or for its workers.
func (s *samples) rows(n *layout.Node) int {
	rows := 1
	for _, r := range s.measure(n.Inner().W, n.Level) {
		rows = max(rows, int(r.Rows))
	}
	return rows
}

func (s *samples) measure(width float64, level layout.Level) []extent {
	at := slices.IndexFunc(s.measured, func(m *measurement) bool { return m.width == width })
	if at < 0 {
		at = len(s.measured)
		s.measured = append(s.measured, &measurement{width: width, results: make([]extent, int(layout.Cards+1)*len(s.parts))})
	}
	m := s.measured[at]
	of := func(level layout.Level) []extent { return m.results[int(level)*len(s.parts):][:len(s.parts)] }
	if m.known[level] {
		return of(level)
	}
	onlyMoreLines := level > layout.TwoLines && level < layout.Compact && m.known[level-1]
	first := 0
	if s.trunk != nil {
		first = copy(of(level), s.trunk.measure(width, level))
	}
	for i := first; i < len(s.parts); i++ {
		if onlyMoreLines && of(level - 1)[i].Hidden == 0 {
			of(level)[i] = of(level - 1)[i]
		} else {
			s.parts[i].LaneW = s.laneW
			r := s.parts[i].Measure(width, level)
			of(level)[i] = extent{r.Height, int32(r.Hidden), int32(r.Broken), int32(r.Rows), int32(r.Omitted)}
		}
	}
	m.known[level] = true
	return of(level)
}

// omittedFigure is the number of hidden items that a missing figure counts as.
const omittedFigure = 20

// place returns the arrangement of the steps that loses least. Every part gets at least the level least. If
// current is not nil, its arrangement stays unless another is clearly better.
func place(steps []*description, least layout.Level, current *layout.Node) *layout.Node {
	return newArranger(steps).place(least, current)
}

func (a *arranger) place(least layout.Level, current *layout.Node) *layout.Node {
	const rearranging = 12
	options := a.options()
	sort.SliceStable(options, func(i, j int) bool { return options[i].cost < options[j].cost })
	var best *layout.Node
	var chosen option
	lowest := math.Inf(1)
	for _, o := range options {
		if o.cost >= lowest {
			break
		}
		root := o.build()
		root.SmallFirst = true
		w := max(a.v.W, root.Widths().Floor)
		root.Fit(w, math.Floor(a.v.H*w/a.v.W), least)
		total := o.cost + a.loss(root, least)
		if current != nil && !root.SameShape(current) {
			total += rearranging
		}
		if total < lowest {
			best = root
			chosen = o
			lowest = total
		}
	}
	if lowest == chosen.cost && a.v.Sizer.Enlarge {
		best = a.enlarged(chosen, best)
	}
	if a.v.Crop > 0 {
		best.Shrink()
	}
	alignWorkers(best)
	return best
}

// enlarged returns a layout for a smaller room if that loses nothing, so that a diagram with few items is
// shown larger.
func (a *arranger) enlarged(o option, whole *layout.Node) *layout.Node {
	zooms := []float64{1.3, 1.15}
	if a.v.Plan == Store || a.v.Plan == Workqueue { // they have the fewest parts
		zooms = []float64{1.5, 1.3, 1.15}
	}
	for _, zoom := range zooms {
		root := o.build()
		w := math.Round(a.v.W / zoom)
		h := math.Round(a.v.H / zoom)
		root.Fit(w, h, layout.Names)
		fits := root.Rect.H <= h && root.Widths().Whole <= w
		if fits && a.loss(root, layout.Count) == 0 {
			return root
		}
	}
	return whole
}

// loss returns how much an arrangement leaves out. A part that hides an item costs about 3.
func (a *arranger) loss(root *layout.Node, least layout.Level) float64 {
	const (
		perLevel       = 0.5
		subjectFactor  = 3
		missingSubject = 150
		shrinking      = 200 // a diagram that is larger than its room has smaller text
		perPercent     = 10  // and that gets worse
	)
	total := 0.0
	excess := root.Rect.W / a.v.W
	if least > layout.Count { // the diagram may grow
		total += (root.Rect.H - a.v.H) / 15
	} else {
		excess = max(excess, root.Rect.H/a.v.H)
	}
	if excess > 1 {
		total += shrinking + perPercent*100*(excess-1)
	}
	root.Walk(func(n *layout.Node) {
		content, isPart := n.Content.(*samples)
		if !isPart {
			return
		}
		worst := 0.0
		for i, r := range content.measure(n.Inner().W, n.Level) {
			lost := float64(2*min(r.Broken, 3) + 5*min(r.Omitted, 1))
			if r.Hidden > 0 {
				lost += float64(max(0, layout.ThreeLines-n.Level))
			}
			if r.Hidden > 0 && r.Hidden <= MaxNamed { // no layout could draw more
				lost += 1 + math.Log2(float64(1+r.Hidden))
			}
			if r.Hidden <= MaxNamed {
				lost += perLevel * float64(max(0, layout.Names-max(n.Level, layout.EightLines)))
			} else if n.Level == layout.Count {
				lost += 6
			}
			if content.parts[i].Subject {
				lost *= subjectFactor
			}
			worst = max(worst, lost)
		}
		total += worst
	})
	if slices.ContainsFunc(a.steps, func(d *description) bool { return d.lacksSubject(root) }) {
		total += missingSubject
	}
	return total
}

// lacksSubject reports whether a layout closes or leaves out every part that the step is about.
func (d *description) lacksSubject(root *layout.Node) bool {
	lacks := false
	for name := range d.subjects {
		if !d.subjects[name] {
			continue
		}
		isInSummary := name == QueuePart && !d.subjects[ProcessingPart] && root.Find(countsPart) != nil
		if root.Find(name) != nil || isInSummary {
			return false
		}
		lacks = lacks || d.parts[name] != nil && !d.unused[name]
	}
	return lacks
}

func byName(root *layout.Node) map[string]*layout.Node {
	nodes := make(map[string]*layout.Node, 16)
	root.Walk(func(n *layout.Node) {
		if n.Name != "" {
			nodes[n.Name] = n
		}
	})
	return nodes
}

// fitLevel returns the highest level at which a part fits its node. A step with few items can show more than
// the fullest step, but its cards keep their size.
func fitLevel(p *flow.Part, n *layout.Node) (layout.Level, flow.Result) {
	p.LaneW = n.Content.(*samples).laneW
	for level := max(n.Level, layout.Names); ; level-- {
		r, fits := p.Fits(n.Inner().W, n.Inner().H+1, level) // positions are rounded
		if fits || level == layout.Count {
			return level, r
		}
	}
}
