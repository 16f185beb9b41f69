package live

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/motiontest"
	"github.com/informerscope/informerscope/internal/kube/health"
)

var twelveNames = []string{
	"cart-service", "catalog-api", "catalog-search", "checkout-api", "checkout-web", "inventory-sync",
	"notification-dispatcher", "order-fulfillment-worker", "payments-api", "recommendation-engine", "storefront-gateway", "user-profile-api",
}

func twelveWorkloads() (items []item) {
	for i, name := range twelveNames {
		items = append(items, workload(name, 2+i*5%9)...)
	}
	return items
}

// rowSizes adds the smallest wide graph, and the graph beside the side panel.
var rowSizes = slices.Concat(sizes, [][2]float64{{940, 380}, {900, 500}})

// picture is a frame, split into what rests and what moves.
type picture struct{ resting, passing []draw.Shape }

func (s *session) picture(size [2]float64) picture {
	f := s.Frame(size[0], size[1])
	resting := len(f.Shapes)
	for _, token := range f.Passing {
		resting -= len(token.Shapes)
	}
	return picture{f.Shapes[:resting], f.Shapes[resting:]}
}

// rows returns the keys of the rows from top to bottom.
func (p picture) rows() (keys []string) {
	for _, shape := range p.resting {
		if key, isRow := strings.CutPrefix(shape.ID, flow.RowPrefix); isRow && key != "" {
			keys = append(keys, key)
		}
	}
	return keys
}

func (p picture) row(key string) layout.Rect {
	if selected := motiontest.Zone(p.resting, flow.SelectedRowPrefix+key); selected.W > 0 {
		return selected
	}
	return motiontest.Zone(p.resting, flow.RowPrefix+key)
}

// wordsIn returns the texts in an area. The lines of a name that is broken follow each other without a space.
func (p picture) wordsIn(area layout.Rect) (words string) {
	for i := range p.resting {
		if shape := &p.resting[i]; shape.Kind == draw.Words && area.Contains(layout.Point{X: shape.X, Y: shape.Y - 4}) {
			for _, run := range shape.Runs {
				words += run.Text
			}
		}
	}
	return words
}

// marker returns the body of a cached object, or nil.
func (p picture) marker(token string) *draw.Shape {
	for i := range p.resting {
		if shape := &p.resting[i]; shape.Key == token && diagram.IsBody(shape) && shape.R < shape.H/2 {
			return shape
		}
	}
	return nil
}

// inkOf returns the place of the letters of a text, without the slack for other fonts.
func inkOf(shape *draw.Shape) layout.Rect {
	w := draw.Width(shape.Runs, shape.Size)
	left := shape.X - w*[...]float64{draw.Start: 0, draw.Middle: 0.5, draw.End: 1}[shape.Anchor]
	return layout.Rect{X: left, Y: shape.Y - 0.7*shape.Size, W: w, H: 0.75 * shape.Size}
}

// atRest returns the picture without the tokens that were elsewhere in an earlier one. They may pass over a label.
func (p picture) atRest(earlier []draw.Shape) picture {
	gateX := motiontest.Zone(p.resting, diagram.GateID).X
	hasMoved := func(s draw.Shape) bool {
		isWaitingAdd := s.Fill == draw.Plate || s.X < gateX
		return isWaitingAdd || !slices.ContainsFunc(earlier, func(old draw.Shape) bool { return old.Key == s.Key && old.X == s.X && old.Y == s.Y })
	}
	return picture{p.resting, slices.DeleteFunc(slices.Clone(p.passing), hasMoved)}
}

// fault returns a token that covers a label, two labels that overlap, or a label that leaves its row.
func (p picture) fault(size [2]float64) string {
	var labels []*draw.Shape
	for i := range p.resting {
		if shape := &p.resting[i]; shape.Kind == draw.Words && shape.Key == "" {
			labels = append(labels, shape)
		}
	}
	all := slices.Concat(p.resting, p.passing)
	for i, label := range labels {
		ink := inkOf(label)
		if ink.X < 0 || ink.Right() > size[0] || ink.Bottom() > size[1] {
			return fmt.Sprintf("%v leaves the graph", label.Runs)
		}
		for _, other := range labels[:i] {
			if inkOf(other).Overlaps(ink) {
				return fmt.Sprintf("%v overlaps %v", label.Runs, other.Runs)
			}
		}
		for j := range all {
			token := &all[j]
			if diagram.IsBody(token) && diagram.Bounds(token).Overlaps(ink) {
				return fmt.Sprintf("%s at %v covers %v at %v", token.Key, diagram.Bounds(token), label.Runs, ink)
			}
			isRow := strings.HasPrefix(token.ID, flow.RowPrefix) || strings.HasPrefix(token.ID, flow.SelectedRowPrefix)
			if box := diagram.Bounds(token); isRow && box.Overlaps(ink) && (ink.Right() > box.Right() || ink.Bottom() > box.Bottom()) {
				return fmt.Sprintf("%v leaves %s", label.Runs, token.ID)
			}
		}
	}
	return ""
}

// wantInRows checks that every marker is in the row of the Deployment that its name starts with.
func (p picture) wantInRows(t *testing.T) (markers int) {
	t.Helper()
	for i := range p.resting {
		shape := &p.resting[i]
		if !diagram.IsBody(shape) || shape.R >= shape.H/2 {
			continue
		}
		name := shape.Key[strings.LastIndexByte(shape.Key, '/')+1:]
		owner := twelveNames[slices.IndexFunc(twelveNames, func(owner string) bool { return strings.HasPrefix(name, owner) })]
		if !p.row("shop/" + owner).Contains(diagram.Bounds(shape).Centre()) {
			t.Fatalf("%s is at %v, and the row of %s at %v", name, diagram.Bounds(shape), owner, p.row("shop/"+owner))
		}
		markers++
	}
	return markers
}

// churn makes a random change to one of the twelve workloads, but leaves no Pod without its ReplicaSet.
func (s *shop) churn(r *rand.Rand) {
	name, revision := twelveNames[r.IntN(len(twelveNames))], r.IntN(2)
	set := name + []string{"-66d47686b4", "-d448759d4"}[revision]
	s.put(replicaSet(set, replicated(r.IntN(3), 1+r.IntN(3), fmt.Sprint(revision+1))))
	states := []health.Status{ready, ready, ready, pending, crashing, {State: health.Deleting, Evicted: true}}
	switch o := pod(fmt.Sprintf("%s-b%04d", set, r.IntN(6)), states[r.IntN(len(states))]); r.IntN(5) {
	case 0:
		s.put(deployment(name, rolling(r.IntN(3), 1, "2")))
	case 1:
		s.put(o)
		s.tell("DELETED", o)
	default:
		s.put(o)
	}
}

func TestEveryPodIsInItsOwnersRowInEveryFrame(t *testing.T) {
	for seed := range uint64(6 * len(rowSizes)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r, size := rand.New(rand.NewPCG(seed, 1)), rowSizes[int(seed)%len(rowSizes)]
			s := (&shop{items: twelveWorkloads()}).connect(t, Link{})
			if seed%2 == 1 {
				s.send(Knob{"failure", whileUnready})
			}
			s.send(Knob{"workers", float64(1 + seed%3)})
			for frame := range 150 {
				if frame%50 < 25 && r.IntN(2) == 0 {
					s.churn(r)
				}
				earlier := slices.Clone(s.picture(size).passing)
				s.elapse(tickMoving)
				p := s.picture(size).atRest(earlier)
				if markers := p.wantInRows(t); markers < 2 {
					t.Fatalf("frame %d has %d markers", frame, markers)
				}
				if fault := p.fault(size); fault != "" {
					t.Fatalf("in frame %d at %v, %s", frame, size, fault)
				}
				if rows := p.rows(); !slices.IsSorted(rows) {
					t.Fatalf("frame %d has the rows %q", frame, rows)
				}
			}
		})
	}
}

func TestNoTokenRestsOnALabelInTheViewOfOneKind(t *testing.T) {
	for seed, size := range rowSizes {
		r := rand.New(rand.NewPCG(uint64(seed), 2))
		s := (&shop{items: twelveWorkloads()}).connect(t, Link{Resource: []string{"pods", "apps/v1/deployments"}[seed%2]})
		s.send(Knob{"failure", float64(seed%3) / 4})
		for frame := range 100 {
			if frame%50 < 25 {
				s.churn(r)
			}
			earlier := slices.Clone(s.picture(size).passing)
			s.elapse(tickMoving)
			if fault := s.picture(size).atRest(earlier).fault(size); fault != "" {
				t.Errorf("with seed %d, in frame %d at %v, %s", seed, frame, size, fault)
				break
			}
		}
	}
}
