package pipeline

import (
	"slices"
	"sort"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/wasm/draw"
)

// fifo describes the DeltaFIFO, with a column for each key, or the RealFIFO, which is one list.
func (d *description) fifo() {
	fifo := &d.s.FIFO
	engine := d.s.Engine()
	p := d.part(FIFOPart)
	title := d.title(FIFOPart, strings.TrimSuffix("zone.fifo."+engine.Name, "."))
	if engine.Trays {
		title.Runs = []draw.Run{draw.Bold("DeltaFIFO")}
	} else if engine.Name != "" {
		title.Runs = []draw.Run{draw.Bold("RealFIFO")}
	}
	list, keyless := d.deltas()
	if lane := d.station(title, list); engine.Trays {
		p.Add(d.deltasByKey(title, list, lane))
	} else {
		p.Add(lane)
	}
	p.Add(keyless...)
	d.deduplicated(p)
	d.refusal(p)
	if d.s.Refl.State == "Stopped" {
		p.Add(flow.From(layout.Compact, d.text("stage.fifo.closed")))
	}
	if fifo.Transform != "" {
		p.Add(flow.From(layout.Compact, d.transform()))
	}
	if engine.Trays && d.names("synced") {
		p.Add(d.syncFields()...)
	} else if engine.Name != "" && d.v.Plan != All && d.v.Live == nil && d.isAboutPopulation() {
		p.Add(flow.From(layout.Plain, d.population()))
	}
	showsLock := fifo.Busy && d.v.Live == nil && d.v.Plan != All && !d.inMotion
	if showsLock && engine.Unlock && !fifo.Held {
		p.Add(d.fact("stage.fifo.unlocked"))
	} else if showsLock {
		p.Add(d.fact("stage.fifo.locked"))
	}
}

// deltaRun is some neighbouring tokens of the FIFO.
type deltaRun struct {
	start  int           // the position of its first token
	deltas []state.Delta // one token each, unless it is a list
	popped bool
}

// isList reports whether the run is one ReplacedAll, which has a token for each of its objects.
func (r deltaRun) isList() bool { return len(r.deltas[0].List) > 0 }

// deltaRuns returns the contents of the FIFO in the order in which they are processed, and the number of tokens.
func (d *description) deltaRuns() (runs []deltaRun, total int) {
	add := func(deltas []state.Delta, popped bool) {
		for len(deltas) > 0 {
			n := slices.IndexFunc(deltas, func(delta state.Delta) bool { return len(delta.List) > 0 })
			if n < 0 {
				n = len(deltas)
			}
			n = max(n, 1)
			runs = append(runs, deltaRun{total, deltas[:n], popped})
			total += max(n, len(deltas[0].List))
			deltas = deltas[n:]
		}
	}
	add(d.s.FIFO.Out, true)
	add(d.s.FIFO.Tape, false)
	for _, tray := range d.s.FIFO.Trays {
		add(tray.Deltas, false)
	}
	return runs, total
}

// deltas describes the tokens of the FIFO, and a line for each ReplacedAll among them.
func (d *description) deltas() (list *flow.List, lines []flow.Block) {
	runs, total := d.deltaRuns()
	at := func(i int) (state.Delta, deltaRun) {
		run := runs[sort.Search(len(runs), func(j int) bool { return runs[j].start > i })-1]
		if !run.isList() {
			return run.deltas[i-run.start], run
		}
		ref := run.deltas[0].List[i-run.start]
		return state.Delta{Type: trace.DeltaReplacedAll, Key: ref.Key, RV: d.s.Recorder().Object(ref.Object).RV}, run
	}
	list = &flow.List{Place: FIFOPart, Total: total, Unit: "diagram.objects"}
	list.Dot = func(i int) diagram.Token {
		delta, _ := at(i)
		return d.dot(delta.Key, false)
	}
	find := func(key trace.ID) int {
		for _, run := range runs {
			if i := slices.IndexFunc(run.deltas, func(delta state.Delta) bool { return delta.Key == key }); i >= 0 {
				return run.start + i
			}
		}
		return -1
	}
	ids := map[string]int{}
	for _, i := range d.sample(total, find) {
		delta, run := at(i)
		c := d.deltaCard(delta, ids)
		c.Index = i
		c.Token.Done = run.popped && d.inMotion && d.hasStored(delta)
		if run.isList() || d.s.Engine().Trays && len(run.deltas) > 1 {
			c.Bundle = strconv.Itoa(run.start)
		}
		if run.isList() {
			c.Verb = ""
		} else if run.popped {
			c.Status = d.say("stage.fifo.out")
		}
		if run.isList() && i == run.start {
			lines = append(lines, d.listLine(run))
		}
		list.Cards = append(list.Cards, c)
	}
	pinOnce(list.Cards)
	return list, lines
}

func (d *description) deltaCard(delta state.Delta, ids map[string]int) flow.Card {
	c := d.card(numbered(ids, "delta:"+d.s.Text(delta.Key)+"@"+delta.RV+":"+draw.Int(delta.Type)), delta.Key)
	c.Verb = DeltaName(delta)
	c.Which = trace.Number(delta.RV)
	if delta.Key != 0 {
		c.Version = d.version("@" + draw.Plain(delta.RV))
	} else if c.Pinned = d.subjects[FIFOPart]; c.Which != 0 {
		c.Version = "rv " + draw.Plain(delta.RV)
	}
	c.Token.Crossed = delta.Type == trace.DeltaDeleted
	c.Token.Hollow = delta.Unknown
	return c
}

// hasStored reports whether the current Pop has already applied a delta to the Indexer.
func (d *description) hasStored(delta state.Delta) bool {
	for _, e := range slices.Backward(d.events) {
		isPut := e.Op == trace.StorePut && e.RV() == trace.Number(delta.RV)
		isDelete := e.Op == trace.StoreDel && delta.Type == trace.DeltaDeleted
		if e.Op == trace.FIFOBegin {
			break
		}
		if e.Key == delta.Key && (isPut || isDelete) {
			return true
		}
	}
	return false
}

// listLine names a ReplacedAll, whose objects share an outline in the lane.
func (d *description) listLine(run deltaRun) flow.Block {
	line := d.text("diagram.fifo.list", "rv", d.brief(run.deltas[0].RV))
	if run.popped {
		line.Runs = append(line.Runs, draw.Inked(" "+d.say("stage.fifo.out"), draw.Text2))
	}
	if d.inMotion { // the layout can lack its width
		return flow.Func(func(f *flow.Flow) {
			if f.Level > layout.Count && line.Width(f) <= f.Room.W {
				line.Set(f)
			}
		})
	}
	return line
}

// isAboutPopulation reports whether the chapter stops while the initial list is on its way.
func (d *description) isAboutPopulation() bool {
	wasSynced := d.Prev != nil && d.Prev.FIFO.Synced
	isOnItsWay := func(step Step) bool {
		return !step.inMotion && step.State.Refl.Lists+step.State.Refl.Watches > 0 && !step.State.FIFO.Synced
	}
	return !wasSynced && d.inChapter(isOnItsWay)
}

// DeltaName returns the type of a delta, or "tombstone" for a delete whose final state is unknown.
func DeltaName(delta state.Delta) string {
	if delta.Unknown {
		return "tombstone"
	}
	return trace.DeltaNames[min(int(delta.Type), len(trace.DeltaNames)-1)]
}

// numbered returns id, with a number if it is already in use.
func numbered(ids map[string]int, id string) string {
	ids[id]++
	if ids[id] > 1 {
		return id + "#" + strconv.Itoa(ids[id])
	}
	return id
}

// align gives the labels of rows one width.
func (d *description) align(labels []*flow.Text) {
	widest := 0.0
	for _, label := range labels {
		widest = max(widest, draw.Width(label.Runs, d.style.Size))
	}
	for _, label := range labels {
		label.MinW = widest
	}
}

// population says how much of the initial list has been processed.
func (d *description) population() *flow.Text {
	switch fifo := &d.s.FIFO; {
	case fifo.Synced:
		return d.text("stage.fifo.synced")
	case fifo.Populated && fifo.Left == 0: // a DeltaFIFO counts a key before it processes the key
		return d.text("stage.fifo.last")
	case fifo.Populated:
		return d.text("stage.fifo.left", "n", draw.Int(fifo.Left))
	}
	return d.text("stage.fifo.populating")
}

// transform says what happens to each object on its way into the FIFO.
func (d *description) transform() *flow.Text {
	var effects []string
	for word := range strings.FieldsSeq(draw.Plain(d.s.FIFO.Transform)) {
		verb, path, _ := strings.Cut(word, "=")
		path, value, _ := strings.Cut(path, "=")
		effects = append(effects, d.say("stage.transform."+verb, "field", path[strings.LastIndexByte(path, '.')+1:], "v", value))
	}
	return &flow.Text{Runs: rich(d.say("stage.transform") + " " + strings.Join(effects, d.say("join.list")))}
}

// refusal adds the object that the transform failed for in this step.
func (d *description) refusal(p *flow.Part) {
	fifo := &d.s.FIFO
	if fifo.Refusals == 0 || d.Prev != nil && fifo.Refusals <= d.Prev.FIFO.Refusals {
		return
	}
	effect := "stage.refused.event"
	switch fifo.Refused.How {
	case trace.CaseList:
		effect = "stage.refused.list"
	case trace.CaseStreaming:
		effect = "stage.refused.streaming"
	}
	line := fault(draw.Bold(d.name(fifo.Refused.Key)), draw.Regular("@"+draw.Int(fifo.Refused.RV)+": "+d.say(effect)))
	line.ID = "refused:" + d.s.Text(fifo.Refused.Key)
	p.Add(line)
}

// ListRemains reports whether the FIFO still holds a part of a list that it hands over piece by piece.
func ListRemains(s *state.State) bool {
	if s.Engine().Atomic {
		return false
	}
	fromList := func(d state.Delta) bool { return d.Type == trace.DeltaReplaced || d.Unknown }
	return slices.ContainsFunc(s.FIFO.Tape, fromList) ||
		slices.ContainsFunc(s.FIFO.Trays, func(t state.Tray) bool { return slices.ContainsFunc(t.Deltas, fromList) })
}

// inFIFO names the first versions in the FIFO that are not stored, and counts the others.
func (d *description) inFIFO(most int) string {
	var names []string
	total := 0
	object := func(key trace.ID, rv string) {
		if stored, ok := d.s.Store.Get(key); ok && d.s.Recorder().Object(stored.Object).RV == rv {
			return
		}
		total++
		if total <= most {
			names = append(names, d.name(key)+"@"+d.brief(rv))
		}
	}
	add := func(deltas []state.Delta) {
		for _, delta := range deltas {
			if delta.Key != 0 {
				object(delta.Key, delta.RV)
			}
			for _, ref := range delta.List {
				object(ref.Key, d.s.Recorder().Object(ref.Object).RV)
			}
		}
	}
	add(d.s.FIFO.Out)
	add(d.s.FIFO.Tape)
	for _, t := range d.s.FIFO.Trays {
		add(t.Deltas)
	}
	if total > most {
		names = append(names, d.say("diagram.more", "n", draw.Number(total-most)))
	}
	return strings.Join(names, d.say("join.list"))
}
