package report

import (
	"bytes"
	"cmp"
	"io"
	"slices"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/story"
)

// maxFailureRows limits the story of a failed test without Report.All, after wrapping. The header has the other
// rows of 45.
const maxFailureRows = 43

// detail is how much of a failure is printed. Deciders counts the functions that only computed a decision.
type detail struct{ message, functions, deciders, linesBefore, events int }

const longLead = story.StatementsBeforeFailure

// These are tried in turn until the story fits. If a test checks a helper's result, the decisions matter more than
// the lines just before a write.
var (
	details = []detail{
		{8, 4, 3, longLead, 6}, {6, 3, 2, longLead, 3}, {6, 3, 2, longLead, 0}, {6, 3, 1, longLead, 0}, {6, 3, 0, longLead, 0},
		{5, 3, 0, 7, 0}, {4, 3, 0, 4, 0}, {4, 2, 0, 4, 0}, {3, 2, 0, 2, 0}, {2, 1, 0, 3, 0}, {1, 1, 0, 0, 0},
	}
	resultDetails = append([]detail{
		{8, 6, 6, longLead, 0}, {6, 6, 6, 3, 0}, {4, 6, 6, 0, 0}, {4, 6, 3, 0, 0}, {4, 6, 2, 0, 0}, {3, 6, 1, 0, 0}, {2, 3, 1, 0, 0},
	}, details...)
)

// whyTest writes the story of a test. The hint says how to see more.
func (r *Report) whyTest(page *Page, test story.Test, hint string) {
	f := r.Teller().Failure(test)
	if !test.Bad() && f.HasReconciles {
		page.Heading(r.Teller().Result(test))
		r.testObjects(page, r.Teller().Touched(test))
		return
	}
	if f.Lines != nil {
		f.Lines = r.Teller().WithSourceMarks(f.Lines, r.process(cmp.Or(f.Reconcile.Process, test.Process)).Source)
	}
	fits := func(d detail) bool {
		var text bytes.Buffer
		trial := NewPage(&text, r.Lang, false)
		r.failure(trial, test, f, d)
		trial.Heading(page.tell("hint.test"))
		return trial.Flush() == nil && page.rows(text.String()) <= maxFailureRows
	}
	choices, chosen := details, details[len(details)-1]
	if f.ChecksResult {
		choices = resultDetails
	}
	if i := slices.IndexFunc(choices, fits); i >= 0 {
		chosen = choices[i]
	}
	r.failure(page, test, f, chosen)
	if r.All {
		r.testObjects(page, f.Stories)
	} else {
		page.Heading(hint)
	}
}

func (r *Report) failure(page *Page, test story.Test, f *story.Failure, d detail) {
	t, p := r.Teller(), r.process(test.Process)
	page.Heading(t.Result(test))
	message := f.Message
	if !r.All && len(message) > d.message+1 {
		message = f.Gist[:min(len(f.Gist), d.message)]
	}
	for _, line := range message {
		page.Line(1, "| "+line)
	}
	if hidden := len(f.Message) - len(message); hidden > 0 {
		page.Line(1, page.count("report.hidden", hidden))
	}
	if p.wasProvoked() && test.Bad() {
		for _, line := range t.LeadLines(test, t.Lead(test, p.Found)) {
			page.Line(1, line)
		}
	}
	for _, fact := range f.Facts {
		page.Line(1, page.tell("fact", "label", fact.Label, "fact", fact.Text))
	}
	if len(f.Facts) == 0 {
		page.Line(1, page.tell("test.untouched"))
	}
	if f.Lines != nil {
		r.printer(r.process(cmp.Or(f.Reconcile.Process, test.Process)), page).markedLines(f.LinesTitle, f.Lines, d)
	}
	if r.All {
		return
	}
	main := f.Stories[:min(max(f.Main, 1), len(f.Stories))]
	needsHistory := f.HasReconciles || f.Lines == nil
	hasHistory := d.events > 0 && len(main) > 0 && needsHistory
	for _, s := range main {
		headsHistory := s == main[len(main)-1] && hasHistory
		if headsHistory || !s.OnlyExists() {
			r.facts(page, s)
		}
	}
	if hasHistory {
		isEnd := func(e story.Event) bool { return e.Kind == "test" }
		r.history(page, page.tell("history"), slices.DeleteFunc(t.Tell(main[len(main)-1]).History, isEnd), d.events)
	}
}

// testObjects writes the stories of the objects that a test touched.
func (r *Report) testObjects(page *Page, stories []*story.Story) {
	told := 0
	for ; told < len(stories) && (r.All || told == 0 || told < maxTestStories && stories[told].Unfinished); told++ {
		r.story(page, stories[told])
	}
	if rest := stories[told:]; len(rest) > 0 {
		page.Heading(page.tell("others"))
		page.Some(1, len(rest), maxOthers, func(i int) { page.Line(1, rest[i].Headline) })
	}
	if told > 0 && len(stories[0].Lasts) > 0 {
		page.Line(0, "")
		r.hints(page, stories[0])
	}
}

// Failures prints the story of the first failed test, and the command for each other one. It prints
// nothing if no test failed. Summary has the failed tests of a provoked process.
func (r *Report) Failures(w io.Writer) error {
	page := NewPage(w, r.Lang, r.All)
	failures := r.failedTests((*Process).wasOnlyRecorded)
	if len(failures) > 0 {
		r.whyTest(page, failures[0], page.tell("hint.field", "command", Command("why", r.Path, "--test", failures[0].Name)))
		r.failureCommands(page, failures[1:])
	}
	return page.Flush()
}

// failureCommands writes the command that explains each of some failed tests.
func (r *Report) failureCommands(page *Page, failures []story.Test) {
	page.Some(0, len(failures), maxFailures, func(i int) {
		page.Line(0, page.tell("open", "command", Command("why", r.Path, "--test", failures[i].Name)))
	})
}
