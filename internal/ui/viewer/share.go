package viewer

import (
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/analysis/evidence"
	"github.com/informerscope/informerscope/internal/analysis/markdown"
	"github.com/informerscope/informerscope/internal/ui/viewer/dom"
	"github.com/informerscope/informerscope/internal/ui/viewer/link"
	"github.com/informerscope/informerscope/wasm/text"
)

// sharing is the state of the Share panel and of the copy buttons.
type sharing struct {
	sharePanel bool
	publishAt  string // where the user will upload the recording
	copied     string // the name of the text that was copied last
}

// examplePlace stands for the URL of a recording that has not been uploaded.
const examplePlace = "https://example.com/finding.jsonl.gz"

// updateSharing handles the messages about sharing. It returns false for any other message.
func (m *Model) updateSharing(msg Msg) bool {
	switch msg.Action {
	case "share":
		m.sharePanel = !m.sharePanel
	case "publish-at":
		m.publishAt = msg.Value
	case "copied":
		m.copied = msg.Value
	case "not-copied": // the panel has the text to select
		m.sharePanel, m.copied = true, ""
	default:
		return false
	}
	return true
}

// markdown returns the selected occurrence of a finding as Markdown for an issue.
func (v *view) markdown(f *analysis.Finding) string {
	shown := v.findingView(f)
	shown.Finding.Occurrences = []evidence.Occurrence{{At: v.a.At(v.occurrence.Seq), Key: name(v.a.KeyName(v.occurrence.Key)), Steps: shown.Steps}}
	return markdown.Finding(shown.Finding, markdown.Options{Lang: v.Lang, Process: v.a.Rec.Process})
}

// copyButton adds a button that copies a text. The key names the text.
func (v *view) copyButton(in *dom.Node, label, key, content string) {
	if v.copied == key {
		label = v.t("copied")
	}
	in.Add("button.v-button", label).Set("data-copy", content).Set("data-value", key).Set("aria-live", "polite")
}

func (v *view) shareButtons(in *dom.Node) {
	if f := v.currentFinding(); f != nil {
		v.copyButton(in, v.t("issue"), "issue", v.markdown(f))
	}
	button(in, "v-button", v.t("share"), "share", 0).Flag("aria-expanded", v.sharePanel)
}

func (v *view) snippet(in *dom.Node, key, content string) {
	row := in.Add("div.v-snippet", "")
	row.Add("label", v.t("share."+key)).Add("textarea", "").Set("readonly", "").Set("rows", "2").Set("data-shows", content)
	v.copyButton(row, v.t("copy"), "share."+key, content)
}

// share shows the ways to pass on the selected finding, or else the selected reconcile.
func (v *view) share(in *dom.Node) {
	here, f := v.Link(), v.currentFinding()
	l, title := link.Link{Source: here.Source, Process: here.Process}, v.answer().Title
	selector := "--key " + shellQuote(v.a.KeyName(v.key))
	if f != nil && v.tab == evidenceTab {
		l.Finding, title = strconv.Itoa(v.findingIndex()+1), v.x.Summary(*f).Headline
		if i := v.occurrenceIndex(f); i != f.Example {
			l.Occurrence = strconv.Itoa(i + 1)
		}
		selector = "--finding " + l.Finding
		v.snippet(in, "markdown", v.markdown(f))
	} else {
		l.Controller, l.Key = v.a.Controllers[v.controller].Name, v.a.KeyName(v.key)
		if v.reconcile != 0 {
			l.Reconcile = seconds(v.a.At(v.a.Reconciles[v.reconcile].Start))
		}
	}
	if _, all := v.processes(); len(all) > 1 {
		selector += " --process " + strconv.Itoa(v.a.Rec.Process.PID)
	}
	command := func(name, output string) string {
		return "informerscope " + name + " RECORDING " + selector + " --source . -o " + output
	}
	v.snippet(in, "html", command("export", "report.html"))
	if l.Finding != "" {
		v.snippet(in, "image", command("render", "finding.svg"))
	}
	if !link.IsPublished(l.Source) {
		v.snippet(in, "upload", command("export", "finding.jsonl.gz"))
		in.Add("label", v.t("share.place")).Add("input", "").Set("type", "url").Set("data-input", "publish-at").Set("data-shows", v.publishAt).Set("placeholder", examplePlace)
		if l.Source = strings.TrimSpace(v.publishAt); !link.IsURL(l.Source) {
			l.Source = examplePlace
		}
		if l.Process, l.Occurrence = "", ""; l.Finding != "" { // the cut recording has other numbers
			l.Finding = findingName(f)
		}
	}
	snippets := v.Share(l, title)
	v.snippet(in, "link", snippets.Link)
	v.snippet(in, "iframe", snippets.Frame)
	v.snippet(in, "element", snippets.Element)
	if snippets.Local {
		in.Add("p.v-notice", text.In(v.Lang, "share.local"))
	}
}

func shellQuote(s string) string { return "'" + strings.ReplaceAll(text.Visible(s), "'", `'\''`) + "'" }
