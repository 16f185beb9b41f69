package viewer

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/screen/diagnosis/frame"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/control"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/link"
)

// Env is what the view needs from the page around it.
type Env struct {
	Lang    string
	Palette draw.Palette
	Embed   bool // the page is in a small frame
	Copied  bool // the user has just copied the finding for an issue
	// Href returns the URL of a link to the viewer.
	Href func(link.Link) string
	// Share returns the snippets for a link. The title names what it shows.
	Share func(to link.Link, title string) link.Snippets
	// Lesson returns the title of a lesson and a link to it, or two empty strings.
	Lesson func(id string) (title, href string)
}

type view struct {
	*Model
	Env
	x *explain.Explainer

	unanswered []trace.Frame // whose source the server has not sent
}

// Limits on what the view lists.
const (
	maxName     = 200 // characters of a name from the recording
	maxTriggers = 8
	maxGaps     = 50
)

func (v *view) guideURL() string {
	docs := "https://github.com/informerscope/informerscope/blob/main/docs/"
	if v.Lang != "en" {
		docs += v.Lang + "/"
	}
	return docs + "guides/debug-controller.md"
}

func (v *view) t(key string, args ...string) string { return text.In(v.Lang, "viewer."+key, args...) }

func (v *view) count(key string, n int) string { return v.t(key, "n", draw.Number(n)) }

// name makes text from the recording short, and its invisible characters visible.
func name(s string) string { return text.Isolated(tell.Middle(s, maxName)) }

// clock prints a time in the recording.
func clock(ns int64) string { return strconv.FormatFloat(float64(ns)/1e9, 'f', 6, 64) + " s" }

// button adds a button that sends a message with a number.
func button(in *dom.Node, class, label, action string, value int) *dom.Node {
	return in.Add("button."+class, label).Set("data-act", action).Set("data-value", strconv.Itoa(value))
}

// tool adds a button that shows a symbol and is named by a message.
func (v *view) tool(in *dom.Node, symbol, key, action string, value int, enabled bool) {
	frame.Tool(in, symbol, v.t(key), action, value, enabled)
}

// Status describes the open recording in one line.
func (m *Model) Status(lang string) string {
	v := &view{Model: m, Env: Env{Lang: lang}}
	if !m.shown() {
		return v.t("title")
	}
	kind, dropped := "status.recording", v.t("status.complete")
	if m.isRunning() {
		kind = "status.live"
	}
	if len(m.a.Gaps) > 0 {
		dropped = v.count("status.gaps", m.a.Outages())
	} else if m.isCutOff() {
		dropped = v.t("status.partial")
	}
	from, to := m.whole()
	if !m.lacksStart() {
		from = 0 // the time axis and analyze count from the start of the process
	}
	return strings.Join([]string{name(cmp.Or(m.a.Rec.Process.Program, m.folder)), v.t(kind), explain.Duration(to - from), dropped}, " · ")
}

// View returns the elements to show.
func (m *Model) View(env Env) *dom.Node {
	v := &view{Model: m, Env: env}
	m.lang = env.Lang
	root := dom.New("div.v-root")
	if !m.shown() {
		v.start(root.Add("div.v-start", ""))
		return root
	}
	v.x = explain.New(m.a, env.Lang)
	if m.tab == graphTab {
		return v.graphPage()
	}
	if env.Embed && m.caseIndex() < 0 {
		root = dom.New("div.v-root v-embed")
		v.embedded(root)
		return root
	}
	v.tabBar(root)
	layout := frame.New(root, env.Lang, m.tab)
	v.left(layout)
	announcement := v.main(layout)
	if m.automatic || m.following {
		announcement = "" // only the user's own moves are read aloud
	}
	root.Add("p.sr", announcement).Set("role", "status")
	v.requestSources(root.Add("div", "").Set("hidden", ""))
	return root
}

// main shows the headline and the current tab. It returns their gist for screen readers.
func (v *view) main(in *frame.Frame) (announcement string) {
	f, panes := v.currentFinding(), in.Panes
	if v.asking() {
		v.question(in.Headline, in.Above)
	} else if v.tab == storyTab {
		storyView{v}.storyHeadline(in.Headline)
		f = nil
	} else {
		v.headline(in.Headline)
		v.verdict(in.Above)
	}
	v.notices(in.Notices)
	if v.canPlay(f) {
		button(in.Tabs, "v-button v-play", "▸ "+v.t("play"), "play-finding", 0)
	}
	if f != nil {
		announcement = explain.Join(in.Headline.Children()[0].TextContent(), v.occurrences(in.Steps, f))
		in.CopyForIssue(v.markdown(f), v.Copied)
	}
	middle := panes.Add("section.v-middle", "").Set("data-keys", "").Set("tabindex", "0").Set("aria-label", v.t("middle"))
	if v.tab == overviewTab {
		v.overview(middle)
		return v.t("tab.overview")
	}
	if v.tab == storyTab {
		return storyView{v}.storyPanes(panes, middle)
	}
	middle.Set("aria-describedby", "v-keys")
	if v.tab == evidenceTab && f != nil {
		v.evidence(middle, panes.Add("section.v-side", "").Set("aria-label", v.t("side")), f)
		return announcement
	}
	v.middle(middle)
	announcement = v.why(panes.Add("section.v-why", "").Set("aria-labelledby", "v-why-title"))
	if v.tab != timelineTab {
		announcement = text.Plain(v.picture.caption)
	}
	return announcement
}

// start shows the progress of loading, or how to get a recording.
func (v *view) start(in *dom.Node) {
	current := v.source != "" && v.wanted.Source == v.source
	switch {
	case current && v.phase == loading:
		in.Add("h1", v.t("loading"))
		in.Add("progress", "").Set("max", "100").Set("value", strconv.Itoa(int(v.progress*100))).Set("aria-label", v.t("loading"))
		in.Add("p", v.count("events", int(v.first.a.Rec.Len())))
		return
	case current && v.phase == live:
		in.Add("h1", v.t("waiting"))
		in.Add("p", v.t("waiting.about")).Set("role", "status")
		v.processPicker(in)
		return
	case current:
		in.Add("p.v-notice", v.problemText()).Set("role", "alert")
		v.askForToken(in)
		v.processPicker(in)
	case link.IsURL(v.wanted.Source):
		v.consent(in)
		return
	case v.wanted.Source != "":
		in.Add("p.v-notice", v.t("problem.gone")).Set("role", "alert")
	case v.process != nil:
		button(in, "v-link", v.t("resume"), "resume", 0)
	}
	if v.Embed {
		return
	}
	in.Add("h1", v.t("start.title"))
	in.Add("p.v-lead", v.t("start.lead"))
	in.Add("a.v-primary", v.t("sample")).Set("href", v.Href(link.Link{Source: link.Sample}))
	for i, command := range [...]string{"informerscope run -- make run", "informerscope open rec"} {
		key := [...]string{"start.record", "start.open"}[i]
		in.Add("h2", v.t(key))
		in.Add("p", v.t(key+".before"))
		in.Add("pre", command)
		in.Add("p", v.t(key+".after"))
	}
	choosers := in.Add("div.v-bar", "")
	choosers.Add("label.file", v.t("start.file")).Add("input", "").Set("type", "file").Set("multiple", "")
	choosers.Add("label.file", v.t("start.folder")).Add("input", "").Set("type", "file").Set("webkitdirectory", "")
	in.Add("p", "").Add("a", v.t("start.guide")).Set("href", v.guideURL()).Set("target", "_blank").Set("rel", "noopener")
	v.caseLinks(in)
}

// askForToken adds the token's field if the server has refused the tab's token.
func (v *view) askForToken(in *dom.Node) {
	if v.problem == "unauthorized" {
		in.Append(control.Token(text.For(v.Lang).Text))
	}
}

func (v *view) problemText() string {
	if v.problem == "shut" || v.problem == "barred" {
		return v.fileMessage(v.problem)
	}
	return v.t("problem."+cmp.Or(v.problem, "empty"), "why", name(strings.TrimPrefix(v.detail, "trace: ")))
}

func (v *view) headline(h1 *dom.Node) {
	if f := v.currentFinding(); f != nil {
		h1.Add("b", v.x.Summary(*f).Headline)
	} else if c := &v.a.Controllers[v.controller]; v.controller != 0 {
		h1.Add("b", name(c.Name))
		h1.Add("", " "+v.t("headline", "reconciles", v.count("reconciles", len(c.Reconciles)), "keys", v.count("keys", len(c.Keys))))
	} else {
		h1.Add("b", v.t("controllers.none"))
	}
}

// notices says what is missing from the recording.
func (v *view) notices(in *dom.Node) {
	alerts := in.Add("div", "").Set("role", "status")
	if v.problem != "" {
		p := alerts.Add("p.v-notice", v.problemText()+" "+v.t("partial")+" ")
		if v.problem == "full" && v.source == link.Server && v.caughtUp {
			button(p, "v-link", v.t("newest"), "reload", 0)
		}
		v.askForToken(alerts)
	} else if v.file.TruncatedAt > 0 {
		alerts.Add("p.v-notice", v.t("truncated"))
	}
	for _, notice := range v.fileNotices(v.Lang) {
		if !v.Embed || notice != text.In(v.Lang, "analysis.report.cut") { // an embed says that below the fix
			alerts.Add("p.v-notice", notice)
		}
	}
	if v.isTrace() && v.tab == evidenceTab {
		alerts.Add("p.v-notice", v.t("simulated"))
	}
	if v.skipped {
		alerts.Add("p.v-notice", v.t("skipped"))
	}
	if v.isPart() && len(v.findings) > 0 {
		alerts.Add("p.v-notice", v.t("unproven"))
	}
	if v.missing {
		alerts.Add("p.v-notice", v.t("missing"))
	}
	if n := v.a.Inconsistent(); n > 0 {
		alerts.Add("p.v-notice", text.In(v.Lang, "analysis.report.inconsistent", "n", draw.Number(n)))
	}
	for _, id := range v.a.Notices {
		alerts.Add("p.v-notice", v.t("recorder", "text", name(v.a.Rec.Text(id))))
	}
	if len(v.a.Gaps) == 0 {
		return
	}
	gaps := in.Add("details.v-notice", "")
	gaps.Add("summary", v.count("gaps", v.a.Outages()))
	for _, g := range v.a.Gaps[:min(maxGaps, len(v.a.Gaps))] {
		p := gaps.Add("p", "")
		button(p, "v-link", clock(v.a.At(g.Seq)), "moment", int(g.Seq))
		if g.Lost > 0 {
			p.Add("", " · "+v.count("events", int(g.Lost)))
		}
		p.Add("", " · "+name(v.a.Rec.Text(g.Reason)))
	}
}
