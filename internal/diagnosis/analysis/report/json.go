package report

import (
	"io"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
)

// These types are the part of the output of --json that only a recording has.
type (
	jsonCounts struct {
		Reconciles  int    `json:"reconciles"`
		Unexplained int    `json:"unexplained"`
		Events      uint64 `json:"events"`
		Dropped     int64  `json:"dropped"`
		Gaps        int    `json:"gaps"`
	}
	jsonProcess struct {
		Name string `json:"name,omitempty"`
		trace.Process
		jsonCounts
		Seconds   float64        `json:"seconds"`
		Truncated bool           `json:"truncated"`
		Links     map[string]int `json:"links"`
		Notices   []string       `json:"notices,omitempty"`

		Inconsistent int           `json:"inconsistent,omitempty"`
		Provoked     *jsonProvoked `json:"provoked,omitempty"`
		jsonOverview
	}
	jsonController struct {
		Name       string        `json:"name"`
		Process    int           `json:"process"`
		Reconciles int           `json:"reconciles"`
		Failed     int           `json:"failed"`
		Keys       int           `json:"keys"`
		Workers    int           `json:"workers"`
		Triggers   []jsonTrigger `json:"triggers"`
		Errors     []jsonError   `json:"errors,omitempty"`
	}
	jsonTrigger struct {
		Kind       string `json:"kind"`
		Source     string `json:"source,omitempty"`
		Resource   string `json:"resource,omitempty"`
		Label      string `json:"label"`
		Reconciles int    `json:"reconciles"`
	}
	jsonEvidence struct {
		Confidence  string        `json:"confidence"`
		Count       int           `json:"count"`
		At          float64       `json:"at"`
		Seconds     float64       `json:"seconds,omitempty"`
		KeyCount    int           `json:"keyCount,omitempty"`
		Keys        []string      `json:"keys,omitempty"`
		Reconcile   uint32        `json:"reconcile,omitempty"`
		ReconcileID string        `json:"reconcileID,omitempty"`
		Resource    string        `json:"resource,omitempty"`
		Object      string        `json:"object,omitempty"`
		Paths       []string      `json:"paths,omitempty"`
		Site        string        `json:"site,omitempty"`
		Error       string        `json:"error,omitempty"`
		Stack       []trace.Frame `json:"stack,omitempty"`
		Lines       []string      `json:"lines,omitempty"`
		Steps       []JSONStep    `json:"steps,omitempty"`
	}
)

// JSON prints the whole report as one JSON object.
func (r *Report) JSON(w io.Writer) error { return r.Document().JSON(w, r, nil) }

func (r *Report) addProcesses(out *jsonReport) {
	for _, s := range r.Teller().Unfinished() {
		out.Unfinished = append(out.Unfinished, briefJSON(s))
	}
	for i, p := range r.Processes {
		x, process := explain.New(p.Analysis, r.Lang), p.describe()
		process.jsonOverview = p.overviewJSON(x, p.overviewOnce())
		process.Provoked = r.provokedJSON(p)
		out.Processes = append(out.Processes, process)
		out.jsonCounts = jsonCounts{out.Reconciles + process.Reconciles, out.Unexplained + process.Unexplained,
			out.Events + process.Events, out.Dropped + process.Dropped, out.Gaps + process.Gaps}
		for id, c := range p.Controllers {
			if id == 0 || c.Hidden {
				continue
			}
			triggers := []jsonTrigger{}
			for _, t := range p.TriggersOf(c.Reconciles) {
				trigger := jsonTrigger{Kind: t.Kind.String(), Label: x.Trigger(t), Reconciles: t.Count}
				if t.Kind == analysis.ByEvent {
					trigger.Source, trigger.Resource = t.Source.String(), p.Rec.Components()[t.Informer].Resource
				}
				triggers = append(triggers, trigger)
			}
			out.Controllers = append(out.Controllers, jsonController{c.Name, i, len(c.Reconciles), p.failures(c.Reconciles), len(c.Keys), c.Workers, triggers,
				p.errorsJSON(analysis.ControllerID(id))})
		}
	}
}

func seconds(ns int64) float64 { return float64(ns) / 1e9 }

func (p *Process) describe() jsonProcess {
	out := jsonProcess{Name: p.Name, Process: p.Rec.Process, Seconds: seconds(p.End()), Truncated: p.Truncated, Inconsistent: p.Inconsistent(), Links: map[string]int{},
		jsonCounts: jsonCounts{len(p.Reconciles) - 1, p.Unexplained(), p.Rec.Len(), p.Dropped, p.Outages()}}
	var links [analysis.Exact + 1]int
	for id := range p.Causes {
		if p.Causes[id].Reconcile != 0 {
			links[p.Link(analysis.CauseID(id)).Confidence]++
		}
	}
	for confidence, n := range links {
		out.Links[analysis.Confidence(confidence).String()] = n
	}
	for _, notice := range p.Notices {
		out.Notices = append(out.Notices, p.Rec.Text(notice))
	}
	return out
}

func (p *Process) subject(f analysis.Finding, t evidence.Finding) Subject {
	r := &p.Reconciles[f.Reconcile]
	e := jsonEvidence{Confidence: f.Confidence.String(), Count: f.Count, At: seconds(p.At(f.Seq)), Seconds: seconds(f.Duration), KeyCount: f.Keys,
		Reconcile: r.Number, ReconcileID: p.Rec.Text(r.ID), Resource: p.Rec.Components()[p.Subject(f)].Resource, Object: p.Rec.Text(p.Writes[f.Write].Object),
		Paths: f.Paths, Site: position(p.Frame(f.Site)), Error: p.Rec.Text(f.Error), Stack: p.Rec.Frames(f.Stack)}
	e.Lines, e.Steps = Steps(t)
	for _, k := range f.Affected {
		e.Keys = append(e.Keys, p.KeyName(k))
	}
	return Subject{p.Controllers[f.Controller].Name, p.KeyName(f.Key), e}
}
