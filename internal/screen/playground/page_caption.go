package playground

import (
	"cmp"
	"strings"

	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/internal/text"
)

func (p *Page) Title() string {
	if p.Head().Base != nil {
		return p.LessonTitle(p.Head().Base)
	}
	if x := p.Head().Exercise; x != nil {
		return x.Text(p.Lang(), "title")
	}
	return p.T("page.playground")
}

func (p *Page) Headline() (kick, rest, line string) {
	kick = p.T("page.playground")
	rest = p.T("play.sub")
	if p.HasLoop() {
		rest = p.T("loop.play.sub")
	}
	if b := p.Head().Base; b != nil {
		kick = strings.TrimSpace(p.T("fork.in", "number", corepath.OwnNumber(b)))
		rest = b.Text(p.Lang(), "title")
	} else if x := p.Head().Exercise; x != nil {
		kick = p.T("ex.kick")
		rest = x.Text(p.Lang(), "title")
		if p.Practice.Reached && p.Practice.isOwn() { // a phone shows the goal below the picture
			rest = p.T("ex.titled", "title", rest)
		}
	}
	return kick, rest, p.line()
}

func (p *Page) Heard() string {
	heard := p.StepHeard(p.Tools.Rest != nil)
	reachesGoal := p.Head().Exercise != nil && p.Practice.Reached && p.Practice.At == p.Head().Step
	if reachesGoal && !strings.Contains(heard, p.Exercise.Achieved()) {
		return heard + p.T("play.between") + p.Exercise.Achieved()
	}
	return heard
}

func (p *Page) About() string { return text.Plain(p.line()) }

// line returns the caption, or the reason why Step did nothing.
func (p *Page) line() string {
	if p.Head().Last() && p.Tools.Rest != nil {
		return p.Tell(p.Tools.Rest)
	}
	return cmp.Or(p.comparisonCaption(), p.StepCaption(p.Head().Step))
}

// StepCaption returns the caption of step n.
func (p *Page) StepCaption(n int) string {
	h := p.Head()
	m := p.MomentAt(n)
	isEnd := n == h.Line.Last() && m.Part == 0
	if h.Fixing() && m.Part == 0 {
		for _, f := range h.BaseRun.Failures {
			if f.Step == n {
				return p.T("loop.exercise.failed", "text", loopplay.Reason(f, p.Lang()))
			}
		}
	}
	switch {
	case h.Base != nil && n <= h.Told() && p.Teller().Beat(m) != "":
		return p.Teller().Tale(m)
	case h.Fixing() && p.Practice.Reached && isEnd:
		return "**" + p.Exercise.Achieved() + "**"
	case n == h.Line.First() && h.Fixing(): // the goal is above the editor
		return p.T("loop.exercise.start")
	case n == h.Line.First() && h.Exercise != nil && p.Layout() != "embed": // the goal is above the commands
		return p.T("lesson.exercise.start")
	case n == h.Line.First() && h.Exercise != nil:
		return "**" + h.Exercise.Text(p.Lang(), "goal") + "**"
	case n == h.Line.First() && p.HasLoop():
		return p.T("loop.play.start")
	case n == h.Line.First() && len(h.Line.At(n).Server.Objects.Items) > 0:
		start := h.Line.At(n)
		return p.T("playground.fresh", "name", p.Here().Label(start.Server.Objects.Items[0].Key))
	case n == h.Line.First():
		return p.T("play.empty")
	}
	caption := p.Teller().Caption(m)
	if result := strings.Index(caption, "**"); result > 0 && p.Buttons.hidesInformer() && IsDelivery(h.Session.Branch(), n) {
		return caption[result:] // what comes before is about the inside of the informer
	}
	return caption
}

// comparisonCaption returns the caption of a comparison, which says what each queue did. It returns "" if both did the same,
// or if a caption has no result.
func (p *Page) comparisonCaption() string {
	var said, line string
	for i, r := range p.Comparison.Rivals() {
		m := p.MomentAt(r.Step)
		m.Line = r.Line
		m.State = r.Now
		caption := p.Teller().Caption(m)
		if c, ok := r.Refused(); ok {
			caption = "**" + p.T("compare.queue.refused", "call", c.String()) + "**"
		}
		bold := strings.SplitAfterN(caption, "**", 3)
		hasResult := len(bold) == 3 && !r.First()
		if !hasResult || i > 0 && bold[1] == said {
			return ""
		}
		said = bold[1]
		line += p.T("queues.each", "name", p.Comparison.Column(r), "said", "**"+said)
	}
	return strings.TrimSpace(line)
}
