package pipeline

import (
	"slices"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/closeup"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// Sizer keeps the boxes still while items move. It is not safe for concurrent use.
//
// With Steps, it sizes every part for its fullest step. Without, as in Live, a part grows
// at once and shrinks only after a quiet period.
type Sizer struct {
	Steps   func() []Step // the steps of a chapter
	Enlarge bool          // a diagram with few items is drawn larger
	Outer   Outer         // nil unless the pipeline belongs to a control loop
	Pool    *Pool         // or nil
	Script

	legend     *diagram.Legend
	legendOf   legendKey
	watched    diagram.Legend // in the Live view
	pseudonyms *diagram.Legend

	contents []draw.Shape // reused by paint
	drawn    [3]drawnStep // the latest first
	other    Step         // see With
	branched *Sizer
	trunk    *Sizer // see Branch
	steps    []Step
	layouts  []*sharedLayout // the most recent last
	figures  map[layoutKey]*closeup.Figure
	heights  map[heightKey]float64
}

// Limits of a Sizer.
const (
	maxLayouts  = 6    // a figure is wide and narrow, and each measures up to two layouts before it draws a third
	maxPeaks    = 6    // states that a layout without a chapter is sized for
	quietPeriod = 20e9 // ns
)

// sharedLayout is a layout with the steps that it was made for.
type sharedLayout struct {
	key       layoutKey
	namespace string
	steps     []*description
	root      *layout.Node
	parts     map[string]*samples     // of steps, for the layouts of branches
	grewAt    int64                   // ns
	own       map[uint64]*layout.Node // of the steps that do not suit root, by sequence number
}

// layoutKey is the part of a view that a layout depends on.
type layoutKey struct {
	plan, language   string
	w, h, textSize   float64
	base, cap        int64
	links, branched  bool
	lookups, cropped bool
	narrow           bool
	controls         Controls
}

func keyOf(v View) layoutKey {
	key := layoutKey{plan: v.Plan, w: v.W, h: v.H, textSize: v.TextSize, base: v.Base, cap: v.Cap, links: v.Links, branched: v.Branched, controls: v.Controls}
	key.lookups, key.cropped, key.narrow = v.Lookups, v.Crop > 0, v.narrow()
	if v.Text != nil {
		key.language = v.Text("diagram.processing")
	}
	return key
}

// chapter returns the steps, or nil if there is no chapter.
func (z *Sizer) chapter() []Step {
	if z.steps == nil && z.Steps != nil {
		z.steps = z.Steps()
	}
	z.Pool.use(z)
	return z.steps
}

// With returns a Sizer whose layout also holds a step of another branch.
func (z *Sizer) With(other Step) *Sizer {
	if z.branched == nil || z.other != other {
		z.other = other
		z.branched = &Sizer{Outer: z.Outer, Script: z.Script, Steps: func() []Step { return append([]Step{other}, z.chapter()...) }}
	}
	return z.branched
}

// omittedNamespace returns the namespace that a view of some steps leaves out. A comparison has no
// footer in which to state the namespace.
func omittedNamespace(v View, steps ...Step) string {
	if v.Plan == OnlyFIFO || v.Plan == OnlySets {
		return ""
	}
	return sharedNamespace(steps...)
}

func (z *Sizer) layoutFor(v View) *sharedLayout {
	key := keyOf(v)
	for _, shared := range z.layouts {
		if shared.key == key {
			return shared
		}
	}
	shared := &sharedLayout{key: key, namespace: omittedNamespace(v, z.chapter()...), own: map[uint64]*layout.Node{}}
	v.Focus = ""
	v.Pin = 0
	z.layouts = append(z.layouts[max(0, len(z.layouts)-maxLayouts+1):], shared)
	if z.trunk != nil {
		z.branchLayout(shared, v)
		return shared
	}
	for _, step := range z.chapter() {
		shared.steps = append(shared.steps, describe(step, v, shared.namespace))
	}
	if shared.steps != nil {
		a := newArranger(shared.steps)
		shared.root, shared.parts = a.place(layout.Count, nil), a.parts
	}
	return shared
}

// place describes a step and returns its layout.
func (z *Sizer) place(step Step, v View) (*description, *layout.Node) {
	shared := z.layoutFor(v)
	if z.Steps == nil {
		d := describe(step, v, omittedNamespace(v, step))
		return d, shared.follow(d)
	}
	d := describe(step, v, shared.namespace)
	if d.suits(shared.root) {
		return d, shared.root
	}
	own := shared.own[d.s.Seq]
	if own == nil || !d.isHeldBy(own) {
		own = place([]*description{d}, layout.Count, shared.root)
		shared.own[d.s.Seq] = own
	}
	if !d.v.holds(own) && d.isHeldBy(shared.root) { // it has to shrink anyway, so the boxes stay still
		return d, shared.root
	}
	return d, own
}

func (v View) holds(root *layout.Node) bool { return root.Rect.W <= v.W && root.Rect.H <= v.H }

// suits reports whether a layout fits the room and holds the step.
func (d *description) suits(root *layout.Node) bool { return d.v.holds(root) && d.isHeldBy(root) }

// isHeldBy reports whether a layout has room for the step, and shows its subject. In a small room, a subject of
// a few items has to have all its labels.
func (d *description) isHeldBy(root *layout.Node) bool {
	const few = 8
	isHeld := !d.lacksSubject(root) && !d.lacksLeg(root)
	root.Walk(func(n *layout.Node) {
		if p := d.parts[n.Name]; isHeld && p != nil {
			_, r := d.fit(n)
			cutsSubject := p.Subject && r.Hidden > 0 && r.Hidden <= few && !d.v.roomy()
			isHeld = r.Height <= n.Inner().H+1 && !cutsSubject
		}
	})
	return isHeld
}

// lacksLeg reports whether a layout has the sets, but not the overlap that the step needs.
func (d *description) lacksLeg(root *layout.Node) bool {
	held := root.Find(ProcessingPart)
	return held != nil && held.Content.(*samples).spec.BothW < d.spec.BothW
}

// follow returns the layout for the next state of a running system.
func (s *sharedLayout) follow(d *description) *layout.Node {
	sameRun := s.root != nil && s.steps[0].s.Recorder() == d.s.Recorder()
	if !sameRun || d.Now-s.grewAt > quietPeriod {
		s.steps = nil
	} else if !s.outgrown(d) {
		return s.root
	}
	s.steps = append(s.steps[max(0, len(s.steps)-maxPeaks+1):], d)
	s.grewAt = max(s.grewAt, d.Now)
	s.root = place(s.steps, layout.Count, s.root)
	if len(s.steps) > 1 && (!d.v.holds(s.root) || d.lacksSubject(s.root)) {
		s.steps = []*description{d}
		s.root = place(s.steps, layout.Count, s.root)
	}
	return s.root
}

// outgrown reports whether a state needs a part, a width or a height that the layout does not have.
func (s *sharedLayout) outgrown(d *description) bool {
	const slack = 16 // px; generated names differ a little in width
	nodes := byName(s.root)
	for name, p := range d.parts {
		n := nodes[name]
		if n == nil {
			wasUsed := slices.ContainsFunc(s.steps, func(old *description) bool { return !old.unused[name] })
			if !d.unused[name] && !wasUsed {
				return true
			}
			continue
		}
		level, r := d.fit(n)
		tooLow := level < min(n.Level, layout.Names) || r.Height > n.Inner().H+1
		widths := p.Widths()
		if tooLow || widths.Floor > n.Inner().W+1 || r.Broken > 0 && widths.Whole > n.Content.Widths().Whole+slack {
			return true
		}
	}
	return d.lacksSubject(s.root) || d.lacksLeg(s.root)
}

// fitted is how a part of a step fits a node.
type fitted struct {
	node   *layout.Node
	level  layout.Level
	result flow.Result
}

// fit is fitLevel for a part of the step. It remembers only the latest node of each part, because a node keeps its
// layout alive, and every branch tries the chapter's steps in a layout of its own.
func (d *description) fit(n *layout.Node) (layout.Level, flow.Result) {
	f := d.fits[n.Name]
	if f.node != n {
		f.node = n
		f.level, f.result = fitLevel(d.parts[n.Name], n)
		d.fits[n.Name] = f
	}
	return f.level, f.result
}
