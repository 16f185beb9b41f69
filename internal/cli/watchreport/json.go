package watchreport

import (
	"encoding/json"
	"io"
	"time"

	"github.com/informerscope/informerscope/internal/analysis/evidence"
	"github.com/informerscope/informerscope/internal/analysis/report"
	"github.com/informerscope/informerscope/internal/live/changes"
)

// maxJSONObjects limits the objects in the JSON output without Report.All.
const maxJSONObjects = 100

// These types are the output of --json. They extend those of a recording's report.
type (
	jsonReport struct {
		Reconciles  int               `json:"reconciles"`
		Unexplained int               `json:"unexplained"`
		Events      int               `json:"events"`
		Dropped     int               `json:"dropped"`
		Gaps        int               `json:"gaps"`
		Findings    []any             `json:"findings"`
		Controllers []json.RawMessage `json:"controllers"`
		Processes   []json.RawMessage `json:"processes"`
		Watch       jsonWatch         `json:"watch"`
	}
	jsonWatch struct {
		Start      time.Time         `json:"start,omitzero"`
		Seconds    float64           `json:"seconds"`
		Changes    int               `json:"changes"`
		Attributed int               `json:"attributed"`
		Heartbeats int               `json:"heartbeats"`
		Objects    int               `json:"objects"`
		Busiest    []changes.Row     `json:"busiest"`
		Notices    []changes.Notice  `json:"notices,omitempty"`
		Snapshot   *changes.Snapshot `json:"snapshot,omitempty"`
		Limits     []string          `json:"limits"`
	}
	jsonFinding struct {
		Number     int               `json:"number"`
		Kind       string            `json:"kind"`
		Variant    string            `json:"variant"`
		Severity   evidence.Severity `json:"severity"`
		Process    int               `json:"process"`
		Controller string            `json:"controller"`
		Key        string            `json:"key"`
		Message    string            `json:"message"`
		Advice     string            `json:"advice"`
		Lesson     string            `json:"lesson"`
		LessonStep int               `json:"lessonStep"`
		Evidence   jsonEvidence      `json:"evidence"`
	}
	jsonEvidence struct {
		Confidence string            `json:"confidence"`
		Count      int               `json:"count"`
		At         float64           `json:"at"`
		Seconds    float64           `json:"seconds,omitempty"`
		KeyCount   int               `json:"keyCount"`
		Keys       []string          `json:"keys"`
		ObjectKind string            `json:"objectKind"`
		Object     string            `json:"object"`
		Paths      []string          `json:"paths,omitempty"`
		Writers    []string          `json:"writers,omitempty"`
		Ended      bool              `json:"ended,omitempty"`
		Lines      []string          `json:"lines,omitempty"`
		Steps      []report.JSONStep `json:"steps,omitempty"`
		Changes    []changes.Sample  `json:"changes,omitempty"`
	}
)

// JSON prints the report as one JSON object.
func (r Report) JSON(w io.Writer) error { return r.ExtendJSON(w, []byte("{}")) }

// ExtendJSON prints the JSON report of a recording, with the watch's findings before its own.
func (r Report) ExtendJSON(w io.Writer, base []byte) error {
	out := jsonReport{Controllers: []json.RawMessage{}, Processes: []json.RawMessage{}}
	if err := json.Unmarshal(base, &out); err != nil {
		return err
	}
	s, words, worded := r.Tracker.Summary(0), r.words(), r.Findings()
	start, end := r.Tracker.Period()
	rows := append([]changes.Row{}, r.changed()...)
	out.Watch = jsonWatch{start, end.Sub(start).Seconds(), s.Changes, s.Attributed, r.Tracker.Heartbeats(), s.Objects,
		rows[:r.limit(len(rows), maxJSONObjects)], s.Notices, s.Snapshot, append(words.Notices(s), words.Say("blind"))}
	findings := []any{}
	for i, f := range r.Tracker.Findings() {
		t, writer := worded[i], ""
		if len(f.Writers) > 0 {
			writer = f.Writers[0]
		}
		findings = append(findings, jsonFinding{i + 1, f.Kind, f.Variant, f.Severity, 0, writer, f.Object.Key(), words.Message(t), t.Advice, t.Lesson, t.LessonStep, evidenceOf(f, t, start)})
	}
	out.Findings = append(findings, out.Findings...)
	return report.WriteJSON(w, out)
}

func evidenceOf(f changes.Finding, t evidence.Finding, start time.Time) jsonEvidence {
	e := jsonEvidence{Confidence: "probable", Count: f.Count, KeyCount: f.ObjectCount, ObjectKind: f.Object.Kind, Object: f.Object.Key(),
		Paths: f.Paths, Writers: f.Writers, Ended: f.Ended, Changes: f.Example}
	if !start.IsZero() && f.First.After(start) {
		e.At = f.First.Sub(start).Seconds()
	}
	if !f.First.IsZero() && f.Last.After(f.First) {
		e.Seconds = f.Last.Sub(f.First).Seconds()
	}
	for _, ref := range f.Objects {
		e.Keys = append(e.Keys, ref.Key())
	}
	e.Lines, e.Steps = report.Steps(t)
	return e
}
