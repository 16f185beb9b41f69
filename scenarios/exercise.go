package scenarios

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/text/listsort"
	"github.com/informerscope/informerscope/internal/text/pasted"
	"github.com/informerscope/informerscope/internal/text/suggest"
)

// Exercise is a state to begin with and a goal to be reached from it, by calls of one's own. Its
// Lesson is what it begins with and a solution, so it runs and is verified as lessons are.
type Exercise struct {
	*Lesson
	Allow []string // verbs of the calls that are allowed, beside those by which time and actors go on
	Goal  []Expect // what has to hold; calls and api are those since the beginning
	Hints int      // their texts are "hint1", "hint2", …

	begin  int // Items[1:begin+1] lead to the beginning, those after it are the solution
	solved bool
}

// maxExplanation bounds an exercise's explanation, in characters.
const maxExplanation = 320

//	exercise = header blank { step } "----" newline { expect newline } blank { "hint: " text } "solution:" newline { step }
//
// The file of an exercise is that of a lesson with the header lines goal and allow. Below its
// steps stands what has to hold, then hints, then a solution. Beats, chapters and questions have
// no place in it.

// IsExercise reports whether the text is that of an exercise rather than of a lesson: its header
// has a goal.
func IsExercise(text string) bool {
	started := false
	lines, _ := pasted.TrimStart(strings.Split(unixLines(text), "\n"), startsScenario)
	for _, line := range lines {
		switch line = normalizeHeader(trimSpace(line)); {
		case strings.HasPrefix(line, "goal:"):
			return true
		case line == "" && started:
			return false
		case line != "" && line != "# " && !pasted.StartsWithFence(line) && !pasted.IsGoComment(line):
			started = true
		}
	}
	return false
}

// Exercise is what the lesson belongs to, or nil.
func (l *Lesson) Exercise() *Exercise { return l.exercise }

// ParseExercise reads the text of an exercise; errors are those of Parse.
func ParseExercise(name, text string) (*Exercise, error) {
	x := &Exercise{}
	l, err := parse(name, text, x)
	if err != nil {
		return nil, err
	}
	if x.Lesson = l; Index().Find(l.After[0]) == nil {
		return nil, failure(name, l.headers["after"], "", fmt.Errorf("after: there is no lesson %q: expected a number such as S02", l.After[0]))
	}
	l.exercise = x
	last := &l.Items[len(l.Items)-1]
	for _, g := range x.Goal { // what can be said of one step holds after the last
		g.Wants = slices.DeleteFunc(slices.Clone(g.Wants), func(w Want) bool { return slices.Contains([]string{"calls", "api", "nothing"}, w.View) })
		if len(g.Wants) > 0 {
			last.Expect = append(last.Expect, g)
		}
	}
	return x, nil
}

func (p *parser) headerKeys() []string {
	if p.x == nil {
		return headerKeys
	}
	return keysOf(true)
}

// allows sees that the verbs exist.
func (p *parser) allows(verbs []string) error {
	for _, v := range verbs {
		if _, ok := sim.VerbNamed(v); !ok && !isMethod(v) {
			var names []string
			for _, v := range sim.Verbs() {
				names = append(names, v.Name)
			}
			return p.fail("allow: unknown verb %q%s", v, suggest.Instead(v, names))
		}
	}
	return nil
}

// ofExercise reports whether the line is one that means something else in a lesson, or nothing.
func (p *parser) ofExercise() bool {
	text := p.text
	if p.l.program != nil && (text == "----" || text == "solution:") {
		return false
	}
	return strings.HasPrefix(text, "hint:") || text == "solution:" || text == "----" ||
		strings.HasPrefix(text, "@") || strings.HasPrefix(text, "?") || strings.HasPrefix(text, "==")
}

// exercise reads such a line.
func (p *parser) exercise() error {
	x := p.x
	hint, isHint := strings.CutPrefix(p.text, "hint:")
	switch {
	case p.group:
		return p.fail("%q is inside the group %q: close the group with } first", p.text, p.last().Label)
	case x.solved:
		return p.fail("%q: only steps are allowed after solution:", p.text)
	case p.text == "----" && x.Goal != nil:
		return p.fail("the exercise already has a goal: merge the two ---- blocks")
	case p.text == "----":
		p.expect, x.begin = true, len(p.l.Items)-1
	case isHint:
		x.Hints++
		return p.say(fmt.Sprintf("hint%d", x.Hints), strings.TrimSpace(hint))
	case p.text == "solution:" && x.Goal == nil:
		return p.fail("the solution has no goal: add a ---- line above it, followed by assertions such as q=[a]")
	case p.text == "solution:" && len(p.l.Items)-1 > x.begin:
		return p.fail("a step is between the goal and the solution: put setup steps above ---- and solution steps below solution:")
	case p.text == "solution:":
		x.solved = true
	default:
		return p.fail("%q: an exercise cannot have captions, chapters or questions: expected steps, ----, hint: or solution:", p.text)
	}
	return nil
}

// whole sees that nothing is missing in an exercise.
func (p *parser) whole() error {
	said := p.l.texts["en"]
	for _, need := range []struct {
		missing bool
		what    string
	}{
		{p.l.Title == "", "a title: header"},
		{said["goal"] == "", "a goal: header, as in goal: Make two workers process the same key."},
		{p.header["allow"] == 0, "an allow: header that lists the allowed verbs"},
		{len(p.l.After) == 0, "an after: header with the number of the preceding lesson"},
		{p.x.Goal == nil, "a ---- line followed by assertions such as q=[a]"},
		{p.x.Hints == 0, "a hint: line"},
		{!p.x.solved || len(p.l.Items)-1 == p.x.begin, "a solution: line followed by steps"},
	} {
		if need.missing {
			return p.fail("the exercise is incomplete: add %s", need.what)
		}
	}
	return nil
}

// ownViews are what goals ask for beside the views of a state, with one of those that looks alike.
var ownViews = map[string]string{
	"t":       "rv", // the time since the start
	"hands":   "d",  // what each worker holds, {W1:a W2:a}
	"shut":    "rv", // whether the queue is shut down, true or false
	"server":  "S",  // what the API server has
	"swapped": "d",  // the keys of the store whose last write put an object of another UID there
}

// check says what is wrong with an item.
func (p *parser) check(w Want) error {
	if p.l.program != nil {
		return p.checkLoopWant(w)
	}
	if like := ownViews[w.View]; like != "" && p.x != nil {
		if state.Check(like, w.Value) != nil {
			return fmt.Errorf("%s: expected %s", w, map[string]string{"rv": "a word", "d": "a set, as in " + w.View + "={W1:a W2:b}", "S": "a set, as in " + w.View + "={p1@5}"}[like])
		}
		return nil
	}
	return state.Check(w.View, w.Value)
}

// ownView prints one of ownViews; ok is false for a view that is none.
func ownView(s *state.State, view string) (text string, ok bool) {
	var out []string
	switch view {
	case "t":
		return state.Duration(s.At), true
	case "shut":
		return strconv.FormatBool(s.Shut), true
	case "hands":
		for _, w := range s.Workers {
			if w.Busy {
				out = append(out, w.Name+":"+s.Name(w.Key))
			}
		}
	case "server":
		for _, it := range s.Server.Objects.Items {
			out = append(out, s.Name(it.Key)+"@"+s.Recorder().Object(it.Object).RV)
		}
	case "swapped":
		for _, it := range s.Store.Items {
			if it.Old != 0 && s.Recorder().Object(it.Old).UID != s.Recorder().Object(it.Object).UID {
				out = append(out, s.Name(it.Key))
			}
		}
	default:
		return "", false
	}
	slices.Sort(out)
	return "{" + strings.Join(out, " ") + "}", true
}

// Begin returns the World where the exercise begins.
func (x *Exercise) Begin(engine string) (*sim.World, error) {
	w, err := sim.New(x.Config(engine))
	if err != nil {
		return nil, failure(x.File, 0, engine, err)
	}
	for _, c := range x.Server {
		if err := w.Do(c); err != nil {
			return nil, failure(x.File, x.headers["server"], engine, err)
		}
	}
	for _, it := range x.Items[1 : x.begin+1] {
		for _, c := range it.Calls {
			w.Advance(c.Wait)
			if err := w.Do(c.Command); err != nil {
				return nil, failure(x.File, c.Line, engine, err)
			}
		}
	}
	return w, nil
}

// Solution is one way to the goal.
func (x *Exercise) Solution() (lines []sim.Line) {
	for _, it := range x.Items[x.begin+1:] {
		for _, c := range it.Calls {
			lines = append(lines, sim.Line{Wait: c.Wait, Command: c.Command})
		}
	}
	return lines
}

// Reached reports whether the goal holds in a state; begin is the one the exercise began with. It returns
// false for an exercise with controllers; use Attempt for those.
func (x *Exercise) Reached(engine string, begin, s *state.State) bool {
	if x.program != nil {
		return false
	}
	for _, g := range x.Goal {
		if !g.On(engine, x.Queue()) {
			continue
		}
		for _, w := range g.Wants {
			if _, ok := w.holds(g, s, begin.CallCount, begin.APICount); !ok {
				return false
			}
		}
	}
	return true
}

// Allowed reports whether a reader may give the command: a verb of Allow, or what only lets time
// and actors go on.
func (x *Exercise) Allowed(c sim.Command) bool {
	if slices.Contains(x.Allow, c.Verb) || c.Verb == "step" || c.Verb == "run" || c.Verb == "read" && c.Actor == "reflector" {
		return true
	}
	v, ok := sim.VerbNamed(c.Verb)
	return ok && v.Own
}

// Check plays the solution on every engine and returns what is wrong with the exercise.
func (x *Exercise) Check() []string { return append(x.Lesson.Check(), x.Unfair()...) }

// Unfair says what makes the exercise one that nobody can do, or that is done at the beginning.
func (x *Exercise) Unfair() (bad []string) {
	if x.program != nil {
		return x.unfairLoop()
	}
	say := func(line int, format string, args ...any) {
		bad = append(bad, fmt.Sprintf("%s:%d: "+format, append([]any{x.File, line}, args...)...))
	}
	for _, it := range x.Items[x.begin+1:] {
		for _, c := range it.Calls {
			if !x.Allowed(c.Command) {
				say(c.Line, "the solution calls %s, which is not listed in allow:", c.Command.Verb)
			}
		}
	}
	for _, engine := range x.Engines {
		var begin, end *state.State
		_, err := x.Play(engine, func(n int, s *state.State, _, _ int, _ *Run) {
			if end = s; n == x.begin {
				begin = s.Clone()
			}
		})
		switch {
		case err != nil: // Check says it
		case x.Reached(engine, begin, begin):
			say(x.Goal[0].Line, "on %s the goal is already met at the start: change the goal or the setup", engine)
		case !x.Reached(engine, begin, end):
			say(x.Goal[0].Line, "on %s the solution does not reach the goal: %s", engine, x.left(engine, begin, end))
		}
	}
	return bad
}

// left is what is so where the goal wants something else.
func (x *Exercise) left(engine string, begin, s *state.State) string {
	var left []string
	for _, g := range x.Goal {
		for _, w := range g.Wants {
			if got, ok := w.holds(g, s, begin.CallCount, begin.APICount); !ok && g.On(engine, x.Queue()) {
				left = append(left, "expected "+w.String()+", got "+got)
			}
		}
	}
	return strings.Join(left, "; ")
}

// practised parses all embedded exercises, in the order of the lessons that they follow. A test
// holds that they parse.
func practised() (all []*Exercise) {
	entries, err := exerciseFiles.ReadDir("exercises")
	if err != nil {
		panic("scenarios: " + err.Error())
	}
	for _, e := range entries {
		name, ok := strings.CutSuffix(e.Name(), ".iq")
		if !ok {
			continue
		}
		text, _ := exerciseFiles.ReadFile("exercises/" + e.Name())
		x, err := ParseExercise("scenarios/exercises/"+e.Name(), string(text))
		if err != nil {
			panic(err)
		}
		translateBuiltIn(x.Lesson, "exercises/"+name)
		all = append(all, x)
	}
	index := Index()
	listsort.Stable(all, func(a, b *Exercise) int {
		return index.Position(a.After[0]) - index.Position(b.After[0])
	})
	return all
}

// Exercises are all of them, in the order in which to do them.
func Exercises() []*Exercise { return exercises.Get() }

// ExerciseNamed is the exercise of that id, or nil.
func ExerciseNamed(id string) *Exercise {
	if i := slices.IndexFunc(Exercises(), func(x *Exercise) bool { return x.ID == id }); i >= 0 {
		return Exercises()[i]
	}
	return nil
}

// Exercises are those that follow a lesson of the part.
func (p Part) Exercises() (of []*Exercise) {
	for _, x := range Exercises() {
		if slices.Contains(p.Lessons, Find(x.After[0])) {
			of = append(of, x)
		}
	}
	return of
}
