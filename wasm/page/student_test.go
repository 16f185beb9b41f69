package page

import (
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/course"
	"github.com/informerscope/informerscope/internal/screen/playground"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/internal/screen/start"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/domtest"
	"github.com/informerscope/informerscope/scenarios"
)

var studentSeeds = flag.Int("students", 20, "number of random students in TestAStudentGetsCreditForWhatTheyDid")

// Each seed is a student with two tabs, who works on one lesson, one exercise and a quiz. The Lessons page and My
// results must show what a model says that the student has earned. A failure lists the student's actions.
func TestAStudentGetsCreditForWhatTheyDid(t *testing.T) {
	const actions, actionsPerCheck = 90, 6
	lessons := []string{"three-adds-one-job", "dirty-and-processing", "forget-and-done"}
	exercises := []string{"owed-while-held", "two-hold-a", "no-extra-pods"}
	for seed := range *studentSeeds {
		t.Run("seed "+strconv.Itoa(seed), func(t *testing.T) {
			s := &student{T: t, Rand: rand.New(rand.NewPCG(uint64(seed), 1))}
			s.lesson = scenarios.Find(lessons[seed%len(lessons)])
			s.exercise = scenarios.ExerciseNamed(exercises[s.IntN(len(exercises))])
			s.earned = earned{steps: map[int]bool{}, answered: map[string]bool{}, firstWasRight: map[string]bool{}, ownWork: map[string]bool{}}
			s.tab = openTab(s.lessonLink(0))
			s.other = s.newTab(s.exerciseLink())
			s.isHonest = seed%2 == 0
			s.borrows = map[*tab]bool{}
			for n := 1; n <= actions; n++ {
				if s.act(); n%actionsPerCheck == 0 {
					s.check()
				}
			}
		})
	}
}

// earned is the model. It knows only the student's actions.
type earned struct {
	steps         map[int]bool    // of the lesson, to which the student has stepped
	answered      map[string]bool // by lesson and question
	firstWasRight map[string]bool // false too if the answer was shown first

	ownWork                    map[string]bool // the states of the exercise that the student has made from its start
	tried, hinted, sawSolution bool
	solvedAs                   string // the outcome at the time of the first solution
}

func questionName(q quiz.Question) string { return q.Lesson.ID + "/" + q.Gate.ID }

func (e *earned) meet(q quiz.Question, isRight bool) {
	if _, isKnown := e.firstWasRight[questionName(q)]; !isKnown {
		e.firstWasRight[questionName(q)] = isRight
	}
}

func (e *earned) answer(q quiz.Question, option int) {
	e.meet(q, option == 0)
	e.answered[questionName(q)] = true
}

func (e *earned) score() (right, asked int) {
	for name := range e.answered {
		if e.firstWasRight[name] {
			right++
		}
	}
	return right, len(e.answered)
}

func (e *earned) hasCompleted(l *scenarios.Lesson) bool {
	isOpen := func(q quiz.Question) bool { return !e.answered[questionName(q)] }
	return len(e.steps) == len(l.Items)-1 && !slices.ContainsFunc(quiz.Questions(l), isOpen)
}

func (e *earned) solve() {
	switch {
	case e.solvedAs != "":
	case e.sawSolution:
		e.solvedAs = "solution shown, then solved"
	case e.hinted:
		e.solvedAs = "solved with hints"
	default:
		e.solvedAs = "solved"
	}
}

func (e *earned) outcome() string {
	switch {
	case e.solvedAs != "":
		return e.solvedAs
	case e.sawSolution:
		return "solution shown"
	case e.tried || e.hinted:
		return "tried, not solved"
	}
	return "not tried"
}

type student struct {
	*testing.T
	*rand.Rand
	*tab          // in front
	other    *tab // behind it
	lesson   *scenarios.Lesson
	exercise *scenarios.Exercise
	isHonest bool // the student takes fewer shortcuts, and so earns something
	earned   earned
	borrows  map[*tab]bool // the tab's work on the exercise did not start as the student's own
	log      []string
}

func (s *student) note(format string, args ...any) {
	s.log = append(s.log, fmt.Sprintf(format, args...))
}

func (s *student) fail(format string, args ...any) {
	s.Fatalf("%s\n%s", strings.Join(s.log, "\n"), fmt.Sprintf(format, args...))
}

func (s *student) lessonLink(step int) string {
	return route.Hash{Page: "lesson", Lesson: s.lesson.ID, Step: step}.String()
}

func (s *student) exerciseLink() string { return "#p=play&ex=" + s.exercise.ID }

func (s *student) takesShortcut() bool { return s.IntN(30) == 0 || !s.isHonest && s.IntN(6) == 0 }

func (s *student) act() {
	switch page := s.page.Hash.Page; {
	case s.IntN(4) == 0 || page == "course":
		s.navigate()
	case page == "lesson":
		s.study()
	case page == "quiz":
		s.takeQuiz()
	default:
		s.practise()
	}
}

func (s *student) navigate() {
	switch s.IntN(8) {
	case 0, 1:
		s.note("switch tabs")
		s.tab, s.other = s.other, s.tab
		if s.IntN(2) == 0 { // a tab that was frozen hears nothing
			s.send(screen.StorageChanged{})
		}
	case 2, 3:
		s.note("reload %s", s.address())
		answers := maps.Clone(s.page.Ask.Answered)
		s.reload()
		if got := s.page.Ask.Answered; s.page.Hash.Page == "lesson" && !maps.Equal(got, answers) {
			s.fail("after the reload, the lesson has the answers %v, want %v", got, answers)
		}
		s.arrive()
	case 4:
		was := s.address()
		s.travel([]int{-1, -1, -2, 1}[s.IntN(4)])
		if s.note("go back or forward to %s", s.address()); s.address() != was {
			s.arrive()
		}
	case 5:
		s.note("replace the other tab by a copy of %s", s.address())
		s.tab, s.other = s.newTab(s.address()), s.tab
		s.arrive()
	default:
		s.open([]string{s.lessonLink(0), s.exerciseLink(), s.exerciseLink(), "#p=quiz&of=queue", "#p=course"}[s.IntN(5)])
	}
}

func (s *student) open(link string) {
	s.note("open %s", link)
	s.visit("#p=course")
	s.visit(link)
	s.arrive()
}

func (s *student) work() string {
	h := s.page.Hash
	return h.Program + h.Inline + h.If
}

// arrive decides whose work a link has opened.
func (s *student) arrive() {
	s.borrows[s.tab] = s.work() != "" && !s.earned.ownWork[s.work()]
}

func (s *student) study() {
	p, last := s.page, len(s.lesson.Items)-1
	from := p.Head().Step
	question := quiz.Question{Lesson: s.lesson, Gate: p.Gate()}
	switch isShortcut := s.takesShortcut(); {
	case isShortcut && p.QuestionOpen():
		s.note("skip the question")
		s.earned.meet(question, false)
		s.send(screen.Key{Name: "0"})
	case isShortcut && s.IntN(2) == 0:
		s.open(s.lessonLink(last - s.IntN(2)))
		return
	case isShortcut:
		jump := []screen.Msg{screen.Key{Name: "End"}, stage.Seek{N: s.IntN(last)}}[s.IntN(2)]
		s.note("jump from step %d: %+v", from, jump)
		s.send(jump)
	case p.QuestionOpen():
		option := s.IntN(2)
		s.note("answer %s with option %d", question.Gate.ID, option)
		s.earned.answer(question, option)
		s.send(quiz.Answer{Option: option})
	case from == last:
		s.note("go to the start")
		s.send(screen.Key{Name: "Home"})
	default:
		s.note("step from %d", from)
		s.send(screen.Key{Name: "ArrowRight"})
	}
	if to := p.Head().Step; to == from+1 {
		s.earned.steps[to] = true
	}
}

func (s *student) takeQuiz() {
	s.send(screen.StorageChanged{}) // the student answers the question that they see
	q, isAsked := s.page.Quiz.Model.Current()
	_, isAnswered := s.page.Quiz.Model.Answered()
	switch {
	case s.find("data-act", "quiz-start-over") != nil && s.takesShortcut():
		s.note("start the quiz over")
		s.click(s.T, "quiz-start-over")
	case isAnswered:
		s.note("go to the next question")
		s.send(quiz.Next{})
	case isAsked:
		option := s.IntN(2)
		s.note("answer %s in the quiz with option %d", questionName(q), option)
		s.earned.answer(q, option)
		s.send(quiz.Answer{Option: option})
	default:
		s.note("retry the quiz")
		s.send(quiz.Retry{})
	}
}

// friendsLink returns the link of someone who has solved the exercise, or has made all calls but the last.
func (s *student) friendsLink() string {
	friend := openTab(s.exerciseLink())
	friend.send(playground.Solve{}, stage.End{Last: true})
	if s.exercise.Program() == nil && s.IntN(2) == 0 {
		friend.send(playground.Undo{})
	}
	return friend.address()
}

func (s *student) practise() {
	switch isShortcut := s.takesShortcut(); {
	case isShortcut && s.IntN(3) == 0:
		s.note("show the solution")
		s.earned.sawSolution, s.borrows[s.tab] = true, true
		s.send(playground.Solve{}, stage.End{Last: true})
	case isShortcut:
		s.open(s.friendsLink())
	case s.IntN(12) == 0:
		s.note("take a hint")
		s.earned.hinted = true
		s.send(playground.Hint{})
	case s.IntN(6) == 0:
		s.note("start over")
		s.borrows[s.tab] = false
		s.send(playground.Anew{})
	default:
		s.makeProgress()
	}
}

// makeProgress makes the solution's next call, or applies a program that may be the solution.
func (s *student) makeProgress() {
	before, isSolved := s.work(), false
	if s.exercise.Program() != nil {
		isSolved = s.IntN(4) == 0
		text := s.exercise.Starter()
		if isSolved {
			text = s.exercise.Fixed()
		}
		s.note("apply a program that passes: %v", isSolved)
		s.send(stage.LoopAction{Action: loopplay.Type, Value: fmt.Sprintf("%s# %d\n", text, len(s.log))})
		s.applyProgram()
	} else if solution, made := s.exercise.Solution(), s.page.Head().Line.Last(); made < len(solution) {
		isSolved = made == len(solution)-1
		s.note("call %s", solution[made].Command)
		s.send(stage.End{Last: true}, playground.RunCommand{Command: solution[made].Command})
	}
	if s.work() == before {
		return
	}
	s.earned.tried = true
	if !s.borrows[s.tab] {
		s.earned.ownWork[s.work()] = true
		if isSolved {
			s.earned.solve()
		}
	}
}

// check reads both pages in a third tab.
func (s *student) check() {
	b := s.newTab("#p=course")
	isTicked := func(attribute, id string) bool {
		return slices.ContainsFunc(shownWith(b.page, attribute, id), func(row *dom.Node) bool { return strings.Contains(domtest.Text(row), "✓") })
	}
	isCompleted, outcome := s.earned.hasCompleted(s.lesson), s.earned.outcome()
	isSolved := strings.HasPrefix(outcome, "solved")
	right, asked := s.earned.score()
	if isTicked("data-lesson", s.lesson.ID) != isCompleted {
		s.fail("Lessons: the lesson's tick should be %v", isCompleted)
	}
	if isTicked("data-exercise", s.exercise.ID) != isSolved {
		s.fail("Lessons: the exercise's tick should be %v, because it is %q", isSolved, outcome)
	}
	score := b.page.T("course.score", "n", strconv.Itoa(right), "of", strconv.Itoa(asked))
	if asked > 0 && !strings.Contains(domtest.Text(b.root), score) {
		s.fail("Lessons: want %q", score)
	}

	b.visit("#p=result")
	count := map[bool]int{true: 1}
	_, total, _ := strings.Cut(b.page.Course.ResultText(), "\nTotal\n")
	wants := []string{fmt.Sprintf("lessons completed: %d /", count[isCompleted]), fmt.Sprintf("exercises solved: %d /", count[isSolved])}
	if asked > 0 {
		wants = append(wants, fmt.Sprintf("correct on first try: %d / %d\n", right, asked))
	}
	for _, want := range wants {
		if !strings.Contains(total, want) {
			s.fail("My results: want %q in\n%s", want, total)
		}
	}
	row := b.find("data-exercise", s.exercise.ID)
	if row == nil && outcome == "not tried" {
		return
	}
	if row == nil || domtest.Text(row.Children()[1]) != outcome {
		s.fail("My results: want the exercise as %q", outcome)
	}
}

func TestAJumpCompletesNoPageOfTheCorePath(t *testing.T) {
	b := openTab("#p=recap")
	for _, link := range []string{"#p=tour&step=all", "#p=tour&step=index&tour.on=1", "#p=start&step=" + strconv.Itoa(start.Steps()-2)} {
		b.visit(link)
		b.send(screen.Key{Name: "ArrowRight"})
	}
	if n := b.page.Course.CoreScore(); n != 0 {
		t.Errorf("%d stops are completed: %s", n, b.page.Course.Progress())
	}
	b.visit("#p=recap")
	if b.click(t, "next"); !b.page.Course.Progress().Recap {
		t.Error("going on from the recap does not complete it")
	}
}

func TestTheEndOfALessonLeadsToWhatRemains(t *testing.T) {
	const id = "dirty-and-processing"
	b := openTab("#predict=0&s=" + id)
	for !b.page.Head().Last() {
		b.send(stage.Next{})
	}
	for range quiz.Questions(scenarios.Find(id)) {
		b.wantLessons(t)
		b.click(t, "resume")
		b.send(stage.Next{}, quiz.Answer{}, stage.End{Last: true})
	}
	if b.wantLessons(t, id); b.find("data-act", "resume") != nil {
		t.Error("a completed lesson says that something remains")
	}
}

func TestALessonAsksAgainAfterAReset(t *testing.T) {
	const id = "dirty-and-processing"
	for way, leaveAndReturn := range waysBack {
		b := openTab("#p=course")
		b.finishLesson(id)
		b.newTab("#p=course").send(course.ForgetAll{})
		leaveAndReturn(b, b.address())
		if b.finishLesson(id); !b.page.Course.Progress().Has(id) {
			t.Errorf("%s: the progress is %s", way, b.page.Course.Progress())
		}
	}
}

func TestADraftFromALinkStaysWithoutCredit(t *testing.T) {
	const id = "two-hold-a"
	calls := scenarios.ExerciseNamed(id).Solution()
	for way, leaveAndReturn := range waysBack {
		b := openTab("#p=play&ex=" + id + "&z=Add+a;Done+a")
		b.send(playground.RunCommand{Command: calls[2].Command})
		leaveAndReturn(b, "#p=play&ex="+id)
		b.send(playground.RunCommand{Command: calls[3].Command})
		if work := b.page.Course.Progress().Exercises[id]; !b.page.Playground.Practice.Reached || work.Solved {
			t.Errorf("%s: %s is recorded as %+v", way, b.address(), work)
		}
	}
}

func TestADraftOfAnEarlierReleaseIsTheStudentsOwn(t *testing.T) {
	const id = "owed-while-held"
	b := openTab("#p=course")
	b.storage["informerscope.exercise."+id] = "z=Add+a%3BW1+Get"
	b.visit("#p=play&ex=" + id)
	b.send(playground.RunCommand{Command: scenarios.ExerciseNamed(id).Solution()[2].Command})
	if work := b.page.Course.Progress().Exercises[id]; !work.Counts() {
		t.Errorf("%s is recorded as %+v", b.address(), work)
	}
}

func TestAnotherTabsQuizLeavesTheAnswersOfThisOne(t *testing.T) {
	for _, picked := range [][]int{{1, 0}, {1, 0, 0, 0, 0, 0, 0, 0}} {
		a := openTab("#p=quiz&of=queue")
		a.send(quizzed(picked...)...)
		b := a.newTab("#p=quiz&of=queue&seed=7")
		b.send(quizzed(0)...)
		a.reload()
		b.reload()
		if inA, inB := a.page.Quiz.Model.Picked, b.page.Quiz.Model.Picked; !slices.Equal(inA, picked) || len(inB) != 1 {
			t.Errorf("the tabs have the answers %v and %v, want %v and [0]", inA, inB, picked)
		}
	}
}
