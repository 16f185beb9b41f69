package report

import (
	"bytes"
	"cmp"
	"io"
	"slices"

	"github.com/informerscope/informerscope/internal/analysis/story"
)

// maxFailureRows limits the story of a failed test without Report.All, after wrapping. The header has the other
// rows of 45.
const maxFailureRows = 43

// detail is how much of a failure is printed.
type detail struct{ message, functions, linesBefore, events int }

// details are tried in turn until the story fits.
var details = []detail{
	{8, 4, story.StatementsBeforeFailure, 6}, {6, 3, story.StatementsBeforeFailure, 3}, {6, 3, story.StatementsBeforeFailure, 0},
	{5, 3, 7, 0}, {4, 3, 4, 0}, {4, 2, 4, 0}, {3, 2, 2, 0}, {2, 1, 3, 0}, {1, 1, 0, 0},
}

// whyTest writes the story of a test.
func (r *Report) whyTest(page *Page, test story.Test) {
	f := r.Teller().Failure(test)
	if !test.Bad() && f.HasReconciles {
		page.Heading(r.Teller().Result(test))
		r.testObjects(page, r.Teller().Touched(test))
		return
	}
	fits := func(d detail) bool {
		var text bytes.Buffer
		trial := NewPage(&text, r.Lang, false)
		r.failure(trial, test, f, d)
		return trial.Flush() == nil && page.rows(text.String()) <= maxFailureRows
	}
	chosen := details[len(details)-1]
	if i := slices.IndexFunc(details, fits); i >= 0 {
		chosen = details[i]
	}
	r.failure(page, test, f, chosen)
	if r.All {
		r.testObjects(page, f.Stories)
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
		r.printer(r.process(cmp.Or(f.Reconcile.Process, test.Process)), page).markedLines(f.LinesTitle, f.Lines, d.functions, d.linesBefore)
	}
	if r.All {
		return
	}
	main := f.Stories[:min(max(f.Main, 1), len(f.Stories))]
	for _, s := range main {
		headsHistory := s == main[len(main)-1] && d.events > 0
		if headsHistory || !s.OnlyExists() {
			r.facts(page, s)
		}
	}
	if d.events > 0 && len(main) > 0 {
		isEnd := func(e story.Event) bool { return e.Kind == "test" }
		r.history(page, page.tell("history"), slices.DeleteFunc(t.Tell(main[len(main)-1]).History, isEnd), d.events)
	}
	page.Heading(page.tell("hint.test"))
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
		r.whyTest(page, failures[0])
		page.Line(0, page.tell("hint.field", "command", Command("why", r.Path, "--test", failures[0].Name, "--field", "NAME")))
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
