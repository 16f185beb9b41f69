package report

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"unicode"
	"unicode/utf16"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
)

// These types are the part of the output of --json that recordings and watches share; see
// docs/reference/findings.md.
type (
	jsonReport struct {
		jsonCounts
		Findings    []jsonFinding    `json:"findings"`
		Controllers []jsonController `json:"controllers"`
		Processes   []jsonProcess    `json:"processes"`
		Unfinished  []jsonStory      `json:"unfinished,omitempty"`
		Watch       any              `json:"watch,omitempty"`
	}
	jsonFinding struct {
		Number     int               `json:"number,omitempty"`
		SymptomOf  int               `json:"symptomOf,omitempty"`
		Kind       string            `json:"kind"`
		Variant    string            `json:"variant"`
		Severity   evidence.Severity `json:"severity"`
		Process    int               `json:"process"`
		Message    string            `json:"message"`
		Advice     string            `json:"advice"`
		Lesson     string            `json:"lesson"`
		LessonStep int               `json:"lessonStep"`
		Provoke    string            `json:"provoke,omitempty"`
		Subject
	}
)

// JSON prints one JSON object with the findings, the processes and controllers of a recording, and the totals
// of a watch. The recording and the watch can be nil.
func (d *Document) JSON(w io.Writer, recording *Report, watch any) error {
	out := jsonReport{Findings: []jsonFinding{}, Controllers: []jsonController{}, Processes: []jsonProcess{}, Watch: watch}
	number := 0
	for process, s := range d.Sections {
		add := func(f *evidence.Finding, subject Subject, number, symptomOf int) {
			out.Findings = append(out.Findings, jsonFinding{number, symptomOf, f.Kind, f.Variant, f.Severity, process,
				message(f, d.Lang), f.Advice, f.Lesson, f.LessonStep, f.Provoke, subject})
		}
		for _, f := range s.Findings {
			number++
			add(&f.Finding, f.Subject, number, 0)
			for i, subject := range f.SymptomSubjects {
				add(&f.Symptoms[i], subject, 0, number)
			}
		}
	}
	if recording != nil {
		recording.addProcesses(&out)
	}
	return WriteJSON(w, out)
}

// WriteJSON prints indented JSON that cannot control a terminal or a CI runner.
func WriteJSON(w io.Writer, value any) error {
	data, err := json.MarshalIndent(value, "", "  ")
	if err != nil {
		return err
	}
	var b bytes.Buffer
	previous := rune(0)
	for _, r := range string(data) {
		isControl := r != '\n' && unicode.In(r, unicode.Cc, unicode.Cf)
		canStartCommand := r == '#' && previous == '#' // see evidence.LogLine
		previous = r
		if !isControl && !canStartCommand {
			b.WriteRune(r)
			continue
		}
		for _, unit := range utf16.AppendRune(nil, r) {
			fmt.Fprintf(&b, `\u%04x`, unit)
		}
	}
	_, err = w.Write(append(b.Bytes(), '\n'))
	return err
}

// JSONStep is one step of a finding's evidence in the output of --json.
type JSONStep struct {
	Actor     evidence.Actor  `json:"actor"`
	Target    evidence.Actor  `json:"target,omitzero"`
	Action    evidence.Action `json:"action"`
	Object    string          `json:"object,omitempty"`
	Label     string          `json:"label"`
	Result    string          `json:"result,omitempty"`
	At        float64         `json:"at"`
	Reconcile int             `json:"reconcile,omitempty"`
	Stack     []trace.Frame   `json:"stack,omitempty"`
	Fault     string          `json:"fault,omitempty"`
}

// Steps returns a finding's evidence for the output of --json: its facts and steps as lines, and its steps.
func Steps(f evidence.Finding) (lines []string, steps []JSONStep) {
	lines = slices.Clone(f.Facts)
	for _, s := range f.Steps() {
		lines = append(lines, StepLine(s))
		steps = append(steps, JSONStep{s.Actor, s.Target, s.Action, s.Object, s.Label, s.Result, seconds(s.At), s.Reconcile, s.Stack, s.Fault})
	}
	return lines, steps
}
