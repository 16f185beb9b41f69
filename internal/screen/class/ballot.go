package class

import (
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// Ballot returns the open question with its votes. choices has its options in the order in which votes number them.
func (s Screen) Ballot(q quiz.Question, lang string, choices []int) *dom.Node {
	return s.ballot(q, lang, choices, q.Gate.Order(), dom.P().Body(dom.B().Body(q.Heading(lang)...)))
}

// ballot lists the options in an order, below a heading that can be nil.
func (s Screen) ballot(q quiz.Question, lang string, choices, order []int, heading *dom.Node) *dom.Node {
	say, voting := s.Env.Say, s.Voting(s.Env)
	votes, total := s.Votes(s.Env)
	if s.Projected && !s.View.Revealed {
		votes = nil // a running tally would sway those who have not voted yet
	}
	texts := q.Lesson.Options(lang, q.Gate.ID)
	options := dom.Div().Class("tools")
	for position, option := range order {
		choice := slices.Index(choices, option)
		b := quiz.OptionButton(position, texts[option]).OnClick(dom.Send(quiz.Answer{Option: option}))
		if votes != nil {
			b.Append(dom.Span().Class("votes").Text(say("class.votes", "n", strconv.Itoa(votes[choice]))))
			b.Style("--part", strconv.Itoa(100*votes[choice]/max(total, 1))+"%")
		}
		if voting {
			b.Aria("pressed", s.Vote == choice)
		}
		options.Append(b)
	}
	ballot := dom.Div().Class("ask voting").Role("group").Aria("label", say("ask.title"))
	if voting {
		ballot.Class("votes-here")
	}
	return ballot.Body(
		heading,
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
