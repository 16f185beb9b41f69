package changeview

import (
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/markdown"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/screen/diagnosis/findingview"
	"github.com/informerscope/informerscope/internal/screen/diagnosis/sharepanel"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
	viewerlink "github.com/informerscope/informerscope/internal/ui/link"
)

// Shared returns the finding that the Share dialog offers, or nil.
func (m *Model) Shared() *changes.Finding {
	if m.summary == nil {
		return nil
	}
	return m.selectedFinding()
}

// SharedView returns the shared finding in words, or nil.
func (m *Model) SharedView(lang string) *findingview.View {
	if m.Shared() == nil {
		return nil
	}
	return m.evidence(m.Shared(), lang)
}

func (m *Model) evidence(f *changes.Finding, lang string) *findingview.View {
	worded := changes.Words{Lang: lang}.Explain(*f, m.summary.Start)
	return &findingview.View{Finding: &worded, Steps: worded.Steps(), Lang: lang}
}

func (m *Model) markdown(f *changes.Finding, lang string) string {
	return markdown.Finding(m.evidence(f, lang).Finding, markdown.Options{Lang: lang})
}

// Subject returns the selected finding of the watch from a source, or nil.
func (m *Model) Subject(lang, source string) *sharepanel.Subject {
	f := m.Shared()
	if f == nil {
		return nil
	}
	live := m.summary.Origin.Live
	s := &sharepanel.Subject{Title: m.evidence(f, lang).Finding.Headline, Markdown: m.markdown(f, lang), Arguments: "WATCH", Live: live, CanRender: !live,
		Link: viewerlink.Link{Source: source, Finding: m.findingName(f)}, InCut: viewerlink.Link{Finding: f.Kind}}
	if m.named(f.Kind) != f { // the link must also work for the whole watch
		s.InCut.Finding = f.ID()
	}
	if !live {
		s.Arguments += " --finding " + s.Link.Finding
	} else if !strings.HasSuffix(f.Object.Name, "*") {
		s.Arguments += " --key " + sharepanel.Quote(strings.ToLower(f.Object.Kind)+"/"+f.Object.Key())
	}
	return s
}

// evidenceOf fills two panes with a finding's steps and its fix.
func (v view) evidenceOf(f *changes.Finding, panes *dom.Node) (side *dom.Node) {
	shown := v.evidence(f, v.Lang)
	shown.Lesson = v.env.Lesson
	if f.LeadsWithChain() {
		panes.Set("data-chain", "")
	}
	middle := panes.Add("section.v-middle", "").Set("data-keys", "").Set("tabindex", "0").Set("aria-label", text.In(v.Lang, "finding.steps"))
	shown.Diagram(middle, max(v.width, minEmbedWidth))
	side = panes.Add("section.v-side", "").Set("tabindex", "0").Set("aria-label", v.Say("view.fix"))
	if f.LeadsWithChain() { // the chain has already given the extent
		shown.Fix(side)
		side.Add("p.v-detail", shown.Finding.Detail)
	} else {
		side.Add("p.v-detail", shown.Finding.Detail)
		shown.Fix(side)
	}
	shown.Facts(side)
	return side
}

// embedded returns one finding for a small frame, or nil if the frame shows the whole screen.
func (v view) embedded() *dom.Node {
	f, env := v.selectedFinding(), v.env
	if f == nil || !env.Embed || env.Link.Finding == "" && !viewerlink.IsURL(env.Link.Source) {
		return nil
	}
	shown, root := v.evidence(f, v.Lang), dom.New("div.v-root v-embed")
	root.Add("h1", "").Add("b", shown.Finding.Headline)
	if notices := root.Add("div.v-notices", ""); v.missing() {
		notices.Add("p.v-notice", text.In(v.Lang, "viewer.missing"))
	}
	side := v.evidenceOf(f, root.Add("div.v-panes", ""))
	for _, notice := range v.Notices(v.summary) {
		side.Add("p.v-small", notice)
	}
	bar := root.Add("div.v-bar", "")
	bar.Add("span.v-grow", "")
	bar.Add("a", text.In(v.Lang, "viewer.full")).Set("href", env.Snippets(viewerlink.Link{Source: env.Link.Source, Finding: v.findingName(f)}, "").Link).Set("target", "_blank").Set("rel", "noopener")
	return root
}

// minEmbedWidth is the width of a diagram until its pane has been measured, in pixels.
const minEmbedWidth = 240
