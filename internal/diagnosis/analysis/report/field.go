package report

import (
	"cmp"
	"fmt"
	"math"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/codepath"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/origin"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/story"
	"github.com/informerscope/informerscope/internal/diagnosis/input/excerpt"
)

// field answers Question.Field. The reconcile has no ID if the lines are those of a test's helpers.
func (r *Report) field(q Question) (story.Reconcile, *story.Field, error) {
	find := r.fieldOfObject
	if q.Test != "" {
		find = r.fieldOfTest
	}
	code, err := find(q)
	if err != nil {
		return code.of, nil, err
	}
	lookup := r.process(code.of.Process).Source
	field := r.Teller().Field(code.path, q.Field, lookup)
	if code.of.ID != 0 && q.Reconcile == 0 {
		r.Teller().AddLater(field, q.Field, code.of, code.until, lookup)
	}
	r.Teller().AddKinds(field, code.of)
	return code.of, field, nil
}

// fieldCode is the code in which a field is followed.
type fieldCode struct {
	of    story.Reconcile
	path  codepath.Path
	until int64 // the end of the story
}

func (r *Report) fieldOfTest(q Question) (fieldCode, error) {
	t := r.Teller()
	test, err := t.FindFailure(q.Test)
	if err != nil {
		return fieldCode{}, err
	}
	f := t.Failure(test)
	of := f.Reconcile
	if f.Main > 0 {
		of = cmp.Or(t.WriterOf(f.Stories[0], q.Field), of)
	}
	if of.Process == nil {
		return fieldCode{of: story.Reconcile{Process: test.Process}, path: codepath.Of(test.Process.Rec, test.Detail)}, nil
	}
	return fieldCode{of, of.Path(), test.Until()}, nil
}

func (r *Report) fieldOfObject(q Question) (fieldCode, error) {
	processes, err := r.Resolve(&q)
	if err != nil {
		return fieldCode{}, err
	}
	var of story.Reconcile
	if stories := r.stories(q, processes); len(stories) > 0 && q.Reconcile == 0 {
		of = cmp.Or(r.Teller().WriterOf(stories[0], q.Field), stories[0].Last)
	}
	for _, p := range processes {
		for _, k := range p.KeysOf(q) {
			if all := p.Keys[k].Reconciles; q.Reconcile > 0 && q.Reconcile <= len(all) {
				of = story.Reconcile{Process: p.Analysis, ID: all[q.Reconcile-1]}
			}
		}
	}
	if of.Process == nil {
		return fieldCode{}, fmt.Errorf("--field: no recorded reconcile wrote %q; for the code that a test called, use --test", q.Key)
	}
	return fieldCode{of, of.Path(), story.End}, nil
}

// whyField writes the statements that computed a field.
func (r *Report) whyField(page *Page, q Question) error {
	of, field, err := r.field(q)
	if err != nil {
		return err
	}
	p, limit := r.printer(r.process(of.Process), page), story.MaxFieldLines
	if r.All {
		limit = math.MaxInt
	}
	page.Header(p.header())
	if k := p.Reconciles[of.ID].Key; k != 0 {
		page.Heading(explain.Join(p.controllerLabel(p.Keys[k].Controller), explain.Safe(p.KeyLabel(k)), p.reconcileTitle(of.ID)))
	}
	page.Heading(field.Title)
	for _, group := range field.Grouped(limit) {
		first := story.Mark{Func: group[0].Func, Line: group[0].Number}
		page.Line(1, explain.Join(excerpt.Position(first.Frame()), explain.Safe(first.Func.Name)))
		for _, line := range group {
			switch line.Role {
			case origin.Sets:
				page.Line(2, fmt.Sprintf("> %4d | %s  ← %s", line.Number, line.Text, page.tell("mark.sets")))
			case origin.Skipped:
				remark := page.tell("mark.skipped")
				if field.RanLater(line) {
					remark = page.tell("mark.later")
				}
				page.Line(2, fmt.Sprintf("- %4d | %s  (%s)", line.Number, line.Text, remark))
			default:
				page.Line(2, fmt.Sprintf("  %4d | %s", line.Number, line.Text))
			}
		}
	}
	if hidden := len(field.Lines) - limit; hidden > 0 {
		page.Line(1, page.count("report.hidden", hidden))
	}
	for _, notice := range field.Notices {
		page.Line(1, notice)
	}
	return page.Flush()
}

// jsonField is the answer to why --field in JSON.
type jsonField struct {
	Name    string     `json:"name"`
	Of      *jsonWhich `json:"of,omitempty"`
	Lines   []jsonMark `json:"lines"` // nearest first
	Notices []string   `json:"notices,omitempty"`
}

// fieldJSON returns nil if the question names no field.
func (r *Report) fieldJSON(q Question) (*jsonField, error) {
	if q.Field == "" {
		return nil, nil
	}
	of, field, err := r.field(q)
	if err != nil {
		return nil, err
	}
	out := &jsonField{Name: q.Field, Lines: []jsonMark{}, Notices: field.Notices}
	if of.ID != 0 {
		out.Of = new(r.whichJSON(of))
	}
	for _, line := range field.Lines {
		site := position(story.Mark{Func: line.Func, Line: line.Number}.Frame())
		out.Lines = append(out.Lines, jsonMark{Kind: string(line.Role), Function: line.Func.Name, Site: site, Source: line.Text})
	}
	return out, nil
}
