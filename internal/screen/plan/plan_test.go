package plan_test

import (
	"fmt"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/informerscope/informerscope/internal/figure/post"
	"github.com/informerscope/informerscope/internal/screen/plan"
	_ "github.com/informerscope/informerscope/internal/screen/tour"
	"github.com/informerscope/informerscope/internal/ui/domtest"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/scenarios/notes"
)

func block(text string) string { return "```informerscope\n" + text + "\n```\n" }

const ownScenario = "Add a\nW1 Get\nAdd a\n? next Can W2 take `a`? => No | Yes\nW2 Get\n"

var folder = fstest.MapFS{
	"mine.iq":    {Data: []byte("Add a\n@added It is queued.\n")},
	"mine.zh.md": {Data: []byte("## added\n它入队了。\n")},
	"pods.json":  {Data: []byte(`{"apiVersion":"v1","kind":"List","items":[]}`)},
}

func read(t *testing.T, source string) *plan.Plan {
	t.Helper()
	p, err := plan.Read(plan.Source{Name: "week3.md", Text: source, Folder: folder, Lang: "en"})
	if err != nil {
		t.Fatalf("%v, in\n%s", err, source)
	}
	return p
}

func TestEachKindOfBlockIsAStop(t *testing.T) {
	for text, want := range map[string]string{
		"lesson: backoff-ladder\nstep: 4\nview: heap": "#p=lesson&s=backoff-ladder&view=heap 0",
		"lesson: backoff-ladder\nfrom: 2\nto: 6":      "#p=lesson&s=backoff-ladder&step=2 6",
		"lesson: gone-relist\nengine: classic":        "#p=lesson&s=gone-relist&engine=classic 0",
		"figure: deltafifo":                           "#p=lesson&s=deltafifo&step=1 0",
		"exercise: owed-while-held":                   "#p=play&ex=owed-while-held 0",
		ownScenario:                                   "#p=lesson&s=scenario&src=file 0",
		"file: mine.iq":                               "#p=lesson&s=mine&src=file 0",
		"screen: home\nworkers: 3":                    "#p=home&workers=3 0",
		"screen: tour":                                "#p=tour 0",
		"screen: tour\nstep: dirty":                   "#p=tour&step=dirty 5",
		"screen: start\nfrom: 4":                      "#p=start&step=4 0",
		"screen: live\nns: shop":                      "#p=live&ns=shop 0",
	} {
		if s := read(t, block(text)).Stops[0]; fmt.Sprint(s.Link, " ", s.Last) != want || s.Name == "" {
			t.Errorf("%q is the stop %q at %s until step %d, want %s", text, s.Name, s.Link, s.Last, want)
		}
	}
	if h := read(t, block("load: polling\nworkers: 7")).Stops[0].Link; !strings.Contains(h, "p=load") || !strings.Contains(h, "load.workers=7") {
		t.Errorf("a load opens %s", h)
	}
	if l := read(t, block("file: mine.iq")).Stops[0].Lesson(); l.Text("zh", "added") != "它入队了。" {
		t.Errorf("an English plan lacks the translation of its scenario: %q", l.Text("zh", "added"))
	}
}

var week = "---\nminutes: 45\n---\n\n# Week 3\n\nBring the clicker.\n\n## Part one\n\n### Our `billing` bug\n\nBefore.\n\n" + block(ownScenario) +
	"\nAsk first.\n\n#### If there is time\n\n```go\n# not a heading\n```\n\n<!--\n## Dropped\n" + block("lesson: owns") + "-->\n\n## Part two\n\n" +
	"Backoff\n-------\n\n" + block("lesson: backoff-ladder\nto: 6") + "\nOne.\n\n" + block("screen: quiz")

func TestHeadingsNameStopsAndTextIsNotes(t *testing.T) {
	p := read(t, week)
	var got []string
	for _, s := range p.Stops {
		got = append(got, s.Name+" | "+strings.Join(strings.Fields(s.Notes), " "))
	}
	want := []string{"Our billing bug | Before. Ask first. #### If there is time ```go # not a heading ```", "Backoff | One.", "Backoff (2) | "}
	if !slices.Equal(got, want) || p.Title != "Week 3" || p.Minutes != 45 || p.About != "Bring the clicker." {
		t.Errorf("%q of %d minutes, about %q, has the stops\n%q, want\n%q", p.Title, p.Minutes, p.About, got, want)
	}
	if title := p.Stops[0].Lesson().Text("en", "title"); title != "Our billing bug" {
		t.Errorf("the projector calls the teacher's scenario %q", title)
	}
	if n := len(p.QuizQuestions(3)); n != 2 {
		t.Errorf("the quiz has %d questions, want the teacher's and the one that comes before step 6", n)
	}
}

func TestAHeadingKeepsItsEmojiAndLosesItsControls(t *testing.T) {
	const mechanic = "👩\u200d🔧"
	if got := read(t, "# Plan\n## Fix\u202e it "+mechanic+"\n"+block("Add a")).Stops[0].Name; got != "Fix it "+mechanic {
		t.Errorf("the stop is named %q", got)
	}
}

func TestAPlanReadsTheSameHoweverItWasSaved(t *testing.T) {
	want := read(t, week).JSON()
	for how, source := range map[string]string{
		"on Windows":          "\ufeff" + strings.ReplaceAll(week, "\n", "\r\n"),
		"with old Mac breaks": strings.ReplaceAll(week, "\n", "\r"),
		"without a last line": strings.TrimSpace(week),
		"with TOML":           strings.Replace(week, "---\nminutes: 45\n---", "+++\nminutes = 45\n+++", 1),
		"with a Chinese IME":  strings.Replace(week, "minutes: 45", "minutes：４５ 分钟", 1),
		"with a closed #":     strings.Replace(week, "# Week 3", "# Week 3 #", 1),
	} {
		if got := read(t, source).JSON(); got != want {
			t.Errorf("saved %s, the plan is\n%s, want\n%s", how, got, want)
		}
	}
}

// render publishes the same file, so it must see the same blocks.
func TestAPlanHasTheBlocksOfItsPost(t *testing.T) {
	one := block("Add a")
	indented := func(margin string) string {
		return margin + strings.ReplaceAll(strings.TrimSpace(one), "\n", "\n"+margin) + "\n"
	}
	for _, source := range []string{
		week, one + one, "- item\n\n" + indented("  "), "1. item\n\n" + indented("   "), indented("> "), "!!! note\n\n" + indented("    "),
		"~~~ {.informerscope}\nAdd a\n~~~\n", "````Informerscope\nAdd a\n````\n", "````markdown\n" + one + "````\n" + one,
		"```iq\nAdd a\n```\n" + one, "<pre>\n" + one + "</pre>\n\n" + one, "<!-- x -->\n" + one, "```inline``` code\n\n" + one,
		"---\n\n" + one + "\n---\n" + one, "---\ntext: |\n" + indented("  ") + "---\n" + one,
	} {
		asPost, err := post.Read("week3.md", []byte(source), post.Any)
		if err != nil {
			t.Fatal(err)
		}
		if got := len(read(t, source).Stops); got != len(asPost.Blocks) {
			t.Errorf("the plan has %d stops, and the post %d figures:\n%s", got, len(asPost.Blocks), source)
		}
	}
}

func TestABrokenPlanNamesItsLine(t *testing.T) {
	const top = "# Plan\n\n"
	for source, want := range map[string]string{
		top:                                        "week3.md:1: the plan has no stops",
		top + block("Add a\nW1 Gte"):               `week3.md:5: unknown verb "Gte"`,
		top + block("Add a\n----\nq=[b]"):          "week3.md:6:",
		top + block("lesson: backof-ladder"):       `week3.md:4: `,
		top + block("lesson: owns\nto: 99"):        "week3.md:5: to 99",
		top + block("screen: tour\nstep: dirt"):    "week3.md:5: step",
		top + block("screen: home\nworkers: many"): "week3.md:4: ",
		top + block("? q Which? => 1"+strings.Repeat(" | 2", plan.MaxAnswers)+"\nAdd a"): "week3.md:3: question q has too many",
		top + block("screen: quiz"):                                 "week3.md:4: a quiz repeats",
		top + block("load: polling\nworkers: x"):                    "week3.md:5: ",
		top + block("file: ../secret.iq"):                           "week3.md:4: ",
		top + block("file: pods.json"):                              "week3.md:4: pods.json is not a scenario",
		top + "```informerscope\nAdd a\n":                           "week3.md:3: ",
		top + "```informerscop\nAdd a\n```\n":                       "week3.md:3: unknown language informerscop",
		top + block("Add a") + "caf\xe9\n":                          "week3.md:6: The file is not in UTF-8",
		"---\nminutes: soon\n---\n" + block("Add a"):                "week3.md:2: minutes",
		top + block("Add a") + strings.Repeat("x", plan.MaxNotes+1): "week3.md:3: the notes",
		strings.Repeat(block("Add a"), plan.MaxStops+1):             "week3.md:1501: a plan is limited",
	} {
		if _, err := plan.Read(plan.Source{Name: "week3.md", Text: source, Folder: folder, Lang: "en"}); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%.80q: got %v, want %s", source, err, want)
		}
	}
	_, err := plan.Read(plan.Source{Name: "a.md", Text: block("file: mine.iq") + block("Ad a"), Lang: "zh"})
	if lines := strings.Split(fmt.Sprint(err), "\n"); len(lines) != 2 || !strings.Contains(lines[0], "a.md:2: 在浏览器中") {
		t.Errorf("a dropped plan with a file and a mistake: %v", err)
	}
}

func TestADownloadedPlanIsTheBuiltInOne(t *testing.T) {
	for _, lang := range scenarios.Languages {
		all, _ := notes.All(lang)
		for _, path := range scenarios.Paths() {
			source := plan.BuiltIn{ID: path.ID, Lang: lang, Notes: all}
			builtIn := source.Read()
			file, err := plan.Read(plan.Source{Name: source.FileName(), Text: source.Markdown(), Lang: lang})
			if err != nil || file.JSON() != builtIn.JSON() {
				t.Fatalf("%s in %s differs as a file: %v", path.ID, lang, err)
			}
			spans := file.Timetable()
			for i, stop := range path.Stops {
				if spans[i+1] != stop.Span {
					t.Errorf("%s: stop %d is at %v, want %v", path.ID, i+2, spans[i+1], stop.Span)
				}
				if stop.Lesson != nil && !strings.Contains(file.Stops[i+1].Notes, all[stop.Lesson.ID].Wrong[0].Answer) {
					t.Errorf("%s: %s lacks its notes", path.ID, stop.Lesson.ID)
				}
			}
			if len(spans) != len(path.Stops)+2 || spans[len(spans)-1].Until() != path.Minutes {
				t.Errorf("%s has the timetable %v", path.ID, spans)
			}
		}
	}
}

func TestAPartOfALessonTakesAPartOfItsTime(t *testing.T) {
	spans := read(t, block("lesson: backoff-ladder")+block("lesson: backoff-ladder\nto: 6")).Timetable()
	if whole, part := spans[0].Minutes, spans[1].Minutes; part < 1 || 3*part > whole {
		t.Errorf("6 of 23 steps take %d of %d minutes", part, whole)
	}
}

func TestNotesStayText(t *testing.T) {
	view := plan.NotesView("Say **this** <script>x()</script>\n[a](javascript:x())\n\n- one\n  - <b>two</b>\n\n```go\nq.Add(a)\n```")
	var tags []string
	for _, child := range view.Children() {
		tags = append(tags, child.Tag())
	}
	words := domtest.Text(view)
	for _, want := range []string{"this <script>x()</script>", "[a](javascript:x())", "<b>two</b>", "q.Add(a)"} {
		if !strings.Contains(words, want) || !slices.Equal(tags, []string{"p", "ul", "pre"}) {
			t.Errorf("the notes are %v with %q, want %q in them", tags, words, want)
		}
	}
}

// Teachers keep these files, and their browsers the JSON. Never change either.
func TestFormat1StaysReadable(t *testing.T) {
	source, err := os.ReadFile("testdata/format1.md")
	stored, err2 := os.ReadFile("testdata/format1.json")
	if err != nil || err2 != nil {
		t.Fatal(err, err2)
	}
	fromFile, fromBrowser := read(t, string(source)), plan.Decode(string(stored))
	if fromBrowser == nil || !reflect.DeepEqual(plan.Decode(fromFile.JSON()), fromBrowser) {
		t.Fatalf("the file now reads as\n%s", fromFile.JSON())
	}
	if n := len(fromBrowser.QuizQuestions(len(fromBrowser.Stops))); n != 4 {
		t.Errorf("the stored plan has %d questions, want 4", n)
	}
	for _, damaged := range []string{"", "{", `{"format":2,"stops":[{}]}`, `{"format":1,"stops":[null]}`} {
		if plan.Decode(damaged) != nil {
			t.Errorf("%q is a plan", damaged)
		}
	}
}
