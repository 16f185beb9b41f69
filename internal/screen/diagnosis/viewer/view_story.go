package viewer

import (
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/codepath"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/story"
	"github.com/informerscope/informerscope/internal/diagnosis/input/excerpt"
	"github.com/informerscope/informerscope/internal/screen/diagnosis/findingview"
	"github.com/informerscope/informerscope/internal/screen/diagnosis/frame"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/link"
)

// Limits on the Story tab.
const (
	maxCards                = 50
	maxMenu                 = 2000 // tests or events
	maxHistory              = 10
	linesBefore, linesAfter = 12, 4 // around a marked line
)

func (v *view) tell(key string, args ...string) string { return text.In(v.Lang, "story."+key, args...) }

// menu adds a list that sends an action with the value of the chosen option.
func menu(in *dom.Node, action, label, current string) *dom.Node {
	return in.Add("select", "").Set("data-input", action).Set("data-shows", current).Set("aria-label", label)
}

// storyView shows the story of an object or of a test.
type storyView struct{ *view }

// storyLists lists the failed tests, and the selected test's objects or else those that are not finished.
func (v storyView) storyLists(in *dom.Node) {
	s, open := v.teller(), v.tab == storyTab
	if tests := s.Tests(); len(tests) > 0 {
		box, failures := in.Add("section.v-tests", ""), s.Failures()
		box.Add("h2", v.t("tests"))
		cards := box.Add("div.v-findings", "")
		for _, test := range failures[:min(len(failures), maxCards)] {
			card := cards.Add("button.v-finding warning", "").Set("data-act", "test").Set("data-value", test.Name).Flag("aria-current", open && test.Name == v.told.test)
			card.Add("b", name(test.Name))
			line := test.FailedAt
			if len(test.Callers) > 0 { // a helper's line does not say which check failed
				line = test.Callers[len(test.Callers)-1]
			}
			card.Add("span", explain.Join(v.t("test."+test.Result.String()), excerpt.Position(line)))
		}
		all, listed := menu(box, "test", v.t("tests"), v.told.test), map[string]bool{}
		all.Add("option", v.count("tests.all", len(tests))).Set("value", "")
		for _, test := range append(failures, tests...) {
			if !listed[test.Name] && len(listed) < maxMenu {
				listed[test.Name] = true
				all.Add("option", name(test.Name)).Set("value", test.Name)
			}
		}
	}
	list, title := v.listed(), "unfinished"
	if len(list) == 0 {
		return
	}
	if s.test.Process != nil {
		title = "test.objects"
	}
	box := in.Add("section.v-objects", "")
	box.Add("h2", v.t(title))
	cards := box.Add("div.v-findings", "")
	for i, object := range list[:min(len(list), maxCards)] {
		card := button(cards, "v-finding v-object", "", "object", i).Flag("aria-current", open && object.Object == v.told.object)
		card.Add("b", name(object.Title()))
		if len(object.Facts) > 0 {
			card.Add("span", object.Facts[max(0, slices.IndexFunc(object.Facts, func(f story.Fact) bool { return f.Unfinished }))].Text)
		}
	}
	v.more(box, len(list)-maxCards)
}

func (v storyView) storyHeadline(h1 *dom.Node) {
	switch s, test := v.story(), v.teller().test; {
	case v.teller().failure != nil:
		h1.Add("b", v.teller().Result(test))
	case s != nil:
		h1.Add("b", s.Headline)
	default:
		h1.Add("b", v.t("story.none"))
	}
}

// storyPanes fills the Story tab, and returns the gist of the selected event for screen readers.
func (v storyView) storyPanes(panes, middle *dom.Node) (announcement string) {
	if _, all := v.processes(); len(all) > 1 && len(v.peers) == 1 && !v.skipped {
		notice := middle.Add("p.v-notice", v.count("story.apart", len(all))+" ")
		notice.Add("button.v-link", v.t("story.join")).Set("data-act", "join")
	}
	if t := v.teller(); t.test.Process != nil && t.test.Bad() && t.test.Process.Provoked.Plan.Kinds != 0 {
		var found []analysis.Finding
		if t.test.Process == v.a {
			found = v.findings
		}
		middle.Add("p.v-notice", strings.Join(t.LeadLines(t.test, t.Lead(t.test, found)), " · "))
	}
	s, failure := v.story(), v.teller().failure
	if failure != nil {
		v.failure(middle, failure)
	}
	r := v.toldReconcile()
	hasOnlyFailureLines := r.Process == nil && v.showsFailure() && failure.Lines != nil
	if r.Process == v.a || hasOnlyFailureLines {
		v.storyLines(panes.Add("section.v-ran", "").Set("aria-labelledby", "v-ran-title").Set("tabindex", "0"), r)
	}
	if s == nil {
		return ""
	}
	if failure != nil {
		middle.Add("p.v-subject", s.Headline)
	}
	v.storyFacts(middle.Add("dl.v-state", ""), s)
	announcement = v.history(middle, s)
	frame.Markup(middle.Add("p.v-small", "").Set("id", "v-keys"), v.t("keys.story"))
	middle.Set("aria-describedby", "v-keys")
	return explain.Join(s.Title(), announcement)
}

// failure shows a test's message, its last step, the last write, and what the reconciled object missed.
func (v storyView) failure(in *dom.Node, f *story.Failure) {
	if v.canDraw(f.Moment) {
		button(in, "v-button v-primary", v.t("failure.diagram"), "failure-moment", 0)
	}
	message := f.Gist
	if v.told.allMessage {
		message = f.Message
	}
	if len(message) > 0 {
		in.Add("pre.v-message", strings.Join(message, "\n")).Set("translate", "no").Set("tabindex", "0")
	}
	if hidden := len(f.Message) - len(f.Gist); hidden > 0 && !v.told.allMessage {
		button(in, "v-link v-block", v.count("story.hidden", hidden), "all-message", 0)
	}
	if len(f.Facts) == 0 {
		in.Add("p.v-failure", v.tell("test.untouched"))
		return
	}
	facts := slices.Clone(f.Facts)
	for _, s := range f.Stories[:f.Main] {
		for _, fact := range s.Facts {
			if fact.Topic == "missed" && s.Object != v.told.object {
				facts = append(facts, fact)
			}
		}
	}
	list := in.Add("dl.v-state v-failure", "")
	for _, fact := range facts {
		list.Add("dt", fact.Label)
		list.Add("dd", fact.Text)
	}
}

// storyFacts lists the facts, with one line for the state, and the warnings about the object.
func (v storyView) storyFacts(in *dom.Node, s *story.Story) {
	var value *dom.Node
	for i, f := range s.Facts {
		if i > 0 && f.Topic == "state" {
			value.Text(explain.Join(value.TextContent(), f.Text))
		} else if f.Topic == "state" || !strings.HasSuffix(s.Headline, f.Text) {
			in.Add("dt", f.Label)
			value = in.Add("dd", f.Text)
		}
	}
	keys := v.teller().Keys(s.Object, v.a)
	for i, f := range v.findings {
		if f.Severity == analysis.Warning && slices.ContainsFunc(f.Affected, func(k analysis.KeyID) bool { return slices.Contains(keys, k) }) {
			in.Add("dt", v.t("story.warning"))
			button(in.Add("dd", ""), "v-link", v.x.Summary(f).Title, "finding", i)
		}
	}
}

func (v storyView) history(in *dom.Node, s *story.Story) (selected string) {
	if len(s.History) == 0 {
		return ""
	}
	in.Add("h2", v.tell("history"))
	list, current := in.Add("ol.v-history", ""), v.toldEvent()
	limit, hidden := maxHistory, 0
	if v.told.allEvents {
		limit = maxMenu
	}
	shown := story.Shown(s.History, limit)
	for i, e := range s.History {
		if !shown[i] && i != current {
			hidden++
			continue
		}
		item := list.Add("li", "").Set("data-kind", e.Kind).Flag("data-bad", e.Bad)
		var row *dom.Node
		if e.Kind == "reconcile" {
			row = button(item, "v-event", "", "told", i).Flag("aria-current", i == current)
		} else {
			row = item.Add("div.v-event", "")
		}
		row.Add("small", story.Clock(e.At))
		row.Add("span", e.Title)
		if e.Count > 1 {
			e.Detail = explain.Join(v.tell("repeats", "n", draw.Number(e.Count), "at", story.Clock(e.Until)), e.Detail)
		}
		row.Add("small", e.Detail)
		if i == current {
			selected = explain.Join(e.Title, e.Detail)
		}
	}
	if hidden > 0 {
		button(list.Add("li", ""), "v-link v-hidden", v.count("more", hidden), "all-events", 0).Flag("aria-disabled", v.told.allEvents)
	}
	return selected
}

// storyLines shows the functions in which a reconcile returned or differed, or the one that the user chose.
func (v storyView) storyLines(in *dom.Node, r story.Reconcile) {
	l, number := v.toldLines(), strconv.Itoa(int(v.a.Reconciles[r.ID].Number))
	controller := &v.a.Controllers[v.a.Keys[v.a.Reconciles[r.ID].Key].Controller]
	title := v.t("story.lines", "number", number)
	if v.showsFailure() {
		title = v.teller().failure.LinesTitle
	}
	in.Add("h2.v-pair", title).Set("id", "v-ran-title").Add("span.v-small", name(controller.Name))
	if v.fieldMenu(in, r); v.told.field != "" {
		v.field(in, l.Path, r)
		return
	}
	l = v.teller().WithSourceMarks(l, v.excerpt)
	all, shown := l.Path.Funcs(), l.Marked()
	whole := v.told.function >= 1 && v.told.function <= len(all)
	if whole {
		shown = all[v.told.function-1 : v.told.function]
	}
	hasSource := false
	for _, f := range shown {
		hasSource = v.function(in, l, f, whole || v.told.allLines) || hasSource
	}
	hasOnlyStatements := v.showsFailure() && !whole && !v.told.allLines
	lacksSource := !hasSource && len(shown) > 0
	if hasSource && !hasOnlyStatements {
		in.Add("p.v-small", v.t("story.faded"))
	} else if lacksSource && v.canHaveSource() && v.source != link.Server {
		frame.Markup(in.Add("p.v-small", ""), v.t("source.none"))
	}
	for _, sentence := range append(l.Later, l.Comparison, l.Notice) {
		if sentence != "" {
			in.Add("p", sentence)
		}
	}
	if len(all) > 1 {
		functions := menu(in, "function", v.t("story.function"), strconv.Itoa(v.told.function))
		functions.Add("option", v.count("story.functions", len(all))).Set("value", "0")
		files := map[string]*dom.Node{}
		for i, f := range all {
			if files[f.File] == nil {
				files[f.File] = functions.Add("optgroup", "").Set("label", name(path.Base(f.File)))
			}
			files[f.File].Add("option", name(f.Name)).Set("value", strconv.Itoa(i+1))
		}
	}
	if r.Process == nil {
		return
	}
	if len(all) > 0 {
		v.compareMenu(in, r)
	}
	in.Add("button.v-link v-block", v.t("why.link", "number", number)).Set("data-act", "tab").Set("data-value", timelineTab)
}

func (v storyView) compareMenu(in *dom.Node, r story.Reconcile) {
	others := slices.DeleteFunc(v.toldEvents(), func(i int) bool { return v.reconcileOf(i) == r })
	if len(others) == 0 {
		return
	}
	current := -1
	if i := slices.IndexFunc(others, func(i int) bool { return v.reconcileOf(i) == v.told.compared }); i >= 0 {
		current = others[i]
	}
	list := menu(in, "compare", v.t("story.compare"), strconv.Itoa(current))
	list.Add("option", v.t("story.compare")).Set("value", "-1")
	for _, i := range others[max(0, len(others)-maxCards):] {
		list.Add("option", v.story().History[i].Title).Set("value", strconv.Itoa(i))
	}
}

// function shows a function around its marked lines, or whole. It reports whether it has the source.
func (v storyView) function(in *dom.Node, l *story.Lines, f codepath.Func, whole bool) bool {
	lines, notice := v.teller().Source(l, f, v.excerpt)
	title := in.Add("p.v-pair", "").Set("translate", "no")
	title.Add("b", name(f.Name))
	title.Add("code.v-position", excerpt.Position(story.Mark{Func: f, Line: f.First}.Frame())).Set("title", text.Visible(f.File))
	if len(lines) == 0 {
		for _, m := range l.Marks {
			if m.Func == f {
				in.Add("p", explain.Join(excerpt.Position(m.Frame()), m.Text))
			}
		}
		in.Add("p.v-small", notice)
		return false
	}
	box := in.Add("div.v-code", "").Set("translate", "no")
	if v.showsFailure() && !whole {
		v.statements(box, lines)
		return true
	}
	near := func(i int) bool {
		around := lines[max(0, i-linesAfter):min(len(lines), i+linesBefore+1)]
		return whole || i == 0 || slices.ContainsFunc(around, func(line story.Line) bool { return line.Mark.Kind != "" })
	}
	for i := 0; i < len(lines); i++ {
		end := i
		for end < len(lines) && !near(end) {
			end++
		}
		if end-i > 2 {
			button(box, "v-link v-hidden", v.count("story.hidden", end-i), "all-lines", 0)
			i = end - 1
			continue
		}
		v.line(box, lines[i])
	}
	return true
}

// statements shows what why --test prints of a function: the statements that ran and led to its marks.
func (v storyView) statements(box *dom.Node, lines []story.Line) {
	statements, hidden := story.Statements(lines, false), len(lines)
	for i, line := range statements {
		if story.IsNearMark(statements, i, story.StatementsBeforeFailure) {
			v.line(box, line)
			hidden--
		}
	}
	if hidden > 0 {
		button(box, "v-link v-hidden", v.count("story.hidden", hidden), "all-lines", 0)
	}
}

func (v storyView) line(box *dom.Node, line story.Line) {
	row := box.Add("p", "").Flag("data-ran", line.Ran).Set("data-mark", line.Mark.Kind)
	row.Add("i", strconv.Itoa(line.Number))
	findingview.Highlight(row.Add("code", ""), line.Text)
	if line.Mark.Text != "" {
		row.Add("strong", line.Mark.Text)
	} else if !line.Ran && strings.TrimSpace(line.Text) != "" {
		row.Add("span.sr", v.t("story.skipped"))
	}
}
