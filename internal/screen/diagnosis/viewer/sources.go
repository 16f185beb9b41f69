package viewer

import (
	"encoding/json"
	"slices"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/input/excerpt"
	"github.com/informerscope/informerscope/internal/screen/diagnosis/findingview"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/link"
)

// sources has the source code that the server has sent for one process.
type sources struct {
	of       *process
	index    *excerpt.Index
	received map[trace.Frame]trace.Excerpt
}

// maxPrefetched is the number of findings whose lines are requested before they are selected, because
// the server of "informerscope run" exits with the controller.
const maxPrefetched = 20

func (m *Model) currentSources() *sources {
	if m.sources.of != m.process {
		m.sources = sources{m.process, excerpt.NewIndex(m.a.Rec), map[trace.Frame]trace.Excerpt{}}
	}
	return &m.sources
}

// excerpt returns the source of a frame. If only the server can have it, the view asks the server.
func (v *view) excerpt(frame trace.Frame) trace.Excerpt {
	e := excerpt.Carried(v.file)(frame)
	if len(e.Lines) > 0 || v.source != link.Server || !v.canHaveSource() {
		return e
	}
	e, ok := v.currentSources().received[frame]
	if !ok && !slices.Contains(v.unanswered, frame) {
		v.unanswered = append(v.unanswered, frame)
	}
	return e
}

func (p *process) canHaveSource() bool {
	return !p.file.Source.Anonymised && p.a.Rec.Process.Start != ""
}

// requestSources adds the queries that web/viewer/dom.js sends to the server.
func (v *view) requestSources(in *dom.Node) {
	if v.source != link.Server {
		return
	}
	for _, f := range v.findings[:min(len(v.findings), maxPrefetched)] {
		if f.Example < len(f.Occurrences) {
			steps := v.x.Steps(f.Occurrences[f.Example].Steps)
			for _, i := range findingview.Faults(steps) {
				v.excerpt(steps[i].Stack[0])
			}
		}
	}
	for _, frame := range v.unanswered {
		query, _ := json.Marshal(v.currentSources().index.Query(frame)) // it has only strings and numbers
		in.Add("data", "").Set("value", string(query)).Set("data-source", "")
	}
}

// receiveSource takes the server's answer to a query.
func (m *Model) receiveSource(answer string) Effect {
	var e trace.Excerpt
	if json.Unmarshal([]byte(answer), &e) != nil {
		return 0
	}
	m.currentSources().received[e.Frame] = e
	return Redraw
}
