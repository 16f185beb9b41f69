package speaker

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/class"
	"github.com/informerscope/informerscope/internal/screen/plan"
	"github.com/informerscope/informerscope/internal/screen/votes"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// View implements [screen.Screen].
func (p *Page) View() screen.View {
	v := screen.View{Title: p.T("speaker.title"), BodyClass: "speaker", Class: " speaking"}
	top := dom.Div().Class("speaker-top").Body(dom.H1().Text(v.Title))
	trouble := dom.P().Class("speaker-trouble").Role("status").Hidden(p.trouble() == "").Text(p.trouble())
	c := p.cue
	if c == nil || p.isRefused() {
		v.Body = []*dom.Node{top, trouble}
		return v
	}
	top.Append(dom.Span().Class("speaker-plan").Text(c.Title), p.clock(), dom.Span().Class("speaker-status").Text(c.Status))
	v.Body = []*dom.Node{top, trouble, dom.Div().Class("speaker-middle").Body(p.contents(), p.stops()), p.buttons()}
	return v
}

// trouble says why the view does not follow the presenting tab, or is "".
func (p *Page) trouble() string {
	switch c := p.Class.Model; {
	case p.isRefused() && c.Leads:
		return p.T("speaker.sameTab")
	case p.isRefused():
		return p.T("speaker.refused")
	case p.isConnected():
		return ""
	case c != nil && (c.State == class.Over || c.State == class.Away):
		return p.T(c.Why)
	case c != nil:
		return p.T("speaker.unled")
	}
	return p.T("speaker.waiting")
}

func (p *Page) clock() *dom.Node {
	seconds := int(p.elapsed() / time.Second)
	clock := dom.Span().Class("speaker-clock").Role("timer").Body(dom.B().Text(fmt.Sprintf("%d:%02d", seconds/60, seconds%60)))
	if minutes := p.cue.Minutes; minutes > 0 {
		clock.Append(dom.Text(" "+p.Count("speaker.of", minutes))).DataSet("late", seconds > minutes*60)
	}
	return clock
}

func (p *Page) stops() *dom.Node {
	list := dom.Ol()
	for i, name := range p.cue.Stops {
		b := screen.Press("go-to-stop", strconv.Itoa(i+1)+". "+name, press{Button: goTo, Stop: i + 1}).DataSet("passed", i+1 < p.cue.Stop)
		if i+1 == p.cue.Stop {
			b.Aria("current", "step")
		}
		list.Append(dom.Li().Body(b))
	}
	return dom.Nav().Class("speaker-stops").Aria("label", p.T("speaker.stops")).Hidden(len(p.cue.Stops) == 0).Body(list)
}

func (p *Page) contents() *dom.Node {
	c := p.cue
	section := func(name, aside string, isShown bool, body ...*dom.Node) *dom.Node {
		heading := dom.H2().Body(dom.Text(p.T("speaker."+name)), dom.Span().Text(" "+aside))
		return dom.Section().Class("speaker-" + name).Hidden(!isShown).Body(heading).Append(body...)
	}
	where := c.Where
	if c.Stop > 0 && c.Stop <= len(c.Stops) {
		where = strings.TrimPrefix(where+" · "+strconv.Itoa(c.Stop)+". "+c.Stops[c.Stop-1], " · ")
	}
	problem, options := dom.Div().Hidden(true), dom.Div()
	if c.Problem != "" {
		problem = plan.ProblemView(p.T("plan.broken"), c.Problem)
	}
	voted := ""
	if c.Tally != nil {
		options = votes.Options(p.T, *c.Tally)
		if _, n := c.Tally.Count(); c.Voters > 0 {
			voted = p.CountOf("class.voted", n, c.Voters)
		}
	}
	results := votes.List{Say: p.T, Reopen: func(t votes.Tally) screen.Msg { return press{Button: reopen, Question: t.Question} }}
	return dom.Div().Class("speaker-contents").TabIndex(0).Body(
		problem,
		section("now", where, true, dom.P().Aria("live", "polite").Body(dom.Markup(c.Now)...)),
		section("tally", voted, c.Tally != nil, options),
		section("next", "", c.Next != "", dom.P().Body(dom.Markup(c.Next)...)),
		section("notes", "", c.Notes != "", plan.NotesView(c.Notes)),
		section("results", p.T("speaker.hardest"), len(c.Class.Tallies) > 0, results.View(c.Class.Tallies)),
		p.phone(),
		screen.Press("new-class", p.T("votes.new"), press{Button: newClass}).Hidden(c.Class.Started == 0),
	)
}

func (p *Page) buttons() *dom.Node {
	isOff := !p.isConnected()
	return dom.Div().Class("speaker-buttons").Body(
		screen.Press("speaker-back", "‹ "+p.T("speaker.back"), press{Button: back}).Disabled(isOff),
		screen.Press("speaker-next", p.T("speaker.onward")+" ›", press{Button: next}).Disabled(isOff),
		screen.Press("download-votes", p.T("votes.download"), download{}).Disabled(len(p.cue.Class.Tallies) == 0),
	)
}
