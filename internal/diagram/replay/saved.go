package replay

import (
	"bytes"
	"encoding/json"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/kube/health"
)

// A trace that is saved from the Live view is a trace of the first kind, which every release can read. Attachments
// hold the rest; see "Traces from Live" in docs/reference/trace-format.md. This file writes them, and saved_read.go
// reads them.

// savedVersion changes only if an older reader would misread the attachments.
const savedVersion = 1

// The values of savedLine.Live.
const (
	chainLine    = "chain"
	stateLine    = "state"
	headlineLine = "headline"
	endLine      = "end"
)

// Limits of one attachment, which keep it far below trace.MaxLine.
const (
	maxChainBytes   = 1 << 16
	maxLineVersions = 1000
)

// savedLine is one attachment. Live says which group of fields it has.
type savedLine struct {
	Live string `json:"live"`

	Lines []json.RawMessage `json:"lines,omitempty"` // of a trace in format 2, without its header

	Status      health.Status   `json:"status,omitzero"`
	Group       string          `json:"group,omitempty"`
	Node        string          `json:"node,omitempty"`
	Parent      string          `json:"parent,omitempty"`
	IsParentKey bool            `json:"parentIsKey,omitempty"`
	Versions    []objectVersion `json:"versions,omitempty"`

	Headline

	Version  int            `json:"version,omitempty"`
	Count    int            `json:"count,omitempty"` // of the lines before the end
	Start    time.Time      `json:"start,omitzero"`
	From     time.Duration  `json:"from,omitempty"`
	Selected string         `json:"selected,omitempty"`
	Workers  int            `json:"workers,omitempty"`
	Colours  map[string]int `json:"colours,omitempty"`
}

// objectVersion identifies a version of an object.
type objectVersion struct {
	Informer trace.ComponentID `json:"informer,omitempty"`
	Key      string            `json:"key"`
	RV       string            `json:"rv,omitempty"`
}

func versionOf(rec *trace.Recorder, put *trace.Event) objectVersion {
	o := rec.Object(put.Val)
	return objectVersion{rec.ComponentOf(put.Part), o.Key, o.RV}
}

// Headline is what the Live view says from a recorded time on.
type Headline struct {
	At   time.Duration     `json:"at,omitempty"`
	Text map[string]string `json:"text,omitempty"` // by language, with markup; empty if it says nothing of the cluster
}

// Attachments returns what a trace of the first kind needs in order to play like rec, the history of the Live view.
// look has the Live view's fields of a source. The headlines are in the order of their times.
func Attachments(rec *trace.Recorder, look Source, headlines []Headline) ([]json.RawMessage, error) {
	var lines []savedLine
	if look.IsChain {
		var err error
		if lines, err = chainLines(rec); err != nil {
			return nil, err
		}
	}
	lines = append(lines, stateLines(rec, look.Facts)...)
	for _, h := range headlines {
		lines = append(lines, savedLine{Live: headlineLine, Headline: h})
	}
	end := savedLine{Live: endLine, Version: savedVersion, Count: len(lines), Start: look.Start.UTC(), Workers: look.Workers}
	end.From, end.Selected = look.From, look.Selected
	if look.Like != nil && !look.IsChain { // a chain's colours follow from its names
		end.Colours = look.Like.Colours()
	}
	var all []json.RawMessage
	for _, line := range append(lines, end) {
		encoded, err := json.Marshal(line)
		if err != nil {
			return nil, err
		}
		all = append(all, encoded)
	}
	return all, nil
}

func chainLines(rec *trace.Recorder) (lines []savedLine, _ error) {
	var file bytes.Buffer
	if err := rec.WriteJSON(&file); err != nil {
		return nil, err
	}
	_, body, _ := bytes.Cut(file.Bytes(), []byte("\n"))
	size := maxChainBytes
	for line := range bytes.Lines(body) {
		if size += len(line); size > maxChainBytes {
			lines, size = append(lines, savedLine{Live: chainLine}), len(line)
		}
		last := &lines[len(lines)-1]
		last.Lines = append(last.Lines, line)
	}
	return lines, nil
}

// stateLines lists each state once, with the versions that have it.
func stateLines(rec *trace.Recorder, facts map[trace.ID]*running.Facts) (lines []savedLine) {
	places := map[running.Facts]int{}
	for e := range rec.Range(1, rec.Len()) {
		if e.Op != trace.StorePut || facts[e.Val] == nil {
			continue
		}
		f := *facts[e.Val]
		at, isListed := places[f]
		if !isListed || len(lines[at].Versions) == maxLineVersions {
			at, places[f] = len(lines), len(lines)
			lines = append(lines, savedLine{Live: stateLine, Status: f.Status, Group: f.Group, Node: f.Node, Parent: f.Parent, IsParentKey: f.IsParentKey})
		}
		lines[at].Versions = append(lines[at].Versions, versionOf(rec, &e))
	}
	return lines
}
