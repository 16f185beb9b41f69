package report

import (
	"io"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/story"
)

// These types are the output of why --json.
type (
	jsonWhy struct {
		Key     string      `json:"key"`
		Keys    []jsonKey   `json:"controllers"`
		Changes []jsonLine  `json:"changes"` // of an object that is no key
		Writes  []jsonLine  `json:"writes"`  // to an object that is no key and was never cached
		Ignored []jsonCause `json:"ignored"`
		Test    *jsonTest   `json:"test,omitempty"`
		Field   *jsonField  `json:"field,omitempty"`
		Stories []jsonStory `json:"stories"`
	}
	jsonKey struct {
		Process    string          `json:"process"`
		Controller string          `json:"controller"`
		Key        string          `json:"key"`
		Total      int             `json:"total"`
		Reconciles []jsonReconcile `json:"reconciles"`
		Pending    []jsonCause     `json:"pending"`
	}
	jsonReconcile struct {
		Number      uint32      `json:"number"`
		ReconcileID string      `json:"reconcileID,omitempty"`
		At          float64     `json:"at"`
		Time        string      `json:"time,omitempty"`
		Seconds     float64     `json:"seconds"`
		Outcome     string      `json:"outcome"`
		Error       string      `json:"error,omitempty"`
		Causes      []jsonCause `json:"causes"`
		Earlier     []jsonLine  `json:"earlier"`
		Actions     []jsonLine  `json:"actions"`
		Lines       *jsonPath   `json:"lines,omitempty"` // with Question.Reconcile
	}
	jsonCause struct {
		Kind       string     `json:"kind"`
		Confidence string     `json:"confidence"`
		Object     string     `json:"object,omitempty"`
		Paths      []string   `json:"paths,omitempty"`
		Steps      []jsonLine `json:"steps"`
	}
	jsonLine struct {
		At     float64 `json:"at"`
		Time   string  `json:"time,omitempty"`
		Title  string  `json:"title"`
		Detail string  `json:"detail,omitempty"`
		Site   string  `json:"site,omitempty"`
	}
)

// WhyJSON prints the answer of Why as one JSON object.
func (r *Report) WhyJSON(w io.Writer, q Question) error {
	field, err := r.fieldJSON(q)
	if err != nil {
		return err
	}
	out := jsonWhy{Field: field, Keys: []jsonKey{}, Changes: []jsonLine{}, Writes: []jsonLine{}, Ignored: []jsonCause{}}
	if q.Test != "" {
		test, err := r.Teller().FindTest(q.Test)
		if err != nil {
			return err
		}
		out.Test, out.Stories = r.testJSON(test)
		return WriteJSON(w, out)
	}
	processes, err := r.Resolve(&q)
	if err != nil {
		return err
	}
	out.Key, out.Stories = q.Key, r.storiesJSON(r.stories(q, processes))
	for _, process := range processes {
		p := r.printer(process, NewPage(io.Discard, r.Lang, r.All))
		keys := p.KeysOf(q)
		for _, k := range p.shownKeys(keys, q) {
			out.Keys = append(out.Keys, p.jsonKey(k, q))
		}
		if q.Reconcile != 0 {
			continue
		}
		if len(keys) == 0 {
			changes, writes := p.history(q)
			for _, id := range changes {
				out.Changes = append(out.Changes, p.jsonLines(p.x.Writer(id, 0))...)
			}
			for _, id := range writes {
				out.Writes = append(out.Writes, p.jsonAction(p.x.WriteBy(id)))
			}
		}
		calls, _ := p.ignoredCalls(keys, q)
		for _, id := range last(calls, q.Last) {
			call := &p.Calls[id]
			out.Ignored = append(out.Ignored, jsonCause{call.Kind.String(), analysis.Exact.String(), p.Rec.Text(call.Object), p.Paths(call.Change), p.jsonLines(p.x.Ignored(id)...)})
		}
	}
	return WriteJSON(w, out)
}

func (p *printer) jsonKey(k analysis.KeyID, q Question) jsonKey {
	key := &p.Keys[k]
	out := jsonKey{p.Name, p.Controllers[key.Controller].Name, p.KeyName(k), len(key.Reconciles), []jsonReconcile{}, []jsonCause{}}
	for _, id := range shownReconciles(key, q) {
		r := &p.Reconciles[id]
		described := jsonReconcile{r.Number, p.Rec.Text(r.ID), seconds(p.At(r.Start)), p.wallClock(r.Start), seconds(p.Until(r.End) - p.At(r.Start)),
			r.Outcome.String(), p.Rec.Text(r.Error), p.jsonCauses(p.CausesOf(id)), []jsonLine{}, nil, nil}
		if q.Reconcile != 0 && p.Recorded() {
			described.Lines = p.report.pathJSON(story.Reconcile{Process: p.Analysis, ID: id})
		}
		for _, cause := range p.Chain(id, 1+q.Depth)[1:] {
			described.Earlier = append(described.Earlier, p.jsonLines(p.x.Cause(cause)[0])...)
		}
		for _, action := range p.x.Did(id) {
			described.Actions = append(described.Actions, p.jsonAction(action))
		}
		out.Reconciles = append(out.Reconciles, described)
	}
	if q.Reconcile == 0 {
		out.Pending = p.jsonCauses(p.Pending(k, analysis.Latest))
	}
	return out
}

func (p *printer) jsonCauses(causes []analysis.CauseID) []jsonCause {
	out := []jsonCause{}
	for _, id := range causes {
		link := p.Link(id)
		out = append(out, jsonCause{p.Causes[id].Kind.String(), link.Confidence.String(), p.Rec.Text(p.Calls[link.Call].Object),
			p.Paths(link.Change), p.jsonLines(p.x.Cause(id)...)})
	}
	return out
}

func (p *printer) jsonLines(steps ...explain.Step) (out []jsonLine) {
	for _, s := range steps {
		out = append(out, jsonLine{seconds(p.At(s.Seq)), p.wallClock(s.Seq), s.Title, s.Detail, ""})
	}
	return out
}

func (p *printer) jsonAction(a explain.Action) jsonLine {
	return jsonLine{seconds(p.At(a.Seq)), p.wallClock(a.Seq), a.Title, a.Detail, a.Site}
}
