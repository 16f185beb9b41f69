package replay

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"sort"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/kube/health"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/text/listsort"
)

// Limits of what a file can ask for.
const (
	maxSavedWorkers  = 64
	maxSavedHeadline = 1000 // bytes
)

// Saved returns the source that plays a trace as the Live view looked. It returns nil and no error for a trace that
// does not come from the Live view. After an error, the trace itself can still be played.
func Saved(rec *trace.Recorder) (*Source, error) {
	lines, err := savedLines(rec.Attachments())
	if err != nil || lines == nil {
		return nil, err
	}
	end := lines[endLine][0]
	src := &Source{Start: end.Start, Workers: min(end.Workers, maxSavedWorkers), Colours: end.Colours, IsChain: len(lines[chainLine]) > 0}
	if src.IsChain {
		if rec, err = readChain(lines[chainLine]); err != nil {
			return nil, err
		}
	}
	src.Analysis, src.System = analysis.Of(rec), state.NewSystem(rec)
	src.Facts, src.Headline = readStates(rec, lines[stateLine]), readHeadlines(lines[headlineLine])
	src.From = end.From
	if headlines := lines[headlineLine]; src.From == 0 && len(headlines) > 0 { // files of 08dd1d12 have only this
		src.From = headlines[0].At
	}
	if src.IsChain {
		src.Selected = end.Selected
	}
	return src, nil
}

// savedLines returns the Live view's attachments by their kind, or nil. There is an end line unless it fails.
func savedLines(attachments []json.RawMessage) (map[string][]savedLine, error) {
	lines, count := map[string][]savedLine{}, 0
	for i, attachment := range attachments {
		var line savedLine
		err := json.Unmarshal(attachment, &line)
		switch {
		case line.Live == "": // it belongs to another program
			continue
		case err != nil:
			return nil, fmt.Errorf("attachment %d: %w", i+1, err)
		}
		lines[line.Live] = append(lines[line.Live], line)
		count++
	}
	switch end := lines[endLine]; {
	case count == 0:
		return nil, nil
	case len(end) == 0:
		return nil, errors.New("the last attachment is missing")
	case end[0].Version != savedVersion:
		return nil, fmt.Errorf("the attachments have version %d, and this release reads version %d", end[0].Version, savedVersion)
	case end[0].Count != count-1:
		return nil, fmt.Errorf("the file has %d of %d attachments", count, end[0].Count+1)
	}
	return lines, nil
}

func readChain(lines []savedLine) (*trace.Recorder, error) {
	file := bytes.NewBufferString(`{"format":"` + trace.Format + `","version":2}` + "\n")
	for _, chunk := range lines {
		for _, line := range chunk.Lines {
			file.Write(line)
			file.WriteByte('\n')
		}
	}
	rec, err := trace.ReadJSON(file)
	if err != nil {
		return nil, fmt.Errorf("the attached chain: %w", err)
	}
	if !isChain(rec) {
		return nil, fmt.Errorf("the attached chain must have 2 to %d informers that feed one controller, in that order", running.MaxChain)
	}
	return rec, nil
}

// isChain reports whether a trace has the components that Source.IsChain promises.
func isChain(rec *trace.Recorder) bool {
	components := rec.Components()[1:]
	informers := len(components) - 1
	if informers < 2 || informers > running.MaxChain || len(rec.Edges()) != informers {
		return false
	}
	for i, e := range rec.Edges() {
		feedsQueue := int(rec.ComponentOf(e.Listener)) == i+1 && int(e.To) == informers+1
		if !feedsQueue || components[i].Kind != trace.InformerComponent {
			return false
		}
	}
	return components[informers].Kind == trace.ControllerComponent
}

func readStates(rec *trace.Recorder, lines []savedLine) map[trace.ID]*running.Facts {
	byVersion := map[objectVersion]*running.Facts{}
	for _, line := range lines {
		f := &running.Facts{Status: knownStatus(line.Status), Group: line.Group, Node: line.Node, Parent: line.Parent, IsParentKey: line.IsParentKey}
		for _, version := range line.Versions {
			byVersion[version] = f
		}
	}
	facts := map[trace.ID]*running.Facts{}
	for e := range rec.Range(1, rec.Len()) {
		if e.Op == trace.StorePut {
			facts[e.Val] = byVersion[versionOf(rec, &e)]
		}
	}
	return facts
}

// readHeadlines returns Source.Headline. It falls back to English, which every file has.
func readHeadlines(lines []savedLine) func(at time.Duration, lang string) string {
	listsort.Stable(lines, func(a, b savedLine) int { return cmp.Compare(a.At, b.At) })
	return func(at time.Duration, lang string) string {
		after := sort.Search(len(lines), func(i int) bool { return lines[i].At > at })
		if after == 0 {
			return ""
		}
		texts := lines[after-1].Text
		markup := cmp.Or(texts[text.For(lang).Lang], texts["en"])
		return text.Visible(strings.ToValidUTF8(markup[:min(len(markup), maxSavedHeadline)], ""))
	}
}

// knownStatus claims nothing if the graph has no words for a status.
func knownStatus(s health.Status) health.Status {
	states := []health.State{health.Unknown, health.Ready, health.NotReady, health.Failing, health.Finished, health.Cordoned, health.Deleting}
	counts := []health.Counts{"", health.Replicas, health.Completions, health.Active}
	if !slices.Contains(states, s.State) || !slices.Contains(counts, s.Counts) || min(s.Wanted, s.Have, s.Updated, s.Old) < 0 {
		return health.Status{}
	}
	return s
}
