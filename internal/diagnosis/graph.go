package diagnosis

import (
	"encoding/json"

	"github.com/informerscope/informerscope/internal/diagnosis/graphtab"
	"github.com/informerscope/informerscope/internal/diagram/replay"
)

// serveGraph answers the requests of web/viewer-graph.js. It returns false for other messages.
func (a *App) serveGraph(m Msg) bool {
	g := a.viewer.Graph()
	if g == nil || a.viewer.Hidden {
		return false
	}
	switch m.Action {
	case "graph-frame":
		var r graphtab.Request
		if json.Unmarshal([]byte(m.Value), &r) == nil && r.W > 0 && r.H > 0 {
			r.Lang, r.Palette = a.lang(), a.palette()
			a.reply.Data, a.reply.Redraw = g.Frame(r)
			a.reply.Used = true
		}
	case "graph-point":
		a.reply.Used = g.TargetAt(m.X, m.Y) != replay.Target{}
	default:
		return false
	}
	return true
}
