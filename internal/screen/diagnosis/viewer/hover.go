package viewer

import (
	"cmp"
	"strconv"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/screen/diagnosis/viewer/timechart"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// hover is the item of the timeline that is under the pointer. At most one of its IDs is set.
type hover struct {
	write     analysis.WriteID
	cause     analysis.CauseID
	reconcile analysis.ReconcileID
}

// hoverReach is how far from an item the pointer can be, in pixels.
const hoverReach = 6

// hoverAt finds the item at a position in a key's row.
func (nav *navigator) hoverAt(key analysis.KeyID, x, y float64) (h hover) {
	from, to := nav.visible()
	at, reach := nav.timeAt(x), int64(float64(to-from)*hoverReach/nav.chartWidth())
	best := reach
	closer := func(start, end int64) bool {
		distance := max(0, start-at, at-end)
		if distance > best {
			return false
		}
		best = distance
		return true
	}
	lane := timechart.LaneAt(y, key == nav.key)
	if lane == timechart.Events {
		for _, id := range nav.a.Keys[key].Causes {
			if c := &nav.a.Causes[id]; c.Call != 0 && closer(nav.a.At(c.Seq), nav.a.At(c.Seq)) {
				h.cause = id
			}
		}
		return h
	}
	for _, id := range nav.a.Between(nav.a.Keys[key].Reconciles, at-reach, at+reach) {
		r := &nav.a.Reconciles[id]
		if lane == timechart.Reconciles {
			if closer(nav.a.At(r.Start), nav.a.Until(r.End)) {
				h.reconcile = id
			}
			continue
		}
		for _, write := range nav.a.WritesOf(id) {
			if w := &nav.a.Writes[write]; closer(nav.a.At(w.Sent), nav.a.Until(cmp.Or(w.Answered, r.End))) {
				h.write = write
			}
		}
	}
	return h
}

// updateHover handles a move of the pointer. A move does not count as the user's choice.
func (nav *navigator) updateHover(msg Msg) Effect {
	var now hover
	if key, _ := strconv.Atoi(msg.Value); key > 0 && key < len(nav.a.Keys) {
		now = nav.hoverAt(analysis.KeyID(key), msg.X, msg.Y)
		if now != nav.hover {
			nav.hoverKey, nav.hoverX = analysis.KeyID(key), msg.X
		}
	}
	if now == nav.hover {
		return 0
	}
	nav.hover = now
	return Redraw
}

// tooltip describes the item under the pointer, if it is in this row. The Why panel has the same facts.
func (v *view) tooltip(row *dom.Node, key analysis.KeyID) {
	if v.hover == (hover{}) || key != v.hoverKey {
		return
	}
	side := "right:" + strconv.Itoa(int((1-v.hoverX)*v.chartWidth()))
	if v.hoverX < .5 {
		side = "left:" + strconv.Itoa(int(v.width-(1-v.hoverX)*v.chartWidth()))
	}
	tip := row.Add("div.v-tip", "").Set("style", side+"px").Flag("aria-hidden", true)
	switch r := &v.a.Reconciles[v.hover.reconcile]; {
	case v.hover.write != 0:
		action := v.x.Write(v.hover.write)
		tip.Add("b", action.Title)
		tip.Add("p", explain.Join(action.Detail, action.Site))
	case v.hover.cause != 0:
		step := v.x.Cause(v.hover.cause)[0]
		tip.Add("b", step.Title)
		tip.Add("p", step.Detail)
	default:
		tip.Add("b", explain.Join("#"+strconv.Itoa(int(r.Number)), explain.Duration(v.a.Until(r.End)-v.a.At(r.Start))))
		tip.Add("p", v.x.Outcome(v.hover.reconcile))
	}
}
