package player

import (
	"cmp"
	"strings"

	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/wasm/scene"
)

// play is the mode of the playground, one of its own or that of a lesson that was left.
type play struct{ story }

func (l play) open() {
	if l.missing() {
		l.bring()
		return
	}
	if resume(l.Player) {
		l.stay()
		return
	}
	l.startPlay()
}

// same tells "Start over" from a session that is too long for a link. Their links differ only in the step.
func (l play) same(was Hash) bool {
	rewinds := l.Hash.Step == 0 && was.Step > 0
	startsOver := l.Tools.Lost && l.Hash.isSandbox() && rewinds
	return l.story.same(was) && !startsOver
}

func (l play) stay() {
	n := l.Hash.Step
	if n == Newest {
		n = l.Head.Line.Last()
	}
	if l.Head.Step != n {
		l.goTo(n)
	}
}

// next steps once; at the newest step it lets whoever is next act.
func (l play) next() {
	if link, _ := l.Onward(); l.teaching() && l.Practice.Reached && l.Head.Last() && link != "" {
		l.follow(link) // as from a lesson that is presented
		return
	}
	l.say(nil, false)
	l.revealDiagram()
	if l.Head.Last() && (l.Head.Playing && l.Practice.Told || !l.act()) {
		l.Head.Playing = false
		return
	}
	l.story.next()
	l.achieved()
}

func (l play) plan() string {
	switch {
	case l.Head.Base != nil && l.Head.Base.View != "":
		return l.Head.Base.View
	case l.Head.Exercise != nil:
		return l.Head.Exercise.View
	case l.Layout() != "wide":
		return scene.Workqueue // a small stage shows workers rather than everything
	}
	return scene.All
}

func (l play) headline() (kick, rest, line string) {
	kick, rest = l.T("page.playground"), l.T("play.sub")
	if l.hasLoop() {
		rest = l.T("loop.play.sub")
	}
	if b := l.Head.Base; b != nil {
		kick, rest = strings.TrimSpace(l.T("fork.in", "number", corepath.OwnNumber(b))), b.Text(l.Lang(), "title")
	} else if x := l.Head.Exercise; x != nil {
		kick, rest = l.T("ex.kick"), x.Text(l.Lang(), "title")
		if l.Practice.Reached { // a phone shows the goal below the picture
			rest = l.T("ex.titled", "title", rest)
		}
	}
	return kick, rest, l.line()
}

func (l play) heard() string {
	if l.Head.Exercise != nil && l.Practice.Reached && l.Practice.At == l.Head.Step && !strings.Contains(l.stepHeard(), l.Achieved()) {
		return l.stepHeard() + l.T("play.between") + l.Achieved()
	}
	return l.stepHeard()
}
func (l play) about() string { return plain(l.line()) }

// line is the headline, or why Step did nothing.
func (l play) line() string {
	if l.Head.Last() && l.Tools.Rest != nil {
		return l.Tell(l.Tools.Rest)
	}
	return cmp.Or(l.playBeside(), l.playLine(l.Head.Step))
}

func (l play) title() string {
	if l.Head.Base != nil {
		return l.lessonTitle(l.Head.Base)
	}
	if x := l.Head.Exercise; x != nil {
		return x.Text(l.Lang(), "title")
	}
	return l.bare.title()
}

func (l play) address(h *Hash) {
	l.story.address(h)
	if !l.Head.fixing() {
		l.keepPlay(h)
	}
}
