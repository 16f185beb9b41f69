package pipeline

import (
	"cmp"
	"slices"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// option is one way to arrange some parts.
type option struct {
	cost  float64 // how much worse it is than the usual arrangement; see loss
	build func() *layout.Node
}

// The costs of arrangements.
const (
	unusual = 1.5 // parts have other places
	stacked = 12  // the Workqueue is below the Informer
	closed  = 110 // a box is closed although the plan opens it
)

// pairs returns every combination of two lists of options.
func pairs(first, second []option, join func(a, b *layout.Node) *layout.Node) (all []option) {
	for _, a := range first {
		for _, b := range second {
			all = append(all, option{a.cost + b.cost, func() *layout.Node { return join(a.build(), b.build()) }})
		}
	}
	return all
}

// arranger builds the trees of parts for some steps that share a layout.
type arranger struct {
	metrics
	v     View
	steps []*description
	parts map[string]*samples
	trunk map[string]*samples // of the first steps, if the others are a branch
}

func newArranger(steps []*description) *arranger {
	return &arranger{metrics: steps[len(steps)-1].m, v: steps[0].v, steps: steps, parts: map[string]*samples{}}
}

// samples returns a part at every step.
func (a *arranger) samples(name string) *samples {
	if a.parts[name] != nil {
		return a.parts[name]
	}
	s := &samples{}
	for _, d := range a.steps {
		if p := d.parts[name]; p != nil {
			s.used = s.used || !d.unused[name]
			s.subject = s.subject || p.Subject
			s.parts = append(s.parts, p)
			s.widths = s.widths.Max(p.Widths())
			if a.v.narrow() {
				s.laneW = max(s.laneW, p.NamedLaneW())
			}
		}
	}
	if trunk := a.trunk[name]; trunk != nil && trunk.laneW == s.laneW {
		s.trunk = trunk
	}
	a.parts[name] = s
	return s
}

// part returns the node of a part, or nil if no step uses it.
func (a *arranger) part(name string, pad layout.Insets) *layout.Node {
	content := a.samples(name)
	if !content.used {
		return nil
	}
	return &layout.Node{Name: name, Content: content, Subject: content.subject, Pad: pad}
}

// short keeps a node from taking spare height.
func short(n *layout.Node) *layout.Node {
	if n != nil {
		n.Short = true
	}
	return n
}

// padded puts room around a node.
func padded(n *layout.Node, pad layout.Insets) *layout.Node {
	outer := layout.Row(0, n)
	if outer != nil {
		outer.Pad = pad
	}
	return outer
}

// closedBox returns the option of a box that is one part.
func (a *arranger) closedBox(name string, cost float64) []option {
	return []option{{cost, func() *layout.Node { return a.plainBox(name) }}}
}

func (a *arranger) plainBox(name string) *layout.Node {
	n := a.part(name, a.pad)
	if n == nil {
		return nil
	}
	if a.v.narrow() {
		n.Pad.Left = a.box.Left + a.aisle
		n.Pad.Right = a.box.Right + a.station.Right
		n.Pad.Top++
		if name == closedQueue {
			n.Pad.Left += diagram.GateGap
		}
		n.Pad.Bottom++
		return short(n)
	}
	n.Narrow = true
	widths := &a.samples(name).widths
	most := max(widths.Floor, a.v.W/4) // long names must not take the room of the open boxes
	if a.v.Plan == All && a.v.Controls.Object.Len() == 0 {
		most = max(widths.Floor, a.v.W/8, 3.4*a.gutter)
	}
	if name == ServerPart && a.v.roomy() && a.steps[0].isAboutVersions() { // in one column, its writes would stretch every box
		most = max(most, a.v.W/5)
		widths.Want = max(widths.Want, a.v.W/5)
	}
	const versionW = 40 // px
	if widest := a.steps[0].style.Widest; widest > a.token {
		most = max(most, a.aisle+widest+versionW)
	}
	if name == ServerPart && a.v.Plan == FIFO { // a write takes one line
		most = max(most, min(widths.Whole, a.v.W/3))
	}
	if name == closedQueue {
		n.Pad.Left = a.pad.Left + diagram.GateGap
	}
	widths.Whole = min(widths.Whole, most)
	widths.Want = min(widths.Want, most)
	return n
}

// openBox puts a node inside a box with a title.
func (a *arranger) openBox(name string, inside *layout.Node) *layout.Node {
	n := padded(inside, a.box)
	n.Name = name
	return n
}

// options returns the arrangements of the whole diagram.
func (a *arranger) options() []option {
	var boxes []option
	switch a.v.Plan {
	case OnlyFIFO:
		pad := a.station
		pad.Right = a.gutter
		return []option{{0, func() *layout.Node { return a.part(FIFOPart, pad) }}}
	case OnlySets:
		return []option{{0, func() *layout.Node { return a.withWorkers(a.sets()) }}}
	case Store:
		boxes = a.indexerAlone()
	case FIFO:
		boxes = a.fourBoxes(a.informers(), a.closedBox(closedQueue, 0))
	case All:
		boxes = slices.Concat(
			a.fourBoxes(a.informers(), a.queues()),
			a.fourBoxes(a.informers(), a.closedBox(closedQueue, closed)),
			a.fourBoxes(a.closedBox(closedInformer, closed), a.queues()))
	case Heap:
		boxes = a.largeHeaps()
	default:
		boxes = a.fourBoxes(a.closedBox(closedInformer, 0), a.queues())
	}
	for i, o := range boxes {
		boxes[i].build = func() *layout.Node {
			above := layout.Column(a.gap, short(a.part(factoryPart, a.pad)), o.build())
			footer := short(a.part(footerPart, layout.Even(4, 0)))
			footer.First = a.v.roomy() || a.v.narrow() || a.v.Plan == All // otherwise a heading has room for the calls
			return layout.Column(a.gap/2-2, above, footer)
		}
	}
	return boxes
}

// fourBoxes returns the ways to put the API server, an Informer, a Workqueue and Reconcile together.
func (a *arranger) fourBoxes(informers, queues []option) []option {
	if a.v.narrow() {
		return pairs(informers, queues, func(informer, queue *layout.Node) *layout.Node {
			return layout.Column(a.gap, a.plainBox(ServerPart), informer, a.aboveWorkers(queue))
		})
	}
	abreast := pairs(informers, queues, func(informer, queue *layout.Node) *layout.Node {
		return layout.Row(a.watchGap(), a.plainBox(ServerPart), a.aboveWorkers(layout.Row(a.boxGap, informer, queue)))
	})
	// The main track leaves the Informer at the right, and returns between the boxes.
	twoRows := pairs(informers, queues, func(informer, queue *layout.Node) *layout.Node {
		if informer == nil || queue == nil { // a closed box that no step uses
			return layout.Row(a.watchGap(), a.plainBox(ServerPart), a.aboveWorkers(cmp.Or(informer, queue)))
		}
		informer.Narrow = false
		first := layout.Row(a.watchGap(), a.plainBox(ServerPart), informer)
		first.Pad.Right = turnRoom
		queue.Narrow = false
		if queue.Name == closedQueue {
			queue = padded(queue, layout.Insets{Left: turnRoom})
		}
		return layout.Column(turnRoom, first, a.aboveWorkers(queue))
	})
	for i := range twoRows {
		twoRows[i].cost += stacked
	}
	return append(abreast, twoRows...)
}

// turnRoom is the room between two boxes for a track, px.
const turnRoom = 16

// aboveWorkers adds the workers' notes below some boxes, or the whole Reconcile box if they lack it.
func (a *arranger) aboveWorkers(boxes *layout.Node) *layout.Node {
	if boxes == nil || boxes.Find(WorkersPart) == nil {
		return layout.Column(a.gap, boxes, short(a.part(workerListPart, a.pad)))
	}
	pad := layout.Even(4, 0)
	if a.v.roomy() && a.v.Plan == All { // for the line from the Indexer to the workers
		pad.Top = readsRoom
	}
	return layout.Column(0, boxes, short(a.part(notesPart, pad)))
}
