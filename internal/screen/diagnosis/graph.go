package diagnosis

import (
	"cmp"
	"encoding/json"

	"github.com/informerscope/informerscope/internal/diagram/replay"
	"github.com/informerscope/informerscope/internal/figure/clipfile"
	"github.com/informerscope/informerscope/internal/screen/diagnosis/graphtab"
)

// serveGraph answers the requests of web/viewer/graph.js, and those that save a clip. It returns false for other messages.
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
	case graphtab.SaveClip:
		a.startClip(g, m.Value)
	case "clip-next":
		if int(m.X) == a.clip {
			a.drawClip(g.ClipJob())
		}
	case "clip-end":
		if int(m.X) == a.clip {
			g.EndClip(m.Value)
			a.reply.Redraw = true
		}
	default:
		return false
	}
	return true
}

// startClip asks the host to encode a clip that looks like the screen.
func (a *App) startClip(g *graphtab.Model, format string) {
	o := clipfile.Options{Format: format, Lang: a.lang(), Theme: a.place.Theme}
	if format == clipfile.HTML {
		o.Theme = cmp.Or(o.Theme, "auto")
	} else if a.page.Dark {
		o.Theme = cmp.Or(o.Theme, "dark")
	}
	if a.page.Phone && format != clipfile.HTML {
		o.Size = clipfile.Phone
	}
	if job := g.StartClip(o); job != nil {
		a.clip++
		size, _ := json.Marshal(map[string]float64{"width": job.W, "height": job.H}) // both are finite
		a.emit(Effect{Type: clipEffect, Value: string(size), How: format, N: a.clip})
	}
	a.redraw()
}

// drawClip answers with the next drawing. The reply is unused if the clip was cancelled.
func (a *App) drawClip(job *clipfile.Job) {
	if job == nil {
		a.reply.Redraw = true
		return
	}
	before := job.Percent()
	content, stays, percent, ok := job.Next()
	about, _ := json.Marshal(map[string]any{"ms": stays.Seconds() * 1000, "done": !ok, "file": job.File}) // it has only plain values
	a.reply.Used, a.reply.Redraw = true, percent != before
	a.reply.Value, a.reply.Data = string(about), []byte(content)
}
