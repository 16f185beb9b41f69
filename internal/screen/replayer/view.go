package replayer

import (
	"fmt"

	"github.com/informerscope/informerscope/internal/diagram/replay"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/control"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

func (c *Controls) sentence() replay.Sentence { return c.narrator.Sentence(c.Player, c.app.Lang()) }

// Sentence returns the heading that says what is happening.
func (c *Controls) Sentence() *dom.Node {
	return c.part("sentence", func() any { return c.sentence() }, func() *dom.Node {
		s := c.sentence()
		heading := dom.H1().Class("replayer-sentence").DataSet("role", "headline").TabIndex(0) // it has a fixed height, and scrolls
		if s.Markup != "" {
			return heading.Body(dom.Markup(s.Markup)...)
		}
		if s.Key != 0 {
			key := c.Player.Label(s.Key)
			ink := c.app.Palette().Color(c.Player.Legend().Ink(key))
			token := dom.Span().DataSet("mention", key).Style("--ink", fmt.Sprintf("#%02x%02x%02x", ink.R, ink.G, ink.B))
			heading.Append(token.Text(text.Visible(s.Name)), dom.Text(" "))
		}
		return heading.Append(dom.B().Text(s.Lead), dom.Text(c.app.T("play.between")+s.Rest))
	})
}

// Heard returns what a screen reader announces. It is silent while the player plays.
func (c *Controls) Heard() string {
	if c.Player.IsPlaying() {
		return ""
	}
	s := c.sentence()
	return replay.ClockText(c.Player.Now()) + " " + text.Visible(s.Name) + " " + s.Lead + " " + s.Rest
}

// Transport returns the buttons, the timeline and the clip's form. The buttons are the same elements as those of
// the stage, so that they keep the focus when they take over.
func (c *Controls) Transport() []*dom.Node {
	t := c.app.T
	buttons := dom.Div().Class("buttons").Role("group").Aria("label", t("page.controls")).Body(
		control.Back(t).DataSet("act", "back").OnClick(dom.Send(stage.Back{})),
		control.Play(t, c.Player.IsPlaying()).DataSet("act", "play").OnClick(dom.Send(stage.Toggle{})),
		control.Step(t).DataSet("act", "step").Class("main").ID(stage.StepID).OnClick(dom.Send(stage.Next{})),
		dom.Div().Class("under").Body(c.speedMenu()))
	return []*dom.Node{dom.Div().Class("bar").Body(buttons), c.track(), c.clipView()}
}

func (c *Controls) speedMenu() *dom.Node {
	menu := control.Speed(c.app.T, replay.Speeds, c.Player.Speed()).DataSet("act", "replay-speed")
	return menu.OnChange(screen.Number(func(factor float64) screen.Msg { return setSpeed{replay.Speed(factor)} }))
}
