package viewer

import (
	"bytes"
	"cmp"
	"context"
	"math"
	"slices"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/cut"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/rules"
	"github.com/informerscope/informerscope/internal/diagnosis/input/excerpt"
	"github.com/informerscope/informerscope/internal/screen/diagnosis/reportpage"
	"github.com/informerscope/informerscope/internal/text"
)

// excerpts returns the source that the file carries or the server has sent.
func (m *Model) excerpts() []trace.Excerpt {
	all := slices.Clone(m.file.Excerpts())
	for _, e := range m.currentSources().received {
		if len(e.Lines) > 0 {
			all = append(all, e)
		}
	}
	slices.SortFunc(all, func(a, b trace.Excerpt) int {
		return cmp.Or(cmp.Compare(a.Frame.File, b.Frame.File), a.Frame.Line-b.Frame.Line, cmp.Compare(a.Frame.Func, b.Frame.Func))
	})
	return all
}

// Cut returns the part of the recording that shows the Subject, as "informerscope export" cuts it, and
// the plain HTML for it. With source, it includes the lines of the calls in that part.
func (m *Model) Cut(lang string, withSource bool) (*reportpage.Report, error) {
	file := &trace.File{Source: m.file.Source}
	if f := m.sharedFinding(); f != nil {
		var err error
		if file.Recorder, err = cut.Finding(context.Background(), m.a, *f); err != nil {
			return nil, err
		}
	} else {
		object, _ := m.a.Rec.Lookup(m.a.KeyName(m.key))
		file.Recorder = cut.Apply(m.a, cut.Filter{Until: math.MaxInt64, Keys: []analysis.KeyID{m.key}, Objects: []trace.ID{object}}, m.findings)
	}
	if withSource {
		called := framesOf(file.Recorder)
		file.SetExcerpts(slices.DeleteFunc(m.excerpts(), func(e trace.Excerpt) bool { return !called[e.Frame] }))
	}
	var data bytes.Buffer
	w := trace.NewWriter(&data, file.Recorder, file.Source)
	w.Excerpts(file.Excerpts())
	if err := w.Flush(); err != nil {
		return nil, err
	}
	a := analysis.Of(file.Recorder)
	x := explain.New(a, lang)
	section := reportpage.Section{Title: explain.Join(name(a.Rec.Process.Program), text.In(lang, "analysis.report.cut")), Source: excerpt.Carried(file), Overview: x.Overview(a.Overview())}
	for _, f := range rules.Find(a) {
		section.Findings = append(section.Findings, x.Finding(f))
	}
	return &reportpage.Report{Recording: data.Bytes(), Sections: []reportpage.Section{section}}, nil
}

// framesOf returns the frames of all call sites in a recording.
func framesOf(rec *trace.Recorder) map[trace.Frame]bool {
	frames, seen := map[trace.Frame]bool{}, map[trace.ID]bool{}
	for seq := rec.Oldest(); seq <= rec.Len(); seq++ {
		if site := rec.SiteOf(seq); !seen[site] {
			seen[site] = true
			for _, frame := range rec.Frames(site) {
				frames[frame] = true
			}
		}
	}
	return frames
}
