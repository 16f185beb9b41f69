package report

import (
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/story"
)

// These types are the stories in the output of why --json and analyze --json.
type (
	jsonStory struct {
		Key        string       `json:"key"`
		Kind       string       `json:"kind,omitempty"`
		Resource   string       `json:"resource,omitempty"`
		Headline   string       `json:"headline"`
		Unfinished bool         `json:"unfinished"`
		Facts      []story.Fact `json:"facts"`
		History    []jsonEvent  `json:"history,omitempty"`
		Lines      *jsonPath    `json:"lines,omitempty"`
	}
	jsonEvent struct {
		Kind   string  `json:"kind"`
		At     float64 `json:"at"`
		Until  float64 `json:"until"`
		Count  int     `json:"count"`
		Title  string  `json:"title"`
		Detail string  `json:"detail,omitempty"`
	}
	jsonPath struct {
		jsonWhich
		Notice   string     `json:"notice,omitempty"`
		Marks    []jsonMark `json:"marks"`
		Compared *jsonWhich `json:"compared,omitempty"`
	}
	jsonWhich struct {
		Process    string `json:"process"`
		Controller string `json:"controller"`
		Key        string `json:"key"`
		Reconcile  uint32 `json:"reconcile"`
	}
	jsonMark struct {
		Kind     string `json:"kind"`
		Function string `json:"function"`
		Site     string `json:"site"`
		Text     string `json:"text"`
		Source   string `json:"source,omitempty"`
		Notice   string `json:"notice,omitempty"`
	}
	jsonTest struct {
		Name    string       `json:"name"`
		Result  string       `json:"result"`
		Site    string       `json:"site,omitempty"`
		Message string       `json:"message,omitempty"`
		Facts   []story.Fact `json:"facts,omitempty"`
		Marks   []jsonMark   `json:"marks,omitempty"`
		Later   []string     `json:"later,omitempty"`
	}
)

func briefJSON(s *story.Story) jsonStory {
	return jsonStory{Key: s.Key, Kind: s.Kind, Resource: s.Resource, Headline: s.Headline, Unfinished: s.Unfinished, Facts: s.Facts}
}

func (r *Report) storiesJSON(stories []*story.Story) []jsonStory {
	list := []jsonStory{}
	for _, s := range stories {
		out := briefJSON(s)
		for _, e := range r.Teller().Tell(s).History {
			out.History = append(out.History, jsonEvent{e.Kind, seconds(e.At), seconds(e.Until), e.Count, e.Title, e.Detail})
		}
		if s.Last.Process != nil {
			out.Lines = r.pathJSON(s.Last)
		}
		list = append(list, out)
	}
	return list
}

func (r *Report) whichJSON(id story.Reconcile) jsonWhich {
	p, its := r.process(id.Process), &id.Process.Reconciles[id.ID]
	return jsonWhich{p.Name, p.Controllers[p.Keys[its.Key].Controller].Name, p.KeyName(its.Key), its.Number}
}

func (r *Report) pathJSON(id story.Reconcile) *jsonPath {
	l := r.Teller().Lines(id, story.Reconcile{})
	out := &jsonPath{jsonWhich: r.whichJSON(id), Notice: l.Notice, Marks: r.marksJSON(l, id.Process)}
	if l.Compared.Process != nil {
		out.Compared = new(r.whichJSON(l.Compared))
	}
	return out
}

func (r *Report) testJSON(test story.Test) (*jsonTest, []jsonStory) {
	f := r.Teller().Failure(test)
	out := &jsonTest{Name: test.Name, Result: test.Result.String(), Site: position(test.FailedAt), Message: test.Message, Facts: f.Facts}
	if f.Lines != nil {
		out.Marks = r.marksJSON(f.Lines, test.Process)
		out.Later = r.Teller().WithSourceMarks(f.Lines, r.process(test.Process).Source).Later
	}
	return out, r.storiesJSON(r.Teller().Touched(test))
}

func (r *Report) marksJSON(l *story.Lines, a *analysis.Analysis) []jsonMark {
	l = r.Teller().WithSourceMarks(l, r.process(a).Source)
	marks := []jsonMark{}
	for _, m := range l.Marks {
		source, notice := r.Teller().Source(l, m.Func, r.process(a).Source)
		mark := jsonMark{Kind: m.Kind, Function: m.Func.Name, Site: position(m.Frame()), Text: m.Text, Notice: notice}
		if i := m.Line - m.Func.First; i >= 0 && i < len(source) {
			mark.Source = source[i].Text
		}
		marks = append(marks, mark)
	}
	return marks
}
