//go:build browser

package browser

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
)

func TestTwoTabsCreditOnlyTheStudentsOwnWork(t *testing.T) {
	t.Parallel()
	site := Serve(t)
	row := func(exercise string) string { return "tr[data-exercise=" + exercise + "] td" }
	outcome := func(p *Page, exercise, want string) {
		t.Helper()
		p.Wait(`document.querySelector("` + row(exercise) + `")?.textContent === "` + want + `"`)
	}
	results := Open(t, site.URL+"/#p=result&lang=en", Options{ReducedMotion: true})
	outcome(results, "two-hold-a", "not tried")
	p, _ := results.OpenTab(site.URL + "/#ex=two-hold-a&lang=en")

	// The solution, also after a reload.
	p.Ready().Click("solve")
	at(p, 4, 4, "en")
	p.Reload()
	has(p, "[data-role=reached]", "This is one solution.")
	outcome(results, "two-hold-a", "solution shown")
	p.Click("anew")
	has(p, "[data-role=no-credit]", "You have seen the solution")

	// Someone's link that lacks only the last call.
	p.Follow("ex=owed-while-held&z=Add+a;W1+Get&lang=en")
	has(p, "[data-role=no-credit]", "does not count")
	p.Click("add")
	has(p, "[data-role=reached]", "This is one solution.")
	outcome(results, "owed-while-held", "tried, not solved")

	// The student's own calls, with a hint and a reload between them.
	p.Click("anew")
	p.Click("hint")
	p.Click("add")
	at(p, 1, 1, "en")
	p.Reload()
	has(p, "[data-act=hint]", "Hint 2 of 3")
	p.Click("get-W1")
	at(p, 2, 2, "en")
	p.Click("add")
	has(p, "[data-role=reached]", "Solved.")
	outcome(results, "owed-while-held", "solved with hints")

	// A jump to the end, and then every step with a reload after the last answer.
	p.Follow("s=dirty-and-processing&lang=en")
	p.Key(kb.End)
	has(p, ".end:not([hidden])", "This is the last step.")
	p.Click("resume")
	at(p, 0, 10, "en")
	walkToTheEnd(p)
	p.Follow("s=dirty-and-processing&step=6&lang=en")
	p.Reload()
	has(p, ".ask.done", " of 2 correct on the first try")
	has(results, "table.result tfoot", "1 / ")
	results.Follow("p=course&lang=en")
	has(results, ".course .bar", " of 2 correct on the first try")
	has(results, "a[data-exercise=two-hold-a]", "solution shown")
}
