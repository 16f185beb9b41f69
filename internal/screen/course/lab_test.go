package course

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/scenarios"
)

// strictView fails the test for a missing message, and for a lesson that is not on the core path.
func strictView(t *testing.T, lang string) labView {
	return labView{
		say: func(key string, args ...string) string {
			if !text.For(lang).Has(key) {
				t.Errorf("%s has no message %s", lang, key)
			}
			return text.For(lang).Text(key, args...) + " "
		},
		lesson: func(id string) *dom.Node {
			if corepath.Position(scenarios.Find(id)) == 0 {
				t.Errorf("%s is not on the core path", id)
			}
			return dom.A()
		},
	}
}

func TestTheScreensAreTranslatedAndNeedOnlyThePath(t *testing.T) {
	for _, lang := range scenarios.Languages {
		v := strictView(t, lang)
		v.recap()
		v.lab("web/")
		v.plan("#p=lab")
	}
}

func TestTheStagesAreThoseOfTheDownload(t *testing.T) {
	section := regexp.MustCompile(`(?s)\n## [^\n]*\d[^\n]*?(?:: |：)([^\n]+).*?\[([^\]\n]+)\]\(http[^)]*#s=([\w-]+)`)
	for lang, file := range map[string]string{"en": "README.md", "zh": "README.zh.md"} {
		readme, err := os.ReadFile("../../../lab/" + file)
		if err != nil {
			t.Fatal(err)
		}
		found := section.FindAllStringSubmatch(string(readme), -1)
		if len(found) != len(labStages) {
			t.Fatalf("%s has %d stages, want %d", file, len(found), len(labStages))
		}
		for i, s := range labStages {
			want := text.For(lang).Text("lab."+s.id) + " | " + scenarios.Find(s.lesson).Text(lang, "title") + " | " + s.lesson
			if got := strings.Join(found[i][1:], " | "); got != want {
				t.Errorf("%s has %q, want %q", file, got, want)
			}
		}
	}
}

func TestEveryHintOfTheLabLinksToAStep(t *testing.T) {
	hints, err := os.ReadFile("../../../lab/internal/trial/text.yaml")
	links := regexp.MustCompile(`lesson: ([\w-]+)&step=([\w-]+)`).FindAllStringSubmatch(string(hints), -1)
	if len(links) == 0 {
		t.Fatalf("found no links (error: %v)", err)
	}
	for _, link := range links {
		if l := scenarios.Find(link[1]); l == nil || l.Text("en", link[2]) == "" {
			t.Errorf("%s does not exist", link[0])
		}
	}
}

func TestTheRecapTakesTheStatedTime(t *testing.T) {
	words := dom.Div().Body(strictView(t, "en").recap()...).TextContent()
	if got := corepath.Estimate([]string{words}, len(rules), 0); got != corepath.RecapMinutes {
		t.Errorf("the recap takes %d minutes, but RecapMinutes is %d", got, corepath.RecapMinutes)
	}
}

func TestEachClassLeavesTimeForItsEnd(t *testing.T) {
	for class := 1; class <= 2; class++ {
		slots := timetable(class)
		if left := classLength - slots[len(slots)-1].minute; left < 5 || left > 15 {
			t.Errorf("class %d leaves %d minutes, want 5 to 15", class, left)
		}
	}
}
