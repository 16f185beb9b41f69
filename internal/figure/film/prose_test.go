package film

import (
	"reflect"
	"regexp"
	"testing"

	"github.com/informerscope/informerscope/scenarios"
)

func TestRewordingALessonDoesNotChangeItsDiagrams(t *testing.T) {
	prose := regexp.MustCompile(`(?m)^(@[^@ ]+|== \S+|title:|question:|step) .*?( \{)?$`)
	for _, l := range scenarios.List() {
		if testing.Short() && l.Level > 1 {
			continue
		}
		source, _ := scenarios.Files(l.ID + ".iq")
		reworded := func(words string) *Film {
			copied, err := scenarios.Parse(l.File, prose.ReplaceAllString(source, "$1 "+words+"$2"))
			if err != nil {
				t.Fatal(err)
			}
			f, err := Record(copied, l.Engines[len(l.Engines)-1])
			if err != nil {
				t.Fatal(err)
			}
			return f
		}
		plain, wordy := reworded("Text"), reworded("predicate generation server-side apply "+l.Title)
		for n := range plain.Last() + 1 {
			look := Look{Lang: "en"}
			if !reflect.DeepEqual(plain.Panel(n, look).Shapes, wordy.Panel(n, look).Shapes) {
				t.Errorf("%s, step %d: the diagram depends on the wording", l.ID, n)
			}
		}
	}
}
