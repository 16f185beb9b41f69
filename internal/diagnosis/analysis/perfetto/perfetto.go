// Package perfetto writes analyses in the Trace Event Format, for ui.perfetto.dev. Reconciles, writes and
// handler calls are slices, and causes are flow arrows between them.
package perfetto

import (
	"bufio"
	"cmp"
	"encoding/json"
	"io"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

// Process is one program in the output.
type Process struct {
	*analysis.Analysis
	Name   string
	Offset int64 // its start after that of the first process, in ns
}

type entry struct {
	Name     string            `json:"name"`
	Category string            `json:"cat,omitempty"`
	Phase    string            `json:"ph"`
	At       float64           `json:"ts"` // µs
	Duration float64           `json:"dur,omitempty"`
	PID      int               `json:"pid"`
	TID      int               `json:"tid"`
	ID       int               `json:"id,omitempty"`
	Binding  string            `json:"bp,omitempty"`
	Args     map[string]string `json:"args,omitempty"`
}

// lane is one row of a track. Slices in a row cannot overlap.
type lane struct {
	tid  int
	free int64
}

// anchor is where arrows attach to a slice.
type anchor struct {
	tid int
	at  int64
}

type writer struct {
	Process
	w                *bufio.Writer
	err              error
	pid, tids, flows int
	separator        string
	lanes            map[string][]lane
}

// Write writes the processes as one JSON object.
func Write(out io.Writer, processes ...Process) error {
	w := &writer{w: bufio.NewWriter(out), separator: "\n"}
	_, w.err = w.w.WriteString(`{"displayTimeUnit":"ms","traceEvents":[`)
	w.tids = len(processes) // Perfetto takes a thread whose id equals a pid for a main thread
	for i, p := range processes {
		w.Process, w.pid, w.lanes = p, i+1, map[string][]lane{}
		w.put(entry{Name: "process_name", Phase: "M", Args: args("name", p.Name)})
		w.process()
	}
	_, _ = w.w.WriteString("\n]}\n") // Flush reports the error
	return cmp.Or(w.err, w.w.Flush())
}

func (w *writer) put(e entry) {
	if w.err != nil {
		return
	}
	e.PID = w.pid
	var line []byte
	if line, w.err = json.Marshal(e); w.err == nil {
		_, w.err = w.w.WriteString(w.separator + string(line))
	}
	w.separator = ",\n"
}

// args makes a map of name and value pairs, without the empty values.
func args(pairs ...string) map[string]string {
	m := map[string]string{}
	for i := 0; i < len(pairs); i += 2 {
		if pairs[i+1] != "" {
			m[pairs[i]] = pairs[i+1]
		}
	}
	return m
}

// time returns when an event happened, or the end for 0. Simulated steps take no time, so each of their
// events gets 1 µs.
func (w *writer) time(seq analysis.Seq) int64 {
	at := w.Offset + w.Until(seq)
	if w.Rec.Process.Start == "" {
		at += 1000 * int64(cmp.Or(uint64(seq), w.Rec.Len()))
	}
	return at
}

// slice writes a slice to the first free row of a track.
func (w *writer) slice(track, category, name string, from, to analysis.Seq, details map[string]string) anchor {
	const shortest = 4 // ns; leaves room for an anchor inside, even after rounding
	start := w.time(from)
	end, lanes, i := max(w.time(to), start+shortest), w.lanes[track], 0
	for i < len(lanes) && lanes[i].free >= start {
		i++
	}
	if i == len(lanes) {
		w.tids++
		lanes = append(lanes, lane{tid: w.tids})
		w.lanes[track] = lanes
		w.put(entry{Name: "thread_name", Phase: "M", TID: w.tids, Args: args("name", track)})
	}
	lanes[i].free = end
	w.put(entry{Name: name, Category: category, Phase: "X", TID: lanes[i].tid, At: float64(start) / 1e3, Duration: float64(end-start) / 1e3, Args: details})
	return anchor{lanes[i].tid, start + shortest/2}
}

func (w *writer) flow(name string, confidence analysis.Confidence, from, to anchor) {
	if from.tid == 0 || to.tid == 0 || confidence == analysis.Unknown {
		return
	}
	w.flows++
	w.put(entry{Name: name, Category: confidence.String(), Phase: "s", ID: w.flows, TID: from.tid, At: float64(from.at) / 1e3})
	w.put(entry{Name: name, Category: confidence.String(), Phase: "f", ID: w.flows, TID: to.tid, At: float64(to.at) / 1e3, Binding: "e"})
}

func (w *writer) process() {
	text := w.Rec.Text
	reconciles, writes, calls := make([]anchor, len(w.Reconciles)), make([]anchor, len(w.Writes)), make([]anchor, len(w.Calls))
	for id := 1; id < len(reconciles); id++ {
		r := &w.Reconciles[id]
		reconciles[id] = w.slice(w.Controllers[w.Keys[r.Key].Controller].Name+" worker", "reconcile", w.KeyName(r.Key), r.Start, r.End,
			args("number", strconv.Itoa(int(r.Number)), "reconcileID", text(r.ID), "result", r.Outcome.String(), "error", text(r.Error)))
	}
	for id := 1; id < len(writes); id++ {
		write := &w.Writes[id]
		effect, _ := w.Effect(analysis.WriteID(id))
		writes[id] = w.slice(w.Rec.Components()[write.Resource].Resource+" writes", "write", write.Method()+" "+text(write.Object), write.Sent, cmp.Or(write.Answered, write.Sent),
			args("subresource", text(write.Subresource), "code", strconv.Itoa(int(write.Code)), "effect", effect.String(), "error", text(write.Error), "site", w.Site(write.Site)))
		w.flow("write", analysis.Exact, reconciles[write.Reconcile], writes[id])
	}
	for id := 1; id < len(calls); id++ {
		c := &w.Calls[id]
		track := strings.TrimSpace(w.Rec.Components()[w.Rec.ComponentOf(c.Listener)].Resource + " handler " + w.Rec.Parts()[c.Listener].Name)
		calls[id] = w.slice(track, "handler", c.Type.String()+" "+text(c.Object), c.Start, cmp.Or(c.End, c.Start),
			args("kind", c.Kind.String(), "changed", strings.Join(w.Paths(c.Change), ", "), "filteredBy", text(c.FilteredBy)))
		if write, confidence := w.Writer(c.Change); c.Kind == analysis.ByEvent {
			w.flow("watch", confidence, writes[write], calls[id])
		}
	}
	for _, c := range w.Causes {
		from := cmp.Or(calls[c.Call], reconciles[c.From])
		if c.Kind == analysis.ByAdd && c.From == 0 {
			from = w.slice("direct Add", "add", "Add "+w.KeyName(c.Key), c.Seq, c.Seq, args("site", w.Site(c.Site)))
		}
		w.flow(c.Kind.String(), c.Confidence, from, reconciles[c.Reconcile])
	}
	for id, c := range w.Controllers {
		for from, to := range w.Pauses(analysis.ControllerID(id)) {
			w.slice(c.Name+" queue", "pause", "paused", from, to, nil)
		}
	}
	for _, gap := range w.Gaps {
		w.slice("missing events", "gap", text(gap.Reason), max(gap.Seq-1, 1), gap.Seq, nil)
	}
}
