package figure_test

import (
	"fmt"
	"html"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/screen/start"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

func TestBlocksNameTheScreensOfAClass(t *testing.T) {
	last := strconv.Itoa(start.Steps() - 1)
	for text, want := range map[string]figure.Screen{
		"screen: Quiz":                 {Name: figure.Quiz},
		"screen: start":                {Name: figure.Start},
		"screen: start\nfrom: " + last: {Name: figure.Start, Parameters: map[string]string{"from": last}},
		"ns: shop\nscreen: live\nres: deployments,pods\nselector: app=web,tier in (a, b)": {
			Name: figure.Live, Parameters: map[string]string{"res": "deployments,pods", "ns": "shop", "selector": "app=web,tier in (a, b)"},
		},
	} {
		job, err := jobOf(text, "en")
		if got := job.Source.Screen; err != nil || got.Name != want.Name || !maps.Equal(got.Parameters, want.Parameters) {
			t.Errorf("%q: got %+v, %v", text, got, err)
		}
	}
}

func TestMistakesInTheBlocksOfAClassNameTheirLine(t *testing.T) {
	for text, want := range map[string]string{ // ^ marks the line
		"^exercise: two-hold-b":                                `did you mean "two-hold-a"?`,
		"^exercise: zzzzzz":                                    "two-hold-a, ",
		"^exercise: first-light":                               `write "lesson: first-light"`,
		"^exercise: deltafifo":                                 `write "figure: deltafifo"`,
		"alt: x\n^lesson: two-hold-a":                          `write "exercise: two-hold-a"`,
		"lesson: first-light\n^exercise: two-hold-a":           "another block",
		"exercise: two-hold-a\n^Add a":                         "only options",
		"^screen: quizz":                                       `did you mean "quiz"?`,
		"screen: quiz\n^ns: shop":                              `"screen: live"`,
		"lesson: first-light\n^res: pods":                      `"screen: live"`,
		"screen: live\n^workers: 2":                            `"screen: home"`,
		"screen: live\n^ns: my shop":                           "one namespace",
		"screen: live\n^selector: app in (web":                 "a label selector",
		"screen: live\n^from: 2":                               `"screen: start"`,
		"screen: quiz\n^step: 2":                               `"screen: tour"`,
		"screen: start\n^step: 2":                              "use from",
		"screen: start\n^from: queue":                          "expected 0 to",
		"screen: start\n^from: " + strconv.Itoa(start.Steps()): "expected 0 to",
	} {
		before, after, _ := strings.Cut(text, "^")
		place := fmt.Sprintf("p.md:%d: ", 11+strings.Count(before, "\n"))
		if _, err := jobOf(before+after, "en"); !strings.HasPrefix(fmt.Sprint(err), place) || !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%q: got %v, want %s at %s", text, err, want, place)
		}
		_, err := jobOf(before+after, "zh")
		if message := fmt.Sprint(err); !strings.HasPrefix(message, place) || englishProse.MatchString(message) {
			t.Errorf("%q in Chinese: got %v", text, err)
		}
	}
}

var (
	svgText = regexp.MustCompile(`(?s)<text.*?</text>`)
	tag     = regexp.MustCompile(`<[^>]*>`)
)

// letters returns the text of some markup without its spaces, so that line breaks do not matter.
func letters(markup string) string {
	words := html.UnescapeString(tag.ReplaceAllString(markup, ""))
	return strings.Join(strings.FieldsFunc(words, func(r rune) bool { return r == ' ' || r == '\u00a0' || '\u2000' <= r && r <= '\u206f' }), "")
}

func drawnLetters(svg []byte) string {
	return letters(strings.Join(svgText.FindAllString(string(svg), -1), ""))
}

func TestAnExerciseRestsOnItsStartAndStatesItsGoal(t *testing.T) {
	for i, x := range scenarios.Exercises() {
		lang := text.Langs()[i%2]
		d, err := draw(t, "code: false\nplayable: false\nexercise: "+x.ID, lang)
		if err != nil || d.Warnings != nil {
			t.Fatalf("%s: %v, %+v", x.ID, err, d)
		}
		goal := letters(html.EscapeString(text.Plain(x.Text(lang, "goal"))))
		markup := markupOf(t, d, "f.js")
		if attribute(markup, "data-autoplay") == "true" || attribute(markup, "data-opening") != attribute(markup, "data-rest") {
			t.Errorf("%s does not rest: %.300s", x.ID, markup)
		}
		if !strings.Contains(letters(markup), goal) || !strings.HasPrefix(letters(html.EscapeString(d.Alt)), goal) {
			t.Errorf("%s: the figure or its alternative text %q lacks the goal", x.ID, d.Alt)
		}
		for _, f := range d.Files {
			if strings.HasSuffix(f.Name, ".svg") && !strings.Contains(drawnLetters(f.Data), goal) {
				t.Errorf("%s: %s lacks the goal", x.ID, f.Name)
			}
		}
	}
}

func TestTheFigureOfAnExerciseHasNoSolution(t *testing.T) {
	for _, x := range scenarios.Exercises() {
		// A published figure runs its source again with this job.
		take, err := figure.Resume(`{"BuiltIn":"` + x.ID + `"}`)
		if err != nil {
			t.Fatalf("%s: %v", x.ID, err)
		}
		run := take.Film.Run
		want, err := x.Begin(run.Engine)
		if x.Starter() != "" {
			var attempt *scenarios.Run
			attempt, err = x.Attempt(x.Starter())
			want = attempt.World
		}
		if err != nil || run.Recorder.Len() != want.Recorder().Len() {
			t.Errorf("%s: the figure has %d events, want the %d of a learner (%v)", x.ID, run.Recorder.Len(), want.Recorder().Len(), err)
		}
		if x.Starter() != "" && strings.Contains(run.Lesson.Config(run.Engine).Program, "variant solution") {
			t.Errorf("%s: the figure's program has the solution", x.ID)
		}
	}
}

func TestAnExerciseCanBeDrawnInEveryFormat(t *testing.T) {
	for _, id := range []string{"two-hold-a", "appointment-and-turn", "watch-the-config"} {
		for _, options := range []string{"", "format: png", "format: gif\ncut: true\nwidth: 160", "animate: true", "sheet: true"} {
			if d := mustDraw(t, options+"\nexercise: "+id); len(d.Images) == 0 || d.Alt == "" {
				t.Errorf("%s with %q: got %+v", id, options, d.Figure)
			}
		}
	}
}

func TestAScreenOfAClassIsAStillCard(t *testing.T) {
	formats := map[string]string{"": ".svg", "format: svg": ".svg", "animate: true": ".svg", "sheet: true": ".svg", "format: png": ".png", "format: gif\nplain: true": ".png"}
	for _, screen := range []string{figure.Start, figure.Live, figure.Quiz} {
		for options, extension := range formats {
			for _, lang := range text.Langs() {
				d, err := draw(t, options+"\nid: x\nscreen: "+screen, lang)
				if err != nil {
					t.Fatalf("%s with %q: %v", screen, options, err)
				}
				about := text.In(lang, "figure.card."+screen+".about")
				isOther := func(f figure.File) bool {
					return !strings.HasSuffix(f.Name, extension) || extension == ".svg" && !strings.Contains(drawnLetters(f.Data), letters(about))
				}
				if d.Script != "" || !strings.HasSuffix(d.Alt, about) || slices.ContainsFunc(d.Files, isOther) || d.Images[0].W > 360 {
					t.Errorf("%s with %q in %s: got %+v", screen, options, lang, d.Figure)
				}
			}
		}
	}
}

func TestTheOptionsOnACardStayText(t *testing.T) {
	long := strings.Repeat("x", 200)
	svg := mustDraw(t, "plain: true\nscreen: live\nres: <b>&{name}"+long).Files[0].Data
	if !strings.Contains(drawnLetters(svg), "res:<b>&{name}"+long) {
		t.Errorf("the card says %s", drawnLetters(svg))
	}
}
