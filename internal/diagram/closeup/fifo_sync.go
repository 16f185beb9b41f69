package closeup

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// syncFieldsH is the height of the row with the fields that HasSynced reads, px.
const syncFieldsH = 30.0

const methodHasSynced = "HasSynced"

// isAboutSync reports whether a step asks if the FIFO has synced, or ends while the first list is being popped.
// A Replace that finds known objects stands for a relist, in which the count plays no part.
func isAboutSync(s *sheet) bool {
	isNamed := slices.Contains(strings.Split(strings.TrimPrefix(s.step.Subject, "!"), ","), "synced")
	isFirstList := s.state.FIFO.Left > 0 && len(s.step.Prev.Store.Items) == 0
	return isNamed || isFirstList || s.directCall().Method == methodHasSynced
}

// paintSyncFields paints those fields from the right of a row. A field is lit if the step has changed or read it.
func paintSyncFields(s *sheet, row layout.Rect) {
	now, before := &s.state.FIFO, &s.step.Prev.FIFO
	isRead := s.directCall().Method == methodHasSynced
	right := row.Right() - 1
	field := func(name, value, widest string, hasChanged bool) {
		w := s.width(draw.Regular(name+"  "), draw.Bold(widest)) + pad
		r := layout.Rect{X: right - w, Y: row.Y + 4, W: w, H: row.H - 6}
		s.plate(r, 6, plate{lit: isRead || hasChanged})
		s.label(r.Centre(), draw.Middle, draw.Regular(name+"  "), draw.Bold(value))
		right = r.X - pad/2
	}
	field("initialPopulationCount", draw.Int(now.Left), draw.Int(max(10, now.Left)), now.Left != before.Left)
	field("populated", strconv.FormatBool(now.Populated), "false", now.Populated != before.Populated)
}
