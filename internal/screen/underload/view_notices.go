package underload

import (
	"github.com/informerscope/informerscope/core/load"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// notices lists the settings that have no effect, or that may not mean what the user expects.
func (p *Page) notices() *dom.Node {
	list := dom.Div().Class("load-notices").Role("status")
	if p.study == nil {
		return list
	}
	for _, notice := range load.Notices(&p.study.Settings, p.form.typed, p.study.Base) {
		list.Append(dom.P().Text(notice.SayWithLabels(p.t)))
	}
	return list
}

// foldedNotices returns the notices of an embed, which has room for one line.
func (p *Page) foldedNotices() *dom.Node {
	list := p.notices()
	count := len(list.Children())
	summary := dom.Elem("summary").Text(p.t("load.notices", "n", load.Count(count)))
	return dom.Elem("details").Hidden(count == 0 || p.app.Hash.Frame.Narrate == "off").Body(summary, list)
}
