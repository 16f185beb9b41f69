package handout

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/screen/plan"
	"github.com/informerscope/informerscope/internal/testing/golden"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/domtest"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/scenarios/notes"
)

func drawn(t *testing.T, p *plan.Plan, lang string) *sheet {
	t.Helper()
	if p == nil {
		t.Fatal("the plan cannot be read")
	}
	s := newSheet(p, lang, text.For(lang).Text)
	for !s.isDrawn() {
		s.drawNext()
	}
	return s
}

func read(t *testing.T, markdown string) *plan.Plan {
	t.Helper()
	p, err := plan.Read(plan.Source{Name: "plan.md", Text: strings.ReplaceAll(markdown, "~~~", "```"), Lang: "en"})
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func block(heading, body string) string {
	return "## " + heading + "\n\n~~~informerscope\n" + body + "\n~~~\n\n"
}

// front returns the pages above the answers.
func (s *sheet) front() []*dom.Node {
	pages := []*dom.Node{dom.Text(s.title)}
	for _, pt := range s.parts {
		pages = append(pages, s.partView(pt))
	}
	return pages
}

func (s *sheet) pictures() (all []picture) {
	for _, pt := range s.parts {
		all = append(all, pt.figures...)
		for _, q := range pt.questions {
			all = append(all, q.figures...)
		}
	}
	return all
}

func (pic picture) labels() (all string) {
	for _, shape := range pic.shapes {
		for _, run := range shape.Runs {
			all += run.Text + " "
		}
	}
	return all
}

func checkLegible(t *testing.T, s *sheet) {
	t.Helper()
	const pageH = 960 // px, of Letter paper
	for _, pic := range s.pictures() {
		if pic.labels() == "" || pic.height() > pageH-2*questionH {
			t.Errorf("a figure is %.0f px high, with the labels %q", pic.height(), pic.labels())
		}
		for _, shape := range pic.shapes {
			if size := shape.Size * pic.scale(); len(shape.Runs) > 0 && size < smallest-0.01 {
				t.Fatalf("the label %q has %.2f px", shape.Runs[0].Text, size)
			}
		}
	}
}

// has reports whether a page has a text, whatever its markup and its spaces.
func has(page, markup string) bool {
	squeezed := func(s string) string { return strings.ReplaceAll(words(s), " ", "") }
	return markup != "" && strings.Contains(squeezed(page), squeezed(text.Plain(markup)))
}

func builtInIDs() (ids []string) {
	for _, path := range scenarios.Paths() {
		ids = append(ids, path.ID)
	}
	for _, l := range scenarios.InOrder() {
		ids = append(ids, l.ID)
	}
	for _, x := range scenarios.Exercises() {
		ids = append(ids, x.ID)
	}
	return ids
}

func TestBuiltInHandoutsAreLegibleAndKeepTheirAnswersForTheLastPage(t *testing.T) {
	for _, lang := range scenarios.Languages {
		teacherNotes, _ := notes.All(lang)
		for _, id := range builtInIDs() {
			t.Run(lang+"/"+id, func(t *testing.T) {
				t.Parallel()
				p := plan.BuiltIn{ID: id, Lang: lang, Notes: teacherNotes}.Read()
				s := drawn(t, p, lang)
				checkLegible(t, s)
				front, last := domtest.Text(s.front()...), domtest.Text(s.answers()...)
				if has(front+last, p.About) {
					t.Error("the sheet has the plan's introduction")
				}
				for _, pt := range s.parts {
					checkPart(t, s, pt, front, last)
					if l := pt.Lesson(); l != nil {
						checkNoNotes(t, teacherNotes[l.ID], front+last)
					}
				}
				checkNoNotes(t, teacherNotes[id], front+last)
			})
		}
	}
}

func checkNoNotes(t *testing.T, note scenarios.Note, sheet string) {
	t.Helper()
	for _, reply := range slices.Concat(note.Show, note.Ask, note.Wrong) {
		if has(sheet, reply.Text+reply.Answer) {
			t.Errorf("the sheet has the note %q", reply.Text)
		}
	}
}

func checkPart(t *testing.T, s *sheet, pt *part, front, last string) {
	t.Helper()
	l := pt.Lesson()
	if l == nil {
		return
	}
	var hidden, answered []string
	var questions string
	if x := l.Exercise(); x != nil {
		answered = append(answered, x.Text(s.lang, "explanation"), x.Fixed())
		if !has(front, x.Text(s.lang, "goal")) || len(pt.figures) == 0 && !has(front, x.Starter()) {
			t.Errorf("%s lacks its goal or its start", x.ID)
		}
	}
	for _, q := range pt.questions {
		options := l.Options(s.lang, q.Gate.ID)
		asked := l.Text(s.lang, q.Gate.ID)
		for _, option := range q.Gate.Order() {
			asked += options[option]
		}
		if !has(front, asked) || len(q.figures) != 1 {
			t.Errorf("%s lacks its options in order, or its figure", q.ID())
		}
		right := fmt.Sprint(s.numbered("handout.question", q.number), slices.Index(q.Gate.Order(), 0)+1, options[0])
		answered = append(answered, right, l.Why(s.lang, q.Gate.ID, 0))
		questions += asked
	}
	if title := l.Text(s.lang, "title"); questions != "" && !has(questions, title) { // a question can quote the same error
		hidden = append(hidden, title, l.Text(s.lang, "question"))
	}
	// No caption from the first answer on is printed, unless it is listed.
	for step, item := range l.Items {
		isListed := slices.ContainsFunc(pt.questions, func(q *question) bool { return q.Step == step+1 && neededCaptions[q.ID()] != 0 })
		if len(pt.questions) > 0 && step >= pt.questions[0].Step && !isListed {
			hidden = append(hidden, l.Text(s.lang, item.Beat))
		}
	}
	for _, spoiler := range slices.Concat(hidden, answered) {
		if has(front, spoiler) {
			t.Errorf("%q is above the last page", spoiler)
		}
	}
	for _, answer := range answered {
		if answer != "" && !has(last, answer) {
			t.Errorf("the last page lacks %q", answer)
		}
	}
}

// If this fails, check that the new caption still restates none of the answers above it.
func TestTheCaptionsOfLaterQuestions(t *testing.T) {
	var got strings.Builder
	for _, id := range slices.Sorted(maps.Keys(neededCaptions)) {
		fmt.Fprintln(&got, id)
		for _, lang := range scenarios.Languages {
			lesson, _, _ := strings.Cut(id, "/")
			questions := drawn(t, plan.BuiltIn{ID: lesson, Lang: lang}.Read(), lang).parts[0].questions
			at := slices.IndexFunc(questions, func(q *question) bool { return q.ID() == id })
			if at < 1 || questions[at].caption == "" {
				t.Fatalf("%s is not a later question with a caption in %s", id, lang)
			}
			for _, q := range questions[:at] {
				fmt.Fprintln(&got, "  answer: ", q.Lesson.Options(lang, q.Gate.ID)[0])
			}
			fmt.Fprintln(&got, "  caption:", questions[at].caption)
		}
	}
	golden.Holds(t, "testdata/captions.golden", got.String())
}

const ownQuestion = `Add %[1]s
@first The key %[1]s is queued.

? length How long is the queue after Add(%[1]s)? => one <b>key</b> | two keys

Add %[1]s
@same The queue holds it once.

W1 Get
@again Remember that it was there once.

? next What does Done do? => it releases the key | nothing

W1 Done %[1]s`

func TestATeachersPlan(t *testing.T) {
	p := read(t, "# Week <3>\n\nSECRET introduction\n\n"+
		block("Warm-up <img src=x>", fmt.Sprintf(ownQuestion, "apple"))+"SECRET note\n\n"+
		block("Done: it releases the key", fmt.Sprintf(ownQuestion, "pear"))+
		block("Again: three adds, fewer reconciles!", "lesson: three-adds-one-job")+
		block("三次", "lesson: three-adds-one-job")+
		block(scenarios.Find("conflict").Text("zh", "title"), "lesson: conflict")+
		block("At home", "screen: home")+block("On a cluster", "screen: live")+block("Check", "screen: quiz"))
	s := drawn(t, p, "en")
	checkLegible(t, s)
	var headings []string
	for _, pt := range s.parts {
		headings = append(headings, s.titleOf(pt, pt.heading))
	}
	want := []string{"1. Warm-up <img src=x>", "Part 2", "3. Workqueue basics", "4. 三次", "5. The control loop", "6. At home", "7. On a cluster", "8. Check"}
	if !slices.Equal(headings, want) || s.title != "Week <3>" {
		t.Errorf("%q has the headings %q, want %q", s.title, headings, want)
	}

	// The two scenarios have one id, and their second questions have one text.
	for i, key := range []string{"apple", "pear"} {
		if questions := s.parts[i].questions; len(questions) != 2 || !strings.Contains(questions[1].figures[0].labels(), key) {
			t.Errorf("part %d does not show both questions with %s", i+1, key)
		}
	}
	if !s.parts[3].isRepeated || len(s.parts[5].figures) != 1 {
		t.Error("a repeated lesson must be left out, and the home page must have a figure")
	}
	html := dom.Div().Body(s.front()...).HTML()
	for _, unwanted := range []string{"SECRET", "<img", "<b>key", "holds it once", "Remember", `aria-label=""`} {
		if strings.Contains(html, unwanted) {
			t.Errorf("the sheet has %q", unwanted)
		}
	}
	if !strings.Contains(html, "The key pear is queued.") {
		t.Error("the first question lacks its caption")
	}
}

func TestAFigureFollowsTheOptionsOfItsBlock(t *testing.T) {
	figures := func(body string) (all []string) {
		s := drawn(t, read(t, block("A", body)), "en")
		checkLegible(t, s)
		for _, pic := range s.pictures() {
			all = append(all, pic.labels())
		}
		return all
	}
	for lesson, option := range map[string]string{
		"lesson: pipeline-under-load": "view: workqueue",
		"lesson: conflict":            "view: all",
		"lesson: two-fifos":           "engine: classic",
		"lesson: requeue-after":       "queue: controller-runtime",
	} {
		if usual, chosen := figures(lesson), figures(lesson+"\n"+option); len(usual) != len(chosen) || slices.Equal(usual, chosen) {
			t.Errorf("%s: %q has no effect", lesson, option)
		}
	}
	if sides := figures("lesson: two-fifos\nengine: classic, atomic"); len(sides) != 2 || sides[0] == sides[1] {
		t.Errorf("a comparison has the figures %q", sides)
	}
	compared := domtest.Text(drawn(t, read(t, block("A", "lesson: two-fifos\nengine: classic, atomic")), "en").front()...)
	if !has(compared, "client-go up to 0.32") || !has(compared, "client-go 0.36 and 0.37") {
		t.Errorf("a comparison does not name its sides: %q", compared)
	}
}

func TestEachPartOfTheTourHasItsOwnLegibleFigure(t *testing.T) {
	source := block("Home", "screen: home")
	for _, id := range []string{"informer", "queue", "dirty", "processing", "heap", "index"} {
		source += block(id, "screen: tour\nstep: "+id)
	}
	for _, lang := range scenarios.Languages {
		s, seen := drawn(t, read(t, source), lang), map[string]bool{}
		checkLegible(t, s)
		for _, pic := range s.pictures() {
			seen[pic.labels()] = true
		}
		if len(seen) != len(s.parts) {
			t.Errorf("%d stops have %d different figures in %s", len(s.parts), len(seen), lang)
		}
	}
}

func TestLongNamesAndFullDiagramsStayLegible(t *testing.T) {
	long := strings.Repeat("a-very-long-name-", 12) + "x"
	const ask = "\n\n? q What next? => this | that\n\n"
	loop := "kind Widget status.phase\n"
	pods := ""
	for i := range 40 {
		pods += fmt.Sprintf("create p%d-%s\n", i, long[:50]+"x")
	}
	for i := range 8 {
		loop += fmt.Sprintf("object Widget w%d-%s\n", i, long[:50]+"x")
	}
	loop += "controller widget {\n  For Widget\n  Owns Pod\n  Owns ConfigMap\n  Owns Secret\n  Owns Service\n  Reconcile {\n    w = Get Widget\n  }\n}\n\nstep one {\n  start\n  run until read\n}"
	p := read(t, block("A", "workers: W1 W2 W3 W4 W5 W6\n\nAdd "+long+"\n\nAdd k{1..300}\n\nAddAfter "+long+"y 1s\n\nW1 Get"+ask+"Add b")+
		block("B", "view: all\n\ncreate "+long+"\n\n"+pods+ask+"create b")+
		block("C", loop+ask+"step two {\n  run until idle\n}"))
	for _, lang := range scenarios.Languages {
		s := drawn(t, p, lang)
		if len(s.pictures()) != 3 {
			t.Fatalf("the sheet has %d figures", len(s.pictures()))
		}
		checkLegible(t, s)
	}
}

func TestManyAnswersAreListedWithoutReasons(t *testing.T) {
	lessons := builtInIDs()[len(scenarios.Paths()):][:40]
	s := drawn(t, plan.BuiltIn{ID: strings.Join(lessons, ","), Lang: "en"}.Read(), "en")
	last, q := domtest.Text(s.answers()...), s.parts[0].questions[0]
	if !has(last, q.Gate.Options[0]) || has(last, q.Lesson.Why("en", q.Gate.ID, 0)) {
		t.Errorf("the last page is %q", last)
	}
}

func TestASequenceIsPrintedWithoutAnswers(t *testing.T) {
	asks := "view: sequence\n\nAdd invoice\nW1 Get\n? next What comes next? => Another key | Nothing\nAdd secret\nW2 Get\n? then And then? => Done | Nothing\nW1 Done invoice"
	story := "view: sequence\nkey: refund\n\nAdd refund\nAdd other\nW1 Get\n@held W1 has the key.\nW1 Done refund"
	s := drawn(t, read(t, block("One", asks)+block("Two", story)), "en")
	checkLegible(t, s)
	pictures := s.pictures()
	if len(pictures) != 3 {
		t.Fatalf("the sheet has %d figures", len(pictures))
	}
	isGraph := func(pic picture) bool { return len(scene.Titles(pic.shapes)) > 0 }
	if first := pictures[0]; isGraph(first) || !strings.Contains(first.alt, "invoice") || strings.Contains(first.labels()+first.alt, "secret") {
		t.Errorf("the first question has the figure %q, described as %q", first.labels(), first.alt)
	}
	if !isGraph(pictures[1]) {
		t.Errorf("the second question has rows, which answer the first: %q", pictures[1].labels())
	}
	if whole := pictures[2]; isGraph(whole) || !strings.Contains(whole.labels(), "Done") || strings.Contains(whole.labels(), "Add other") {
		t.Errorf("a stop without questions has the figure %q, want all rows of one key", whole.labels())
	}
}
