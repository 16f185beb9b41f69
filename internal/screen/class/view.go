package class

import (
	"strconv"

	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// CodeID is the id of the dialog with the code.
const CodeID = "class-code"

const codeTitleID = "class-code-title"

// Bar returns the status line and its buttons. Without a model it returns a hidden placeholder.
func (s Screen) Bar() *dom.Node {
	bar := dom.Div().Class("classbar")
	if s.Model == nil {
		return bar.Hidden(true)
	}
	say, line := s.Env.Say, s.Line()
	here, over := s.State == Here, s.State == Over
	bar.Class(s.State).Role("region").Aria("label", say("class.title"))
	if here && !s.Leads && !s.Follows {
		bar.Class("around")
	}
	announced := line
	if here && s.Leads { // the counts change too often to be read out each time
		announced = s.announced
	}
	bar.Body(dom.Span().Class("line").Aria("hidden", true).Text(line), dom.Span().Class("sr").Role("status").Text(announced))
	if s.Leads {
		bar.Append(button("class-code", say("class.code", "code", s.Code), "C", ToggleCode{}).Hidden(over))
	} else {
		bar.Append(
			button("class-lost", say("class.iam"), "L", Lost{}).Hidden(!here || s.View.At == 0).Aria("pressed", s.IsLost()),
			button("class-around", say("class.look"), "", Around{}).Hidden(!here || !s.Follows || s.View.Link == ""),
			button("class-return", say("class.return"), "R", Return{}).Hidden(over || s.Follows),
		)
	}
	rejoin := "class.again"
	if over {
		rejoin = "class.here"
	}
	canRejoin := s.State == Away || s.Why == takenOver
	return bar.Append(
		button("class-again", say(rejoin), "", Rejoin{}).Hidden(!canRejoin),
		button("class-leave", say("class.leave"), "", Leave{}),
	)
}

// button returns a button. key is its keyboard shortcut, or "".
func button(act, label, key string, m dom.Msg) *dom.Node {
	b := dom.Button().Type("button").DataSet("act", act).Text(label).OnClick(dom.Send(m))
	if key != "" {
		b.Title(label + " (" + key + ")")
	}
	return b
}

// Ballot returns the open question with its votes.
func (s Screen) Ballot(q quiz.Question, lang string) *dom.Node {
	say, voting := s.Env.Say, s.Voting(s.Env)
	votes, total := s.Votes(s.Env)
	if s.Projected && !s.View.Revealed {
		votes = nil // a running tally would sway those who have not voted yet
	}
	texts := q.Lesson.Options(lang, q.Gate.ID)
	options := dom.Div().Class("tools")
	for position, option := range q.Gate.Order() {
		b := quiz.OptionButton(position, texts[option]).OnClick(dom.Send(quiz.Answer{Option: option}))
		if votes != nil {
			b.Append(dom.Span().Class("votes").Text(say("class.votes", "n", strconv.Itoa(votes[option]))))
			b.Style("--part", strconv.Itoa(100*votes[option]/max(total, 1))+"%")
		}
		if voting {
			b.Aria("pressed", s.Vote == option)
		}
		options.Append(b)
	}
	ballot := dom.Div().Class("ask voting").Role("group").Aria("label", say("ask.title"))
	if voting {
		ballot.Class("votes-here")
	}
	return ballot.Body(
		dom.P().Body(dom.B().Body(q.Heading(lang)...)),
		options,
		dom.Div().Class("foot").Body(
			dom.P().Class("hint").Text(s.ballotHint(total)),
			button("class-reveal", say("class.reveal"), "V", Reveal{}).Hidden(!s.CanReveal(s.Env)),
		),
	)
}

func (s Screen) ballotHint(votes int) string {
	say := s.Env.Say
	shown, skip := "class.shown", "ask.skip"
	if s.Projected { // the question takes the place of the Step button
		shown, skip = "class.shown.key", "ask.skip.key"
	}
	switch {
	case s.Leads && s.View.Revealed:
		return say(shown)
	case s.Leads:
		return say("class.voted", "n", strconv.Itoa(votes), "of", strconv.Itoa(s.View.Followers))
	case !s.Voting(s.Env):
		return say(skip)
	case s.View.Revealed:
		return say("class.onward")
	}
	return say("class.vote")
}

// CodeDialog shows the room how to join. Without a model it returns a hidden placeholder.
func (s Screen) CodeDialog() *dom.Node {
	if s.Model == nil {
		return dom.Div().Hidden(true)
	}
	dialog := dom.Dialog().ID(CodeID).Class("code-large").Aria("labelledby", codeTitleID).On("close", dom.Send(CodeClosed{}))
	if !s.Large {
		return dialog
	}
	say := s.Env.Say
	var image *dom.Node
	if url := s.QRCode(); url != "" {
		image = dom.Img().Class("qr").Attr("src", url).Attr("alt", say("class.qr"))
	}
	return dialog.Body(dom.Div().Class("inner").Body(
		dom.H2().ID(codeTitleID).Text(say("class.join")),
		dom.P().Class("link").Text(s.JoinLink()),
		dom.P().Class("here").Hidden(image != nil).Text(say("class.own")),
		dom.Div().Class("both").Body(image, dom.P().Class("letters").Text(s.Code)),
		dom.P().Text(s.Counts(say)),
		button("class-code-close", say("page.close"), "", ToggleCode{}),
	))
}
