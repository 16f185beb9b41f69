package class

import (
	"cmp"
	"slices"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

const menuID = "class-menu"

// IsWithPresenter reports whether an attendee follows a class that has begun.
func (mb *Member) IsWithPresenter() bool {
	return mb.IsAttendee() && mb.Model.Follows && mb.Model.hasBegun
}

// PhoneBar returns the only row of controls on an attendee's phone. If the screen has controls for the row, they take
// the place of the usual status and of the language button.
func (s Screen) PhoneBar(v screen.View, language, theme *dom.Node) *dom.Node {
	say := s.Env.Say
	line, isUsual := s.phoneLine()
	bar := s.statusBar(line)
	if !isUsual {
		bar.Class("unusual")
	}
	items := slices.Clone(v.ClassMenu)
	if v.ClassRow != nil {
		items = append(items, language)
	}
	items = append(items, button("class-around", say("class.look"), "", Around{}))
	leave := button("class-leave", say("class.leave"), "", Leave{})
	for _, item := range items { // the menu stays open while the user cycles through the themes
		item.Attr("popovertarget", menuID).Attr("popovertargetaction", "hide")
	}
	more := dom.Button().Type("button").DataSet("act", "class-more").Attr("popovertarget", menuID).Aria("label", say("lesson.more")).Text("⋯")
	return bar.Append(
		cmp.Or(v.ClassRow, language),
		button("class-again", say("class.again"), "", Rejoin{}).Hidden(s.State != Away),
		s.lostButton(),
		more,
		dom.Div().Attr("popover", "auto").ID(menuID).Body(items...).Append(theme, leave),
	)
}

// phoneLine returns the status. A usual one is short enough to stand beside the buttons.
func (s Screen) phoneLine() (line string, isUsual bool) {
	say := s.Env.Say
	line = s.Line()
	isUsual = line == say("class.following") || line == say("class.handsOn") || line == say("class.asked")
	switch {
	case !isUsual:
		return line, false
	case !s.Voting(s.Env):
		return say("class.following"), true
	case s.View.Revealed:
		return say("attendee.tally"), true
	case s.Vote != NoVote:
		return say("attendee.voted"), true
	}
	return say("class.asked"), true
}
