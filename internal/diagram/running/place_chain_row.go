package running

import (
	"math"
	"slices"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/health"
	"github.com/informerscope/informerscope/wasm/draw"
)

// rowDetail is one way to fill the cache of a row.
type rowDetail struct {
	families int // that have names; the others are dots
	form     nameForm
	isBrief  bool // the notes are short
	failing  int  // objects of the other families that also have a name
}

// The values of rowDetail.families that are no count.
const (
	allFamilies   = math.MaxInt
	ownedFamilies = math.MaxInt - 1 // all but the objects without a top owner
)

// rowDetails are tried in turn, until the objects fit.
var rowDetails = []rowDetail{
	{allFamilies, wholeName, false, 0},
	{allFamilies, ownerAndSuffix, false, 0},
	{allFamilies, ownerAndSuffix, true, 0},
	{allFamilies, onlySuffix, true, 0},
	{allFamilies, onlyTag, true, 0},
	{ownedFamilies, onlyTag, true, 1},
	{mostInFocus, ownerAndSuffix, true, 2},
	{mostInFocus, onlyTag, true, 2},
	{2, ownerAndSuffix, true, 2},
	{2, onlySuffix, true, 1},
	{1, ownerAndSuffix, false, 1},
	{1, onlySuffix, true, 1},
	{1, onlyTag, true, 1},
	{1, onlySuffix, true, 0},
	{1, onlyTag, true, 0},
	{0, onlySuffix, true, 1},
	{0, onlyTag, true, 1},
	{0, onlyTag, true, 0},
}

// rowLayout is the places of a row's objects.
type rowLayout struct {
	cells []rowCell
	notes []rowNote
	scale int // objects per dot
}

// namedRun is the objects of one family that have a name.
type namedRun struct {
	members  []*object
	isOthers bool // they have no top owner, and follow objects that have one
}

type rowNote struct {
	runs []draw.Run
	at   point
}

// The measures of a row, px.
const (
	linePitch = diagram.SmallToken + 3
	tokenGap  = 5
	familyGap = 14
	idleDot   = 10
)

// layOutRow places the objects of a row, and reports whether they fit.
func (p *painter) layOutRow(c *draw.Canvas, index int, focus []*family, d rowDetail, area rect) (placed rowLayout, fits bool) {
	named, dots, fits := p.splitRow(index, focus, d)
	if !fits {
		return placed, false
	}
	namedArea := area
	if dots > 0 {
		namedArea.W -= min(area.W*0.3, familyGap+math.Ceil(float64(dots)/math.Floor(area.H/idleDot))*idleDot)
	}
	right, fits := p.flow(c, &placed, named, d, namedArea)
	if !fits {
		return placed, false
	}
	if len(named) > 0 {
		area = area.Inset(layout.Insets{Left: right + familyGap - area.X})
	}
	p.placeDots(&placed, index, dots, d, area)
	return placed, true
}

// splitRow returns the objects that get a name, by family, and the number of the others.
func (p *painter) splitRow(index int, focus []*family, d rowDetail) (named []namedRun, dots int, fits bool) {
	count, failing := 0, d.failing
	for _, f := range p.g.chain.families {
		members := p.drawnOf(f.members[index], d)
		isOwned := d.families == ownedFamilies && f.key != ""
		isNamed := d.families == allFamilies || isOwned || slices.Contains(focus[:min(len(focus), d.families)], f)
		if isNamed && len(members) > 0 {
			if count += len(members); count > maxNamed {
				return nil, 0, false
			}
			named = append(named, namedRun{byRevision(members), f.key == "" && len(named) > 0})
			continue
		}
		dots += len(members)
		for i := 0; i < len(members) && failing > 0; i++ {
			if o := members[i]; o.cached && o.facts.State == health.Failing {
				named = append(named, namedRun{members: members[i : i+1]})
				failing--
				dots--
			}
		}
	}
	return named, dots, true
}

// drawnOf leaves out the earlier revisions without Pods if the row is crowded. Its heading counts them.
func (p *painter) drawnOf(members []*object, d rowDetail) []*object {
	if d == rowDetails[0] || !slices.ContainsFunc(members, p.isIdle) {
		return members
	}
	return slices.DeleteFunc(slices.Clone(members), p.isIdle)
}

// flow places tokens and their notes like words, and returns the right end of the longest line.
func (p *painter) flow(c *draw.Canvas, placed *rowLayout, families []namedRun, d rowDetail, area rect) (right float64, fits bool) {
	lines := max(1, math.Floor((area.H+1)/linePitch))
	pitch := min(math.Floor(area.H/lines), linePitch+11)
	x, line := area.X, 0.0
	middleOf := func(line float64) float64 { return math.Round(area.Centre().Y + (line+0.5-lines/2)*pitch) }
	var drained []string
	for _, run := range families {
		members := run.members
		if others := draw.Regular(c.Msg("running.row.others")); run.isOthers { // their grey must not be the only sign
			w := diagram.TextWidth(diagram.TagSize, others) + tokenGap
			if x+w+diagram.SmallToken > area.Right() {
				x, line = area.X, line+1
			}
			placed.notes = append(placed.notes, rowNote{[]draw.Run{others}, pt(x, middleOf(line))})
			x += w
		}
		for i, o := range members {
			l := p.chainLook(o, diagram.SmallToken, p.widthOf(o, d.form))
			var runs []draw.Run
			if p.isIdle(o) {
				l.size, l.width = idleDot, idleDot
			} else if isLast := i+1 == len(members); isLast || !saysTheSame(o, members[i+1]) {
				runs = p.noteOf(c, o, d.isBrief)
			}
			if node := o.facts.Node; o.facts.Evicted && len(runs) > 0 { // a drain evicts Pods of many owners
				if slices.Contains(drained, node) {
					runs = nil
				}
				drained = append(drained, node)
			}
			w := l.width
			if len(runs) > 0 {
				w += noteGap(o) + diagram.TextWidth(diagram.TagSize, runs...) + 2
			}
			if x+w > area.Right() {
				x, line = area.X, line+1
			}
			if line >= lines || w > area.W {
				return 0, false
			}
			y := middleOf(line)
			placed.cells = append(placed.cells, rowCell{l, pt(x+l.width/2, y)})
			if len(runs) > 0 {
				placed.notes = append(placed.notes, rowNote{runs, pt(x+l.width+noteGap(o), y)})
			}
			right = max(right, x+w)
			x += w + tokenGap
		}
		x += familyGap - tokenGap
	}
	return right, true
}

// noteGap returns the space between a token and its note, which leaves room for a badge.
func noteGap(o *object) float64 {
	if state := o.facts.State; o.cached && (state == health.Ready || state == health.NotReady) {
		return 6
	}
	return 9
}

// placeDots places the objects without a name. If each dot stands for several, one that is not ready stands for them.
func (p *painter) placeDots(placed *rowLayout, index, dots int, d rowDetail, area rect) {
	const mostDots = 240
	if dots == 0 {
		return
	}
	isNamed := map[*object]bool{}
	for _, cell := range placed.cells {
		isNamed[cell.object] = true
	}
	grid := diagram.FitGrid(area, min(dots, mostDots), largestDot-2, p.dotPitch())
	placed.scale = max(grid.ScaleFor(dots), (dots+mostDots-1)/mostDots)
	sample, seen := make([]*object, 0, dots/placed.scale+1), 0
	for _, f := range p.g.chain.families {
		members := p.drawnOf(f.members[index], d)
		if !slices.ContainsFunc(members, func(o *object) bool { return !isNamed[o] }) {
			continue
		}
		for _, o := range members {
			if o.facts.State == health.Failing && isNamed[o] {
				continue
			}
			if last := len(sample) - 1; seen%placed.scale == 0 {
				sample = append(sample, o)
			} else if urgency(o) > urgency(sample[last]) {
				sample[last] = o
			}
			seen++
		}
	}
	rows := (len(sample) + grid.Columns - 1) / grid.Columns
	grid.Area.Y += math.Floor(max(0, area.H-float64(rows)*grid.Pitch) / 2)
	var failing []rowCell // on top, because their marks are larger than a dot
	for i, o := range sample {
		cell := rowCell{p.chainLook(o, grid.TokenSize(p.token), 0), grid.At(i)}
		if o.facts.State == health.Failing {
			failing = append(failing, cell)
		} else {
			placed.cells = append(placed.cells, cell)
		}
	}
	placed.cells = append(placed.cells, failing...)
}

func urgency(o *object) int {
	switch o.facts.State {
	case health.Failing:
		return 2
	case health.NotReady:
		return 1
	}
	return 0
}
