package figure_test

import (
	"fmt"
	"maps"
	"strconv"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/screen/start"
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
