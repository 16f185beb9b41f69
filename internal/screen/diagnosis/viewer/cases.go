package viewer

import (
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/link"
)

// classCase is a recording whose findings stay hidden until the learner has chosen a cause.
type classCase struct {
	source  string
	kind    string   // of the finding that is the answer
	choices []string // kinds of finding; the message "viewer.cause.KIND" describes each as a cause
}

// cases are in order of difficulty. The messages "viewer.SOURCE", ".hint" and ".answer" tell each story.
var cases = []classCase{
	{link.Cases[0], "stuck-worker", []string{"never-forgotten", "slow-handler", "stuck-worker", "hot-loop"}},
	{link.Cases[1], "fight", []string{"stale-read", "fight", "hot-loop", "stuck-worker"}},
	{link.Cases[2], "backoff-bypassed", []string{"fight", "never-forgotten", "stale-read", "backoff-bypassed"}},
}

// caseIndex returns the place of the open recording in cases, or -1.
func (l *loader) caseIndex() int {
	return slices.IndexFunc(cases, func(c classCase) bool { return c.source == l.source })
}

// asking reports whether the viewer waits for the learner's diagnosis.
func (m *Model) asking() bool { return m.caseIndex() >= 0 && m.diagnoses[m.source] == "" }

// diagnose takes the learner's choice and shows the finding.
func (m *Model) diagnose(choice int) {
	if !m.asking() {
		return
	}
	c := cases[m.caseIndex()]
	m.diagnoses[m.source] = c.choices[max(0, min(choice, len(c.choices)-1))]
	m.examined = 0
	m.refresh()
	m.apply(link.Link{Source: m.source, Finding: c.kind})
}

// askAgain hides the finding again.
func (m *Model) askAgain() {
	if m.caseIndex() >= 0 {
		delete(m.diagnoses, m.source)
		m.refresh()
		m.apply(link.Link{Source: m.source})
	}
}

// question shows a case's symptom and the causes to choose from.
func (v *view) question(h1, in *dom.Node) {
	i := v.caseIndex()
	h1.Add("b", v.t("case.title", "i", strconv.Itoa(i+1), "total", strconv.Itoa(len(cases))))
	h1.Add("", " "+v.t(v.source))
	choices := in.Add("div.v-choices", "").Set("role", "group").Set("aria-label", v.t("case.choose"))
	for n, kind := range cases[i].choices {
		choice := button(choices, "v-button", "", "diagnose", n).Set("aria-keyshortcuts", strconv.Itoa(n+1))
		choice.Add("kbd", strconv.Itoa(n+1)).Flag("aria-hidden", true)
		choice.Add("span", v.t("cause."+kind))
	}
	hint := in.Add("details.v-small", "")
	hint.Add("summary", v.t("case.choose"))
	hint.Add("p", v.t(v.source+".hint"))
}

// verdict says whether the learner's diagnosis was right, and leads to the next case.
func (v *view) verdict(in *dom.Node) {
	i := v.caseIndex()
	if i < 0 {
		return
	}
	chosen := v.diagnoses[v.source]
	right := chosen == cases[i].kind
	p := in.Add("p.v-notice v-verdict", "").Flag("data-right", right).Set("role", "alert")
	if right {
		p.Add("b", "✓ "+text.In(v.Lang, "ask.right"))
	} else {
		p.Add("b", "✕ "+text.In(v.Lang, "lesson.wrong"))
		p.Add("", " "+v.t("case.chosen", "choice", v.t("cause."+chosen)))
		p.Add("br", "")
	}
	p.Add("", " "+v.t(v.source+".answer")+" ")
	if !right {
		button(p, "v-link", text.In(v.Lang, "ask.again"), "ask-again", 0)
	}
	if i+1 < len(cases) {
		p.Add("a", v.t("case.next")).Set("href", v.Href(link.Link{Source: cases[i+1].source}))
	}
}

func (v *view) caseLinks(in *dom.Node) {
	in.Add("h2", v.t("cases"))
	in.Add("p", v.t("cases.about"))
	list := in.Add("ul", "")
	for _, c := range cases {
		list.Add("li", "").Add("a", v.t(c.source)).Set("href", v.Href(link.Link{Source: c.source}))
	}
}
