package changeview

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/screen/diagnosis/frame"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/control"
	"github.com/informerscope/informerscope/internal/ui/dom"
	viewerlink "github.com/informerscope/informerscope/internal/ui/link"
)

// Env is what the screen needs from the page around it.
type Env struct {
	Lang       string
	Sample     bool // the summary is the sample's
	SampleLink string
	Lesson     func(id string) (title, href string)
	// Diagram returns the link to the informer and queue diagram, with an object selected unless it is the
	// zero Ref. It returns "" if there is no such diagram.
	Diagram func(changes.Ref) string
	// HasTrace says that the host can convert the watch for that diagram.
	HasTrace bool
	Link     viewerlink.Link // as in the address bar
	Embed    bool            // the page is in a small frame
	Copied   bool            // the user has just copied the finding for an issue
	// Namespace is the one that the URL asks for, or "". AllNamespaces is the link to the screen without it.
	Namespace, AllNamespaces string
	// Snippets returns the snippets for a link. The title names what it shows.
	Snippets func(to viewerlink.Link, title string) viewerlink.Snippets
}

// view draws one frame.
type view struct {
	*Model
	changes.Words
	env  Env
	rows []changes.Row // that the graph shows
}

const (
	watchCommand   = "informerscope watch -A"
	kubectlCommand = "kubectl get deployments -w -o json --output-watch-events --show-managed-fields > watch.json"
)

// View returns the screen.
func (m *Model) View(env Env) *dom.Node {
	v, root := view{m, changes.Words{Lang: env.Lang}, env, nil}, dom.New("div.v-root c-root")
	if m.summary == nil {
		v.start(root.Add("div.v-start", ""))
		return root
	}
	if small := v.embedded(); small != nil {
		return small
	}
	layout, f := frame.New(root, env.Lang, cmp.Or(v.shownTab(), namedGraphTab)), v.selectedFinding()
	v.left(layout)
	v.title(layout.Headline)
	v.scope(layout.Above)
	v.notices(layout.Notices.Set("class", "c-notices"))
	v.tabs(layout)
	if f != nil {
		layout.CopyForIssue(v.markdown(f, v.Lang), env.Copied)
	}
	if v.shownTab() == evidenceTab {
		v.evidenceOf(f, layout.Panes)
		return root
	}
	main, side := layout.Panes.Add("section.c-main", ""), layout.Panes.Add("section.c-side", "")
	switch s := v.summary; {
	case len(s.Rows) > 0:
		v.rows = v.shownRows()
		v.graph(main)
	case s.Origin.Live:
		v.waiting(main.Add("div.c-waiting", ""))
	}
	v.latest(main)
	v.history(main.Add("div.c-history", ""))
	if len(v.summary.Rows) > 0 {
		frame.Markup(main.Add("p.v-small", "").Set("id", "v-keys"), v.Say("view.keys"))
	}
	v.change(side.Add("div.c-change", ""), layout.Steps)
	v.advice(side.Add("div.c-fix", ""))
	return root
}

func (v view) left(in *frame.Frame) {
	s := v.summary
	v.bugs(in.Source)
	list := frame.List{Total: len(s.Findings), Current: v.findingIndex(v.selectedFinding()), NotesOpen: v.notesOpen, None: v.verdict(v.NoFindings(s))}
	for i, f := range s.Findings {
		if f.Severity == evidence.Warning {
			list.Warnings = i + 1
		}
	}
	list.Card = func(i int) (evidence.Finding, string) { return v.Explain(s.Findings[i], s.Start), s.Findings[i].ID() }
	in.Findings(list)
	in.SearchBox(v.query, v.Say("view.search"), v.Say("view.search"))
	extent := in.Left.Add("section.v-lower", "")
	extent.Add("p.v-small", v.Totals(s))
	v.period(extent)
	v.reported(in.Left)
	v.setAside(in.Left)
	unchecked := in.Left.Add("section.v-lower", "")
	unchecked.Add("h2", text.In(v.Lang, "analysis.overview.unchecked"))
	if s.Deleting > 0 && len(s.Findings) > 0 { // otherwise the empty list says so
		unchecked.Add("p.v-small", v.Deleting(s))
	}
	unchecked.Add("p.v-small", v.Say("blind"))
}

// reported lists the problems that objects report and no finding quotes.
func (v view) reported(parent *dom.Node) {
	if v.summary.Reported.Count == 0 {
		return
	}
	box := parent.Add("section.v-lower c-aside", "")
	box.Add("h2", v.Say("reported.title"))
	for _, line := range v.Reported(v.summary.Reported) {
		box.Add("p.v-small", line)
	}
}

// setAside lists the series that exemptions explain, unless there is a warning to read first.
func (v view) setAside(parent *dom.Node) {
	warned := len(v.summary.Findings) > 0 && isFault(&v.summary.Findings[0])
	if len(v.summary.SetAside) == 0 || warned {
		return
	}
	box := parent.Add("section.v-lower c-aside", "")
	box.Add("h2", v.Say("aside.title"))
	for _, a := range v.summary.SetAside {
		reason, lines := v.Aside(a)
		box.Add("p", reason)
		for _, line := range lines {
			box.Add("p.v-small", line)
		}
	}
}

// waiting says what is being watched, and what will appear, until the first change.
func (v view) waiting(box *dom.Node) {
	box.Add("p", v.Say("view.waiting.about"))
	if resources := v.summary.Origin.Resources; len(resources) > 0 {
		box.Add("h2", v.Say("view.waiting.resources"))
		box.Add("p.v-small", text.Visible(strings.Join(slices.Sorted(maps.Values(resources)), ", ")))
	}
	box.Add("p", "").Add("a", v.Say("view.start.sample")).Set("href", v.env.SampleLink)
}

func button(parent *dom.Node, class, label, action, value string) *dom.Node {
	return parent.Add("button."+class, label).Set("type", "button").Set("data-act", action).Set("data-value", value)
}

// start is the screen without a summary.
func (v view) start(page *dom.Node) {
	page.Add("h1", v.Say("view.title"))
	if v.problem == "" {
		page.Add("p", v.Say("view.loading")).Set("role", "status")
		return
	}
	if v.problem == Unauthorized {
		v.askForToken(page)
		return
	}
	page.Add("p", v.Say("view.start"))
	page.Add("pre", watchCommand)
	page.Add("p", v.Say("view.start.file"))
	page.Add("pre", kubectlCommand)
	page.Add("div.v-bar", "").Add("label.file", text.In(v.Lang, "viewer.start.file")).Add("input", "").Set("type", "file")
	page.Add("a", v.Say("view.start.sample")).Set("href", v.env.SampleLink)
}

func (v view) askForToken(box *dom.Node) {
	box.Add("p.v-notice", v.Say("view.unauthorized")).Set("role", "alert")
	box.Append(control.Token(text.For(v.Lang).Text))
}

// headlined returns the finding that the headline is about, or nil.
func (v view) headlined() *changes.Finding {
	f := v.selectedFinding()
	// Selecting an object that has only a note must not replace a warning with "No warnings".
	yields := f == nil || v.finding == "" && !isFault(f)
	if yields && len(v.summary.Findings) > 0 {
		return &v.summary.Findings[0]
	}
	return f
}

// title adds the headline. The writers and the field of a warning have the colour of their links.
func (v view) title(h1 *dom.Node) {
	f := v.headlined()
	rest := v.headline(f)
	h1.Set("class", tone(f))
	var names []string
	if isFault(f) && !f.CauseIsUnseen() {
		for _, name := range slices.Concat(f.Writers, f.Paths[:min(len(f.Paths), 1)]) {
			names = append(names, text.Visible(name))
		}
	}
	for {
		at, next := len(rest), 0
		for i, name := range names {
			if found := strings.Index(rest, name); name != "" && found >= 0 && (found < at || found == at && len(name) > len(names[next])) {
				at, next = found, i
			}
		}
		h1.Add("span", rest[:at])
		if at == len(rest) {
			return
		}
		h1.Add("b", names[next])
		rest, names[next] = rest[at+len(names[next]):], ""
	}
}

func (v view) headline(f *changes.Finding) string {
	s := v.summary
	switch {
	case f != nil && f.Ended:
		return v.Say("view.ended", "title", v.Explain(*f, s.Start).Title, "time", changes.Time(f.Last))
	case f != nil && (f.Severity == evidence.Warning || v.finding != ""):
		return v.Explain(*f, s.Start).Headline
	case len(s.Missing) > 0:
		return v.NoFindings(s)
	case s.Snapshot != nil:
		return v.Say("view.snapshot")
	case s.Reported.Count > 0:
		return v.verdict(v.Say("view.reported", "reason", v.Brief(s.Reported.Examples[0])))
	case s.Changes > 0:
		return v.verdict(v.Say("view.healthy"))
	}
	return v.verdict(v.NoChanges(s))
}

func (v view) notices(box *dom.Node) {
	if v.problem == Unauthorized {
		v.askForToken(box)
	} else if v.problem != "" {
		box.Add("p.v-notice", v.Say("view.disconnected")).Set("role", "alert")
	}
	if v.missing() {
		box.Add("p.v-notice", text.In(v.Lang, "viewer.missing"))
	}
	if v.env.Sample {
		box.Add("p.v-notice", v.Say("view.sample")+" ").Add("code", watchCommand)
	}
	if f := v.headlined(); v.summary.Origin.Demo && f != nil && f.Kind == changes.KindRestart {
		box.Add("p.v-notice", v.Say("view.demo.crash"))
	}
	v.lateNotice(box)
	lines := v.Notices(v.summary)
	if len(lines) > 2 {
		box = box.Add("details.v-notice", "")
		box.Add("summary", v.Count("view.notices", len(lines)))
	}
	for _, line := range lines {
		box.Add("p.v-notice", line)
	}
}

func (v view) tabs(in *frame.Frame) {
	if len(v.summary.Findings) > 0 {
		in.Tab(text.In(v.Lang, "viewer.tab.evidence"), evidenceTab, v.shownTab() == evidenceTab)
	}
	in.Tab(v.Say("view.title"), graphTab, v.shownTab() == graphTab)
	if href := v.env.Diagram(changes.Ref{}); href != "" {
		in.Tabs.Add("a.v-tab", v.Say("view.diagram")).Set("href", href)
	} else if v.env.HasTrace {
		in.Tabs.Add("a.v-tab", v.Say("view.diagram")).Set("href", DiagramLink).Set("data-act", OpenDiagram)
	}
}

// latest lists the objects of a snapshot that were written last.
func (v view) latest(parent *dom.Node) {
	s := v.summary.Snapshot
	if s == nil || len(s.Latest) == 0 {
		return
	}
	parent.Add("h2", v.Say("report.latest"))
	for _, last := range s.Latest {
		parent.Add("p", v.Write(last))
	}
}

// isFault reports whether a finding is a warning that has not ended.
func isFault(f *changes.Finding) bool { return f != nil && !f.Ended && f.Severity != evidence.Note }

// tone returns the class that colours something by its finding. Red is a warning's cause.
func tone(f *changes.Finding) string {
	if isFault(f) {
		return "fault"
	}
	return "plain"
}

// change shows the selected change as a diff, and the buttons that step through the changes.
func (v view) change(box, steps *dom.Node) {
	all, at := v.listed()
	if len(all) == 0 {
		return
	}
	c, h := all[at], v.summary.History
	title := "view.change.latest"
	if at < len(all)-1 {
		title = "view.change.earlier"
	}
	box.Add("h2", v.Say(title))
	frame.Tool(steps, "‹", v.Say("view.previous"), "next-change", -1, at > 0)
	steps.Add("span.v-small", v.Say("view.position", "at", explain.Count(at+1), "total", explain.Count(len(all))))
	frame.Tool(steps, "›", v.Say("view.next"), "next-change", 1, at < len(all)-1)
	box.Add("p.v-small", text.Visible(h.Object.String()))
	box.Add("p.v-small", v.Change(c))
	if len(c.Fields) > 0 {
		v.diff(box.Add("div.c-diff", "").Set("tabindex", "0").Set("role", "group").Set("aria-label", v.Say(title)), c)
	}
	if c.ChangesHiddenValue() {
		box.Add("p.v-small", v.Say("value.hidden"))
	}
	if href := v.env.Diagram(h.Object); href != "" {
		box.Add("a", v.Say("view.open")).Set("href", href)
	}
}

// diff prints the changed fields like YAML, each below the parents that it does not share with the last one.
func (v view) diff(box *dom.Node, c changes.Change) {
	var previous []string
	for _, f := range c.Fields {
		parts := changes.SplitPath(v.Path(f.Path))
		if len(parts) == 0 {
			continue
		}
		line := func(element, mark string, depth int, value string) {
			key := parts[depth]
			if !strings.Contains(key, "=") {
				key = strings.TrimSuffix(strings.TrimPrefix(key, "["), "]")
			}
			box.Add(element, mark+strings.Repeat("  ", depth)+key+": "+text.Visible(value))
		}
		leaf := len(parts) - 1
		for depth := range leaf {
			if depth >= len(previous) || !slices.Equal(parts[:depth+1], previous[:depth+1]) {
				line("div", "  ", depth, "")
			}
		}
		if f.Old != "" {
			line("del", "− ", leaf, f.Old)
		}
		if f.New != "" {
			line("ins", "+ ", leaf, f.New)
		}
		if f.Old == "" && f.New == "" {
			line("div", "~ ", leaf, "…")
		}
		previous = parts
	}
	if c.MoreFields > 0 {
		box.Add("div", v.Count("fields.more", c.MoreFields))
	}
}

func (v view) advice(box *dom.Node) {
	f := v.selectedFinding()
	if f == nil {
		return
	}
	worded, card := v.Explain(*f, v.summary.Start), box.Add("div.v-advice", "")
	card.Add("h2", v.Say("view.fix"))
	card.Add("p.v-small", worded.Detail)
	card.Add("p", worded.Advice)
	if title, href := v.env.Lesson(worded.Lesson); href != "" {
		card.Add("a", v.Say("view.lesson", "title", title)).Set("href", worded.AtLessonStep(href))
	}
}

// bugs shows the presenter's switches for the demo cluster.
func (v view) bugs(in *dom.Node) {
	bugs := v.summary.Origin.Bugs
	if len(bugs) == 0 {
		return
	}
	bar := in.Add("div.v-bar", "")
	for _, name := range slices.Sorted(maps.Keys(bugs)) {
		next := "on"
		if bugs[name] {
			next = "off"
		}
		button(bar, "v-tool", v.Say("view.bug."+name+"."+next), "bug", name+":"+next)
	}
	bar.Add("p.v-small", v.Say("view.bug.delay"))
}
