package quiz

import (
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/scenarios"
)

// The ids of elements.
const (
	QuestionID = "quiz-question"
	NextID     = "quiz-next"
	// DiagramID is an empty element. The host draws the step before the current question into it.
	DiagramID = "quiz-still"

	captionID = "quiz-so"
	stateID   = "quiz-state"
)

// Place is the target of a link. Its fields are parameters of the web app's URL.
type Place struct {
	Page, Lesson, Of string
	Step             int
}

// Screen is a quiz with what its view needs.
type Screen struct {
	Model
	Env         Env
	Teller      tell.Teller
	Link        func(Place) string
	LessonTitle func(*scenarios.Lesson) string
	Today       string            // for a printed result
	Closing     []scenarios.Reply // the closing questions of the class plan, if its notes are loaded

	unfolded int                                     // how many of them show their answers
	isLed    bool                                    // a presenter moves the quiz on
	ballot   func(q Question, order []int) *dom.Node // nil outside a class
	results  *dom.Node                               // the votes of the presenter's class, or nil
	onward   string                                  // the link to the plan's next stop, or ""
}

// View returns the current question, or the result.
func (s Screen) View() []*dom.Node {
	out := []*dom.Node{dom.H1().Text(Title(s.Teller.Say, s.Of))}
	q, asked := s.Current()
	switch {
	case asked:
		return append(out, s.question(q), dom.Div().Class("bar").Hidden(s.isLed || s.At == 0 && !s.Repeat).Body(s.startOverButton()))
	case len(s.Questions) == 0:
		out = append(out, dom.P().Class("lead").Text(s.Teller.Say("quiz.none")))
	case s.Presented(s.Env):
		out = append(out, s.wrapUp()...)
	default:
		out = append(out, s.result()...)
	}
	return append(out, s.links().Hidden(s.isLed))
}

func (s Screen) question(q Question) *dom.Node {
	lang := s.Teller.Lang
	caption := q.Lesson.Text(lang, q.Lesson.Items[q.Step-1].Beat)
	verdict := dom.Div().Role("status").Class("came")
	buttons := dom.Div().Class("tools").Role("group").Aria("label", s.Teller.Say("quiz.answers"))
	if picked, answered := s.Answered(); answered {
		lesson := dom.A().Href(s.Link(Place{Page: "lesson", Lesson: q.Lesson.ID})).Text(s.LessonTitle(q.Lesson))
		verdict.Class(OutcomeClass(picked)).Body(q.Verdict(s.Teller, picked, "")...)
		verdict.Append(dom.P().Class("quiet").Hidden(route.BuiltIn(q.Lesson.ID) == nil).Body(dom.Text(s.Teller.Say("quiz.from")+" "), lesson))
		buttons.Body(screen.Press("quiz-next", s.Teller.Say(s.nextLabel()), Next{}).Class("main").ID(NextID)).Hidden(s.isLed)
	} else if s.ballot != nil {
		buttons = s.ballot(q, s.Order(q))
	} else {
		options := q.Lesson.Options(lang, q.Gate.ID)
		for position, option := range s.Order(q) {
			buttons.Append(OptionButton(position, options[option]).OnClick(dom.Send(Answer{option})))
		}
	}
	return dom.Section().Class("quiz").Body(
		dom.P().Class("quiet").DataSet("role", "quiz-at").Text(s.ofAll("quiz.at", s.At+1)),
		dom.P().Class("so").ID(captionID).Body(dom.Markup(caption)...),
		dom.Div().Class("still").ID(DiagramID).Aria("hidden", true),
		s.state(q),
		dom.H2().TabIndex(-1).Aria("describedby", captionID+" "+stateID).ID(QuestionID).Body(q.Heading(lang)...),
		verdict,
		buttons,
	)
}

func (s Screen) startOverButton() *dom.Node {
	return screen.Press("quiz-start-over", s.Teller.Say("ex.anew"), startOver{})
}

func (s Screen) nextLabel() string {
	switch {
	case s.At+1 < len(s.Questions):
		return "quiz.next"
	case s.Presented(s.Env):
		return "teach.end"
	}
	return "quiz.end"
}

// state describes the diagram for a screen reader.
func (s Screen) state(q Question) *dom.Node {
	out := dom.P().Class("sr").ID(stateID)
	for _, view := range q.State(s.Teller.Lang) {
		content := dom.B().Class("mono").Text(strings.TrimSuffix(view.Name+"="+view.Example, "="))
		out.Append(dom.Span().Class("view").Body(content, dom.Text(" "+view.Help)), dom.Text(" "))
	}
	return out
}

func (s Screen) result() []*dom.Node {
	out := []*dom.Node{
		dom.P().Class("lead").TabIndex(-1).Role("status").ID(QuestionID).Text(s.ofAll("ask.score", s.Right())),
		dom.P().Class("paper").Body(dom.Text(s.Today+" "), dom.Span().Class("name").Text(s.Teller.Say("result.name"))),
	}
	return append(out, s.Review(s.Teller.Say("quiz.look"), s.Wrong())...)
}

// Review lists questions below a title, each with a link to its step. It returns nil if there are none.
func (s Screen) Review(title string, questions []Question) []*dom.Node {
	if len(questions) == 0 {
		return nil
	}
	list := dom.Ul().Class("links")
	for _, q := range questions {
		link := s.Link(Place{Page: "lesson", Lesson: q.Lesson.ID, Step: q.Step})
		lesson := dom.A().DataSet("lesson", q.Lesson.ID).Href(link).Text(s.LessonTitle(q.Lesson))
		if route.BuiltIn(q.Lesson.ID) == nil { // a teacher's own scenario has no such link
			lesson = dom.Span().Text(s.LessonTitle(q.Lesson))
		}
		list.Append(dom.Li().Body(
			lesson,
			dom.Span().Class("quiet").Body(dom.Markup(" "+q.Text(s.Teller.Lang))...),
		))
	}
	return []*dom.Node{dom.H2().Text(title), list}
}

// wrapUp ends a presented quiz with the plan's closing questions. Their answers stay folded until the class has tried.
func (s Screen) wrapUp() []*dom.Node {
	out := []*dom.Node{dom.H2().TabIndex(-1).ID(QuestionID).Text(s.Teller.Say("quiz.over"))}
	if s.isLed {
		out = append(out, s.votes())
	}
	if s.results != nil {
		out = append(out, s.results)
	}
	for i, reply := range s.Closing {
		out = append(out, dom.Details().Class("lead").Attr("open", i < s.unfolded).Body(
			dom.Summary().Body(dom.Markup(reply.Text)...),
			dom.P().Body(dom.Markup(reply.Answer)...),
		))
	}
	return out
}

// votes says how many of an attendee's votes were right.
func (s Screen) votes() *dom.Node {
	voted := 0
	for _, picked := range s.Picked {
		if picked != Skipped {
			voted++
		}
	}
	score := s.Teller.Say("ask.score", "n", strconv.Itoa(s.Right()), "of", strconv.Itoa(voted))
	return dom.P().Class("lead").DataSet("role", "quiz-score").Hidden(voted == 0).Text(score)
}

// links offers what can follow a quiz.
func (s Screen) links() *dom.Node {
	say := s.Teller.Say
	bar := dom.Div().Class("bar")
	if s.onward != "" {
		bar.Append(dom.A().Class("plain").DataSet("act", "next").Href(s.onward).Text(say("plan.onward")))
	}
	if wrong := len(s.Wrong()); wrong > 0 && !s.Presented(s.Env) {
		bar.Append(screen.Press("quiz-again", say("quiz.again", "n", strconv.Itoa(wrong)), Retry{}))
	}
	if len(s.Picked) > 0 {
		bar.Append(s.startOverButton())
	}
	if s.Of != route.MissedQuiz {
		bar.Append(screen.Press("quiz-anew", say("quiz.anew"), Restart{}))
	}
	course := s.link("course", say("ex.course"), Place{Page: "course"})
	if s.Env.InRoom { // the teacher's notes and progress are not for the class
		return bar.Append(course)
	}
	if len(s.Questions) > 0 {
		bar.Append(screen.Press("print", say("page.print"), Print{}))
	}
	if plan := Plan(s.Of); plan != nil {
		bar.Append(s.link("class", say("quiz.plan"), Place{Page: "teach", Of: plan.ID}))
	}
	return bar.Append(s.link("result", say("result.title"), Place{Page: "result"}), course)
}

func (s Screen) link(act, label string, to Place) *dom.Node {
	return dom.A().Class("plain").DataSet("act", act).Href(s.Link(to)).Text(label)
}

// ofAll returns a message that compares n with the number of questions.
func (s Screen) ofAll(key string, n int) string {
	return s.Teller.Say(key, "n", strconv.Itoa(n), "of", strconv.Itoa(len(s.Questions)))
}
