package viewer

import (
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/screen/diagnosis/findingview"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// summary is the overview of a process in one language. It takes a pass over the recording.
type summary struct {
	of       *process
	examined uint64
	lang     string
	words    evidence.Overview
}

func (v *view) overviewWords() *evidence.Overview {
	s := &v.summary
	if s.of != v.process || s.examined != v.examined || s.lang != v.Lang {
		*s = summary{v.process, v.examined, v.Lang, v.x.Overview(v.a.Overview())}
	}
	return &s.words
}

// totals lists the overview's sections in the left column, which has the controllers already.
func (v *view) totals(in *dom.Node) {
	o := v.overviewWords()
	for _, s := range append(o.Sections[1:len(o.Sections):len(o.Sections)], o.Faults, o.NotChecked) {
		if s.Title == "" {
			continue
		}
		in.Add("button.v-pair v-total", s.Title).Set("data-act", "tab").Set("data-value", overviewTab).Add("span.v-small", s.Total)
	}
}

func (v *view) overview(in *dom.Node) { findingview.Overview(in, v.overviewWords(), v.Lang) }
