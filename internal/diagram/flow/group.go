package flow

import (
	"github.com/informerscope/informerscope/internal/canvas/draw"
)

// Group is a table with a row for each index value or informer. The rows that it does not draw
// are counted.
type Group struct {
	Rows      []Row
	Total     int    // the number of rows, which can exceed len(Rows)
	Unit      string // the message that counts the rows; with ".more" appended, it counts the hidden ones
	OneOfMany bool   // other groups share its part, so even a single row gets only one line

	counts map[int]*Text // by the number of hidden rows
}

// Row is a row of a group.
type Row struct {
	Block
	Pinned bool // it is drawn before any other row
	Ghost  bool // it was deleted in this step, and is not a part of Total
}

// Set places the group.
func (g *Group) Set(f *Flow) {
	free := f.limit()
	if free > 0 && free == g.Total-1 {
		free++ // the count would take the place of the last row
	}
	showPinned := free > 0 || f.Subject
	for _, row := range g.Rows {
		if row.Pinned {
			free--
		}
	}
	hidden := g.Total
	for _, row := range g.Rows {
		if f.giveUpAt > 0 && f.y > f.giveUpAt {
			return
		}
		shown := showPinned
		if !row.Pinned {
			shown = free > 0
			free--
		}
		if !shown {
			continue
		}
		f.afterCards = f.x > 0
		if f.x > 0 {
			f.Space(lineGap)
		}
		f.Break()
		isSubject := row.Pinned && f.Subject // it keeps all the lines of the level
		f.inGroup = (g.Total > 1 || g.OneOfMany) && !isSubject
		row.Set(f)
		if !row.Ghost {
			hidden--
		}
	}
	f.inGroup = false
	if hidden == 0 {
		return
	}
	f.Hidden += hidden
	if g.Total <= len(g.Rows) { // a missing row is worse than a smaller token
		f.Omitted++
	}
	if hidden < g.Total {
		f.Break()
	}
	count := g.count(f, hidden)
	f.Ask(count.Width(f), 0, 0) // a count stays in one line
	count.Set(f)
}

func (g *Group) count(f *Flow, hidden int) *Text {
	if g.counts[hidden] == nil {
		key := g.Unit
		if hidden < g.Total {
			key += ".more"
		}
		if g.counts == nil {
			g.counts = map[int]*Text{}
		}
		label := draw.Run{Text: f.Style.Count(key, hidden), Bold: true, Ink: draw.Text2}
		g.counts[hidden] = &Text{Runs: []draw.Run{label}, ID: MorePrefix + f.Zone}
	}
	return g.counts[hidden]
}
