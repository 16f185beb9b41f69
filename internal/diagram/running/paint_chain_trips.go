package running

import (
	"cmp"
	"math"
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// lastBranchLag is how long after a change its token reaches the branch to the last column.
const lastBranchLag = 1100 * time.Millisecond

// showChainChanges draws the objects on their way from the API server to their rows and to the handlers.
func (p tripPainter) showChainChanges() {
	var isTaken [MaxChain]bool // a later token needs the place before the handler
	p.glowing = p.glowing[:0]
	for _, c := range slices.Backward(p.g.plan.changes) {
		age := c.age(p.g.now)
		if age < 0 {
			continue
		}
		row, index := p.rowOf(c.informer)
		way := append(p.toRow(row), pt(row.branchX, row.y))
		atBranch := p.branchLag(way)
		switch {
		case age < atBranch:
			p.showOnTrack(c, row, way, atBranch, age)
		case age < handlerLag, c.verdict != "" && !isTaken[index]:
			p.showOnTrack(c, row, []point{way[len(way)-1], pt(row.handler.X, row.y)}, handlerLag-atBranch, age-atBranch)
		}
		isTaken[index] = isTaken[index] || age > lastBranchLag
		if c.object != nil && age >= atBranch {
			p.showStoring(c, index, share(age-atBranch, cacheLag-atBranch))
		}
	}
}

// branchLag returns when a token reaches the end of its way to a branch. Until then, all tracks have the same speed.
func (p tripPainter) branchLag(way []point) time.Duration {
	last := p.rows[len(p.rows)-1]
	longest := diagram.Length(way) + last.branchX - way[len(way)-1].X
	return time.Duration(float64(lastBranchLag) * diagram.Length(way) / longest)
}

// showOnTrack draws a change on one leg of its track. It has a name if its neighbours in the train leave room for one.
func (p tripPainter) showOnTrack(c *change, row rowPlaces, leg []point, takes, elapsed time.Duration) {
	const smallest, step = 6, 4 // px; with steps, the size rarely changes
	at := along(leg, share(elapsed, takes))
	room := step * math.Floor(diagram.Length(leg)*c.room.Seconds()/takes.Seconds()/step)
	if c.object == nil {
		p.showList(c, row, at)
		return
	}
	l := dot(roleEvent, c.object, max(smallest, min(room, largestDot, p.trackPitch-1)))
	if p.arrangement == wide { // elsewhere, the tracks are too close together for labels
		l = p.inTrain(roleEvent, c.object, diagram.SmallToken, max(smallest, room), c.room)
	}
	if l.width > row.handler.X-p.watchX {
		l = l.asDot(largestDot)
	}
	l = p.versionLook(l, c)
	if at.Y == row.y { // it stays between the names of the tracks and the handler
		at.X = max(min(at.X, row.handler.X-l.width/2), min(p.watchX, at.X)+l.width/2-p.pad/2)
	}
	if elapsed >= takes {
		l.style |= asPale
		if p.arrangement == wide {
			p.showVerdict(c, pt(at.X-l.width/2-4, row.y), draw.End)
		}
	}
	p.passOnTrack(l, c.serial, at)
}

// showList draws the objects of a list, which travel together. Tracks that are close together have room only for a dot.
func (p tripPainter) showList(c *change, row rowPlaces, at point) {
	const reach = 28 // px
	if p.arrangement == wide {
		p.showChange(roleEvent, c, pt(max(min(at.X, row.handler.X-reach), p.watchX+reach), at.Y))
		return
	}
	size := p.trackPitch - 1
	p.pass(look{role: roleEvent}, c.serial, pt(min(at.X, row.handler.X-size/2), at.Y), func(canvas *draw.Canvas) {
		paintRect(canvas, around(point{}, size, size), 1, draw.Text, draw.None)
	})
}

// showStoring draws a copy of a change in the aisles between the branch and its place, where the object then glows.
func (p tripPainter) showStoring(c *change, column int, done float64) {
	const smallestGlowing = 11 // px
	cell, isDrawn := p.table.cells[c.object.key]
	if done == 1 {
		// Several glows together would hide the outline that gives the state.
		glows := isDrawn && cell.size >= smallestGlowing && c.isJustStored(p.g.now)
		if glows && !slices.Contains(p.glowing, c.object) {
			p.glowing = append(p.glowing, c.object)
			p.passPulse(roleWritten, cell.look, c.serial, cell.at)
		}
		return
	}
	row, size := p.rows[column], p.aisle-4
	to := pt(row.branchX, p.table.foldY)
	if family := p.table.rows[cmp.Or(c.owner, c.object.owner).top]; isDrawn {
		to = cell.at
	} else if family != nil {
		to = pt(min(family.ends[column].X+size/2, row.cache.Right()-size), family.ends[column].Y)
	}
	way := []point{pt(row.branchX, row.y), pt(row.branchX, to.Y), to}
	if isBehindOthers := to.X > row.name.X+p.table.marker(); isBehindOthers {
		above := to.Y - p.table.pitch/2
		way = []point{way[0], pt(row.branchX, above), pt(to.X, above), to}
	}
	at := along(way, ease(done))
	if !slices.ContainsFunc(p.table.texts, layout.Around(at, size, size).Overlaps) { // it passes behind a text
		p.passToken(p.versionLook(dot(roleStoring, c.object, size), c), c.serial, at)
	}
}
