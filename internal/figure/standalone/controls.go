package standalone

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/ui/dom"
)

func addButton(in *dom.Node, id, label string) *dom.Node {
	return in.Add("button", label).Set("type", "button").Set("id", id)
}

// controls adds the row of controls, its menu, and the elements for messages. It returns the row.
func (d *Doc) controls(in *dom.Node) *dom.Node {
	bar := in.Add("div.controls", "")
	addButton(bar, "back", "‹").Set("aria-label", d.t("page.back"))
	addButton(bar, "next", d.t("page.step")+" ›").Set("data-pause", d.t("page.pause")).Set("data-continue", d.t("turn.continue"))
	bar.Add("span", "").Set("id", "dots").Set("aria-hidden", "true")
	bar.Add("span.sr", "").Set("id", "position")
	switch {
	case d.Play != nil:
		addButton(bar, "try", d.t("figure.try")).Set("aria-controls", "calls")
	case d.Screen != nil:
		addButton(bar, "run", d.t("figure.try"))
	}
	addButton(bar, "more", "···").Set("aria-label", d.t("figure.more")).Set("aria-controls", "menu").Set("aria-expanded", "false")

	menu := bar.Add("div", "").Set("id", "menu")
	if play := addButton(menu, "play", d.t("page.play.start")); d.Rest != nil {
		play.Set("data-replay", d.t("standalone.replay"))
	}
	addButton(menu, "code", d.t("loop.tab.code"))
	if slices.ContainsFunc(d.Steps, func(s Step) bool { return s.Wide.printed != nil && s.Wide.printed.hasStops }) {
		addButton(menu, "swap", d.t("closeup.heap.next"))
	}
	menu.Add("a", d.t("viewer.full")).Set("id", "full").Set("target", "_blank").Set("rel", "noopener")

	in.Add("p", "").Set("id", "tip").Set("translate", "no")
	in.Add("p.sr", "").Set("id", "said").Set("role", "status").Set("data-failed", d.t("standalone.unloaded"))
	if d.Post != nil && d.Post.HasApp {
		status := in.Add("p", "").Set("id", "app-status")
		for _, name := range strings.Fields("loading slow disk policy missing browser silent lost") {
			status.Set("data-"+name, d.t("figure.app."+name))
		}
	}
	return bar
}
