package stage

import (
	"cmp"
	"strconv"

	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/story/keycolour"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/text/linebreak"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/keymark"
	"github.com/informerscope/informerscope/internal/ui/link"
)

// Titled returns the screen's name and subject, for the row above the caption.
func (st *Stage) Titled() *dom.Node {
	kick, rest, _ := st.Mode().Headline()
	rest = cmp.Or(st.Transport.PartOf(), rest)
	return dom.Div().Class("titled").Body(dom.B().Body(dom.Markup(kick)...), dom.Text(" "), dom.Span().Body(dom.Markup(rest)...))
}

// Heading returns the caption, with some rows above it.
func (st *Stage) Heading(above ...*dom.Node) *dom.Node {
	_, _, line := st.Mode().Headline()
	head := dom.Div().Class("head")
	if st.IsQuiet() {
		head.Style("--lines", strconv.Itoa(st.Figure.captionLines(st.Window.W/st.Unit())))
	}
	return head.Body(above...).Append(st.Inspector.Headline(line), st.Comparison.comparedTable(), st.Loop.navigation(false))
}

// foldButton returns the button in a panel's heading that expands or collapses the panel.
func foldButton(what, title string, open bool) *dom.Node {
	class := "fold"
	if open {
		class += " open"
	}
	return dom.Button().Type("button").Class(class).DataSet("act", what).Aria("expanded", open).
		Body(screen.Icon("step"), dom.Text(title)).OnClick(dom.Send(screen.Fold{What: what}))
}

func sourceLink(url string) *dom.Node { return dom.A().Href(url).Target("_blank").Rel("noopener") }

// ChangesTab links to "Who changes what", and says how many warnings that page has.
func (st *Stage) ChangesTab(to route.Hash, warnings int) *dom.Node {
	to.Page = link.ChangesPage
	tab := dom.A().Class("changes-tab").DataSet("act", "changes").Href(st.Href(to))
	if warnings > 0 {
		return tab.Class("warned").Text(st.Count("changes.view.warnings", warnings))
	}
	return tab.Text(st.T("changes.view.title"))
}

// Stacked reports whether the side column is below the diagram.
func (st *Stage) Stacked() bool {
	hasSide := st.Hash.Stage() && (!st.isCompared() || st.Has().Commands)
	return hasSide && st.Layout() == "wide" && st.Window.W < screen.StackedBelow
}

// Narrow reports whether the side column gives up some width to the diagram.
func (st *Stage) Narrow() bool {
	showsWholePipeline := st.Layout() == "wide" && st.Has().Guided && st.Plan() == pipeline.All
	return st.Layout() == "embed" || showsWholePipeline && !st.Code.WideCode()
}

// Unit is the factor by which the embed's chrome is scaled, as --u in access.css and figure.css.
func (st *Stage) Unit() float64 {
	if st.Layout() != "embed" || st.Source.ShowsSource() && !st.Hash.Present { // a listing needs the room
		return 1
	}
	if st.IsQuiet() {
		return max(1, min(st.Window.W/960, st.Window.H/540))
	}
	return max(1, min(st.Window.W/640, st.Window.H/360))
}

// Tidy reports whether the page is a lesson that keeps its rarely used controls in the tab "About".
// An embed and a comparison have no side column for that tab.
func (st *Stage) Tidy() bool {
	return st.isGuidedLesson() && st.Layout() != "embed" && !st.isCompared()
}

func (st *Stage) isGuidedLesson() bool {
	return st.Has().Guided && st.Head() != nil && st.Head().Lesson != nil
}

// NarrowStage is the width, in px, below which a stage shows the embed's composition.
const NarrowStage = 640

// layoutFor returns the layout in which the stage draws a plan.
func (st *Stage) layoutFor(plan string) scene.Layout {
	switch {
	case st.isUpright():
		return scene.Phone
	case st.Layout() == "embed", st.Sideways():
		return scene.Embed
	case st.Layout() == "phone":
		return scene.Phone
	case st.Present.Room: // an audience needs the larger text
		return scene.Embed
	case plan == loop.Plan && st.Window.BoxW > 0 && st.Window.BoxW < loop.MinWideW:
		return scene.Embed
	case plan == loop.Plan, st.IsStreaming(), st.Window.BoxW == 0:
	case plan != pipeline.All && st.Window.BoxW < NarrowStage:
		return scene.Embed // its text is 1.5 times as large on a narrow stage
	}
	return scene.Wide
}

// Headline returns the headline, with each key in the colour of its token.
func (in *Inspector) Headline(line string) *dom.Node {
	var keys keycolour.Keys
	switch legend := in.Canvas.Legend(); {
	case legend == nil:
	case in.IsStreaming():
		keys = keycolour.OfState(in.Shown(), legend.Ink)
	default:
		keys = keycolour.OfRun(in.Shown(), legend)
	}
	return dom.H1().Class(captionClass(line)).DataSet("role", "headline").Body(keymark.Caption(line, keys, in.Palette(), in.asked())...)
}

// shortCaption is how many Latin characters fit in two lines of an embed.
const shortCaption = 145

// captionClass returns "long" for a caption that needs smaller type in an embed.
func captionClass(caption string) string {
	if linebreak.Columns(text.Plain(caption)) > shortCaption {
		return "long"
	}
	return "short"
}
