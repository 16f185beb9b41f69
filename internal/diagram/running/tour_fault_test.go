package running

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/motiontest"
)

var CheckLabels = checkLabels

// TourFault is FrameFault for the last frame of a tour. Only a stand-in for a set may show a key twice.
func TourFault(g *Graph, frame []draw.Shape) string {
	p := g.painter
	zones := map[Part]string{DirtyPart: diagram.DirtyZone, ProcessingPart: diagram.ProcessingZone, HeapPart: diagram.HeapZone}
	for part, zone := range zones {
		if isDrawn := motiontest.Zone(frame, zone).W > 0; isDrawn != p.has(part) {
			return fmt.Sprintf("%s is drawn: %t", zone, isDrawn)
		}
	}
	faults := []string{
		countFault(frame, "lane", p.sets.Lane, p.sets.Lane.Inset(layout.Insets{Left: -1, Right: -1, Top: -lineH, Bottom: -2 * lineH})),
		gridFault(frame, "zone:server"), gridFault(frame, "zone:store"), nameFault(frame), remarkFault(p, frame),
	}
	if p.has(HeapPart) {
		faults = append(faults, countFault(frame, "heap", p.sets.Heap, p.sets.Heap))
	}
	if key := motiontest.Twice(frame, p.sets.Dirty, p.sets.Processing); key != "" && p.has(min(max(p.part, QueuePart), ProcessingPart)) {
		faults = append(faults, key+" is in the sets twice")
	}
	return cmp.Or(faults...)
}

// remarkFault compares the remark with the tokens.
func remarkFault(p *painter, frame []draw.Shape) string {
	r, inLane := p.said, bodies(frame, p.sets.Lane)
	drawn, stated := 0, r.n
	switch r.id {
	case "slow.handler":
		drawn = len(inLane)
		if p.line.scale > 1 { // countFault compares this count with the dots
			drawn = p.line.drawn
		}
	case "ahead":
		var first draw.Shape
		for _, body := range inLane {
			if body.Key == r.key && body.X > first.X {
				first = body
			}
		}
		if first.H < diagram.SmallToken { // dots stand in columns
			return ""
		}
		drawn = len(slices.DeleteFunc(inLane, func(s draw.Shape) bool { return s.X <= first.X }))
	case "twice":
		stated = 2
		drawn = len(slices.DeleteFunc(bodies(frame, p.sets.Processing), func(s draw.Shape) bool { return s.Key != r.key }))
	default:
		return ""
	}
	if drawn != stated {
		return fmt.Sprintf("the remark is %q, but %d are drawn", p.saidWords, drawn)
	}
	return ""
}
