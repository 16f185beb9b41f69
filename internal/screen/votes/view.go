package votes

import (
	"strconv"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// List shows tallies, hardest first, each with its share of right votes.
type List struct {
	Say tell.Say
	// Reopen returns the message that opens a question's step. If it is nil, the rows do not open.
	Reopen func(Tally) screen.Msg
}

// View returns the list. With Reopen, a row opens to show the votes for each option.
func (l List) View(tallies []Tally) *dom.Node {
	list := dom.Ol().Class("tallies")
	for _, t := range HardestFirst(tallies) {
		right, all := t.Count()
		question := dom.Span().Class("question").Body(dom.Markup(t.Text)...)
		row := []*dom.Node{question, bar(right, all), dom.Span().Class("count").Text(l.Say("votes.right", "n", strconv.Itoa(right), "of", strconv.Itoa(all)))}
		if l.Reopen == nil {
			list.Append(dom.Li().Body(dom.Div().Class("tally").Body(row...)))
			continue
		}
		where := t.Stop
		if t.Round > 1 {
			where += " · " + l.Say("votes.round", "n", strconv.Itoa(t.Round))
		}
		question.Append(dom.Text(" "), dom.Small().Text(where))
		list.Append(dom.Li().Body(dom.Details().Body(
			dom.Summary().Class("tally").Body(row...),
			Options(l.Say, t),
			screen.Press("reopen", l.Say("votes.reopen"), l.Reopen(t)),
		)))
	}
	return list
}

// Options shows the votes for each option of a question, and marks the right one.
func Options(say tell.Say, t Tally) *dom.Node {
	_, all := t.Count()
	list := dom.Ol().Class("tallies options")
	for i, o := range t.Options {
		label := dom.Span().Class("question").Body(dom.Text(strconv.Itoa(i+1) + ". ")).Append(dom.Markup(o.Text)...)
		row := dom.Li().Class("tally").Body(label, bar(o.Votes, all), dom.Span().Class("count").Text(say("class.votes", "n", strconv.Itoa(o.Votes))))
		if o.IsRight {
			row.Class("right")
			label.Append(dom.Text(" "), dom.Span().Role("img").Aria("label", say("votes.answer")).Text("✓"))
		}
		list.Append(row)
	}
	return list
}

// bar repeats the count beside it, so screen readers skip it.
func bar(part, all int) *dom.Node {
	return dom.Span().Class("portion").Aria("hidden", true).Style("--part", strconv.Itoa(percent(part, all))+"%")
}
