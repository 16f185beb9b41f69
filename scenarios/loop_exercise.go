package scenarios

import (
	"errors"
	"fmt"
	"strings"

	"github.com/informerscope/informerscope/core/controlloop/script"
)

// In a control loop exercise the learner edits the controllers, and the scenario's steps test them.
// The exercise's own Lesson runs the solution.

const (
	solutionVariant = "solution"
	attemptEvents   = 200_000
)

func (p *parser) finishLoopExercise() error {
	l, asserts := p.l, false
	for _, it := range l.Items {
		asserts = asserts || len(it.Expect) > 0
		for _, c := range it.Calls {
			if c.Command.Verb == "deploy" {
				p.line = c.Line
				return p.fail("an exercise runs the learner's controller: use start or restart instead of deploy")
			}
		}
	}
	missing := ""
	switch {
	case l.Title == "" || l.texts["en"]["goal"] == "" || len(l.After) == 0:
		missing = "title:, goal: and after: headers"
	case l.program.Variant(solutionVariant) == nil:
		missing = "a block that starts with variant solution {"
	case !asserts:
		missing = "steps with assertions, which test the controller"
	case p.x.Hints == 0:
		missing = "a hint: line"
	default:
		l.config.Variant = solutionVariant
		return nil
	}
	return p.fail("the exercise is incomplete: add %s", missing)
}

// Starter returns the controllers that the learner edits, or "" if the exercise has none.
func (x *Exercise) Starter() string { return x.variantText(script.Original) }

// Fixed returns the solution in the form of Starter.
func (x *Exercise) Fixed() string { return x.variantText(solutionVariant) }

func (x *Exercise) variantText(name string) string {
	if x.program == nil {
		return ""
	}
	return x.program.Variant(name).Text()
}

// Attempt runs the exercise's steps with the learner's version of Starter. The goal is met if there is
// no error and the run has no Failures. An error is an *Error whose Line is in text, or 0.
func (x *Exercise) Attempt(text string) (*Run, error) {
	if x.program == nil {
		return nil, failure(x.File, 0, "", errors.New("this exercise has no controller to edit"))
	}
	l, err := x.withControllers(text)
	if err != nil {
		return nil, err
	}
	_, engine := l.OnEngine("")
	run, err := l.play(engine, attemptEvents, nil)
	if at := (*Error)(nil); errors.As(err, &at) {
		at.Line = 0 // a line of the test, which the learner does not edit
	}
	return run, err
}

// withControllers returns the exercise's lesson with the learner's version of Starter.
func (x *Exercise) withControllers(text string) (Lesson, error) {
	if err := sized(x.File, text); err != nil {
		return Lesson{}, err
	}
	given := func(line string) bool {
		word, rest := firstWord(trimSpace(line))
		return (word == "kind" || word == "object") && !strings.HasPrefix(rest, "=")
	}
	var lines []string
	for _, line := range strings.Split(x.program.Source, "\n") {
		if given(line) {
			lines = append(lines, line)
		}
	}
	offset := len(lines)
	for i, line := range strings.Split(unixLines(text), "\n") {
		if given(line) {
			return Lesson{}, failure(x.File, i+1, "", errors.New("the exercise provides the kinds and objects: remove this line"))
		}
		lines = append(lines, ascii(line, nil))
	}
	l := *x.Lesson
	l.of, l.config.Variant, l.config.Program = nil, "", strings.Join(lines, "\n")
	var err error
	if l.program, err = script.Parse(l.config.Program); err != nil {
		at := scriptFailure(x.File, err)
		at.Line = max(at.Line-offset, 1)
		return Lesson{}, at
	}
	return l, nil
}

func (x *Exercise) unfairLoop() (bad []string) {
	say := func(format string, args ...any) {
		bad = append(bad, fmt.Sprintf("%s:%d: ", x.File, x.headers["goal"])+fmt.Sprintf(format, args...))
	}
	if r, err := x.Attempt(x.Starter()); err != nil {
		say("the steps cannot run with the original controller: %v", errors.Unwrap(err))
	} else if len(r.Failures) == 0 {
		say("the original controller already meets the goal: change the controller or the assertions")
	}
	if r, err := x.Attempt(x.Fixed()); err != nil || len(r.Failures) > 0 {
		say("the solution does not meet the goal")
	}
	return bad
}
