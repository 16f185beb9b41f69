package graphtab

import (
	"cmp"
	"strconv"
	"strings"
	"time"
	"unicode"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/figure/clipfile"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// Dialog adds "Save as a clip", with the styles of the Share dialog.
func (m *Model) Dialog(in *dom.Node, lang string) {
	v, d := view{m, Env{Lang: lang}}, &m.clip
	dialog := in.Add("dialog.share g-clip", "").Set("aria-labelledby", "clip-title").Set("data-close", "clip-close").Flag("data-open", d.isOpen)
	if !d.isOpen {
		return
	}
	inner := dialog.Add("div.inner", "")
	button(inner.Add("h2", v.t("clip.save")).Set("id", "clip-title"), "close", "×", "clip-close").Set("aria-label", v.t("page.close"))
	v.clipFields(inner.Add("div.tools film", ""))
	plan, about := d.job, ""
	if plan == nil {
		plan, about = m.planClip(clipfile.Options{Format: clipfile.SVG, Lang: lang})
	}
	if plan != nil {
		length := max(time.Second, plan.Clip.Length.Round(time.Second))
		about = v.t("graphtab.clip.length", "t", explain.Duration(int64(length))) + " " + plan.Notice()
	}
	inner.Add("p.g-plan", about).Set("role", "status").Flag("data-bad", plan == nil)
	checkbox(inner, v.t("clip.sentence"), "clip-sentence", !d.noSentence)
	checkbox(inner, v.t("live.save.anonymise"), "clip-anonymise", d.anonymises)

	formats := inner.Add("div.tools film", "")
	for _, format := range clipfile.Formats {
		button(formats, "g-format", clipfile.FormatName(format, lang), SaveClip).Set("data-value", format).Flag("aria-disabled", plan == nil || d.job != nil)
	}
	progress := ""
	if d.job != nil {
		progress = v.t("film.making", "file", d.job.File)
		formats.Add("progress", "").Set("max", "100").Set("value", strconv.Itoa(d.job.Percent())).Set("aria-label", progress)
		button(formats, "g-format", v.t("film.stop"), "clip-stop")
	}
	dialog.Add("p.said", cmp.Or(progress, d.said)).Set("role", "status")
}

func (v view) clipFields(in *dom.Node) {
	for _, field := range [][2]string{{"from", v.clip.from}, {"to", v.clip.to}} {
		label := in.Add("label", v.t("graphtab.clip."+field[0]))
		label.Add("input", "").Set("type", "text").Set("spellcheck", "false").Set("data-input", "clip-"+field[0]).Set("data-shows", field[1])
		if hasUnit := strings.ContainsFunc(field[1], unicode.IsLetter); !hasUnit {
			label.Add("", v.t("graphtab.clip.unit"))
		}
	}
	in.Append(v.speedMenu())
}

func checkbox(in *dom.Node, label, action string, isChecked bool) {
	row := in.Add("label.check", "")
	row.Add("input", "").Set("type", "checkbox").Set("data-act", action).Flag("data-checked", isChecked)
	row.Add("", label)
}
