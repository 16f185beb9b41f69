package changeview

import (
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/analysis/markdown"
	"github.com/informerscope/informerscope/internal/live/changes"
	"github.com/informerscope/informerscope/internal/ui/findingview"
	"github.com/informerscope/informerscope/internal/ui/sharepanel"
	"github.com/informerscope/informerscope/internal/ui/viewer/dom"
	viewerlink "github.com/informerscope/informerscope/internal/ui/viewer/link"
	"github.com/informerscope/informerscope/wasm/text"
)

// Sharing is what the screen needs to share and to embed a finding. The zero value offers only Markdown.
type Sharing struct {
	Link   viewerlink.Link // the source, and the finding that the URL names
	Embed  bool            // the page is in a small frame
	CanCut bool            // the browser has the events of the watch
	// Snippets returns the snippets for a link. The title names what it shows.
	Snippets func(to viewerlink.Link, title string) viewerlink.Snippets
}

// named returns the finding that a link names by its number from 1, its kind or its ID, or nil.
func (m *Model) named(name string) *changes.Finding {
	for i := range m.summary.Findings {
		if f := &m.summary.Findings[i]; name == strconv.Itoa(i+1) || name == f.Kind || name == f.ID() {
			return f
		}
	}
	return nil
}

// Select selects the finding that a link names, if the summary has it.
func (m *Model) Select(name string) Effect {
	if m.summary == nil || m.named(name) == nil {
		return 0
	}
	return m.Update("finding", m.named(name).ID(), 0)
}

// Shared returns the finding that the Share panel offers, or nil.
func (m *Model) Shared() *changes.Finding {
	if m.summary == nil {
		return nil
	}
	return m.selectedFinding()
}

// Image returns the shared finding as an SVG file, or "".
func (m *Model) Image(lang string) string {
	if m.Shared() == nil {
		return ""
	}
	return sharepanel.Image(m.evidence(m.Shared(), lang))
}

func (m *Model) evidence(f *changes.Finding, lang string) *findingview.View {
	worded := changes.Words{Lang: lang}.Explain(*f, m.summary.Start)
	return &findingview.View{Finding: &worded, Steps: worded.Steps(), Lang: lang}
}

// linkTo returns the link to a finding. Its number can change while a watch goes on.
func (v view) linkTo(f *changes.Finding) viewerlink.Link {
	l := viewerlink.Link{Source: v.env.Sharing.Link.Source, Finding: f.ID()}
	for i := range v.summary.Findings {
		if f == &v.summary.Findings[i] && !v.summary.Origin.Live {
			l.Finding = strconv.Itoa(i + 1)
		}
	}
	return l
}

// share adds the buttons for the selected finding to a bar, and the panel to a box.
func (v view) share(bar, box *dom.Node) {
	f, env := v.selectedFinding(), v.env.Sharing
	if f == nil {
		return
	}
	worded, panel := v.evidence(f, v.Lang).Finding, sharepanel.Panel{State: &v.sharing, Lang: v.Lang, Snippets: env.Snippets}
	s := sharepanel.Subject{Title: worded.Headline, Markdown: markdown.Finding(worded, markdown.Options{Lang: v.Lang}),
		Link: v.linkTo(f), InCut: viewerlink.Link{Finding: f.Kind}, CanCut: env.CanCut, CanRender: !v.summary.Origin.Live}
	panel.Buttons(bar.Add("div.v-root v-bar v-inline", ""), s.Markdown)
	if !panel.Open || env.Snippets == nil {
		return
	}
	in := box.Add("div.v-root v-inline", "").Add("div.v-panel", "")
	s.Arguments = "WATCH --finding " + s.Link.Finding
	if v.summary.Origin.Live {
		in.Add("p.v-notice", text.In(v.Lang, "viewer.share.live"))
		s.Arguments = "WATCH"
		if !strings.HasSuffix(f.Object.Name, "*") {
			s.Arguments += " --key " + sharepanel.Quote(strings.ToLower(f.Object.Kind)+"/"+f.Object.Key())
		}
	}
	panel.Show(in, s)
}

// missing reports whether the link names a finding that the watch does not have.
func (v view) missing() bool {
	name := v.env.Sharing.Link.Finding
	return name != "" && v.named(name) == nil
}

// embedded returns one finding for a small frame, or nil if the frame shows the whole screen.
func (v view) embedded() *dom.Node {
	f, env := v.selectedFinding(), v.env.Sharing
	if f == nil || !env.Embed || env.Link.Finding == "" && !viewerlink.IsURL(env.Link.Source) {
		return nil
	}
	shown, root := v.evidence(f, v.Lang), dom.New("div.v-root v-embed")
	shown.Lesson = v.env.Lesson
	root.Add("h1", "").Add("b", shown.Finding.Headline)
	if notices := root.Add("div.v-notices", ""); v.missing() {
		notices.Add("p.v-notice", text.In(v.Lang, "viewer.missing"))
	}
	panes := root.Add("div.v-panes", "")
	middle := panes.Add("section.v-middle", "").Set("data-keys", "").Set("tabindex", "0").Set("aria-label", text.In(v.Lang, "finding.steps"))
	shown.Diagram(middle, max(v.width, minEmbedWidth))
	side := panes.Add("section.v-side", "").Set("tabindex", "0").Set("aria-label", v.Say("view.fix"))
	side.Add("p.v-detail", shown.Finding.Detail)
	shown.Fix(side)
	shown.Facts(side)
	for _, notice := range v.Notices(v.summary) {
		side.Add("p.v-small", notice)
	}
	bar := root.Add("div.v-bar", "")
	bar.Add("span.v-grow", "")
	bar.Add("a", text.In(v.Lang, "viewer.full")).Set("href", env.Snippets(v.linkTo(f), "").Link).Set("target", "_blank").Set("rel", "noopener")
	return root
}

// minEmbedWidth is the width of a diagram until its pane has been measured, in pixels.
const minEmbedWidth = 240
