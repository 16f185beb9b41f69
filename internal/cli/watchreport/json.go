package watchreport

import (
	"io"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/report"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
)

// maxJSONObjects limits the objects in the JSON output without Report.All.
const maxJSONObjects = 100

// These types are the output of --json. They extend those of a recording's report.
type (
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
		SetAside   []changes.Aside   `json:"setAside,omitempty"`
		Reported   changes.Reported  `json:"reported,omitzero"`
	}
	jsonEvidence struct {
		Confidence string             `json:"confidence"`
		Count      int                `json:"count"`
		At         float64            `json:"at"`
		Seconds    float64            `json:"seconds,omitempty"`
		KeyCount   int                `json:"keyCount"`
		Keys       []string           `json:"keys"`
		ObjectKind string             `json:"objectKind"`
		Object     string             `json:"object"`
		Paths      []string           `json:"paths,omitempty"`
		Writers    []string           `json:"writers,omitempty"`
		Ended      bool               `json:"ended,omitempty"`
		Lines      []string           `json:"lines,omitempty"`
		Steps      []report.JSONStep  `json:"steps,omitempty"`
		Changes    []changes.Sample   `json:"changes,omitempty"`
		Cascade    []changes.Link     `json:"cascade,omitempty"`
		Obstacles  *changes.Obstacles `json:"obstacles,omitempty"`
		Reasons    []changes.Reason   `json:"reasons,omitempty"`
		Exemption  string             `json:"exemption,omitempty"`
	}
)

// JSON prints the report as one JSON object.
func (r Report) JSON(w io.Writer) error {
	s, words := r.Tracker.Summary(0), r.words()
	start, end := r.Tracker.Period()
	rows := append([]changes.Row{}, r.changed()...)
	limits := append(words.Notices(s), words.Say("blind"))
	if s.Deleting > 0 {
		limits = append(limits, words.Deleting(s))
	}
	totals := jsonWatch{start, end.Sub(start).Seconds(), s.Changes, s.Attributed, r.Tracker.Heartbeats(), s.Objects,
		rows[:r.limit(len(rows), maxJSONObjects)], s.Notices, s.Snapshot, limits, s.SetAside, s.Reported}
	return r.Document().JSON(w, r.Simulated, totals)
}

func subjectOf(f changes.Finding, t evidence.Finding, start time.Time) report.Subject {
	e := jsonEvidence{Confidence: "probable", Count: f.Count, KeyCount: f.ObjectCount, ObjectKind: f.Object.Kind, Object: f.Object.Key(),
		Paths: f.Paths, Writers: f.Writers, Ended: f.Ended, Changes: f.Example, Cascade: f.Cascade, Obstacles: f.Obstacles,
		Reasons: f.Reasons, Exemption: f.Exemption}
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
	subject := report.Subject{Key: f.Object.Key(), Evidence: e}
	if len(f.Writers) > 0 {
		subject.Controller = f.Writers[0]
	}
	return subject
}
