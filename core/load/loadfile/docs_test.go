package loadfile

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/load"
)

var manuals = []string{"../../../docs/", "../../../docs/zh/"}

func TestTheReferenceListsTheFields(t *testing.T) {
	defaults := load.Defaults()
	var want []string
	for _, f := range load.Fields {
		values := strings.Join(f.Choices, ", ")
		if f.Kind() != load.Choice {
			values = f.Format(f.Min) + "–" + f.Format(f.Max)
		}
		if f.Word != "" {
			values += ", " + f.Word
		}
		want = append(want, "| "+f.Name+" | "+values+" | "+f.Get(&defaults)+" |")
	}
	row := regexp.MustCompile(`(?m)^\| [a-z-]+ \|( [^|\n]+ \|){2}`)
	for _, manual := range manuals {
		page := strings.NewReplacer("、", ", ", "`", "").Replace(contents(t, manual+"reference/load-scenarios.md"))
		if !slices.Equal(row.FindAllString(page, -1), want) {
			t.Errorf("%s: the rows of the field table must start with:\n%s", manual, strings.Join(want, "\n"))
		}
		if !strings.Contains(page, load.Count(load.MaxSteps)) {
			t.Errorf("%s: the reference lacks the limit of %d steps", manual, load.MaxSteps)
		}
	}
}

func TestTheGuideShowsTheExampleFile(t *testing.T) {
	example := contents(t, "../../../examples/load/polling.iq")
	for _, manual := range manuals {
		if !strings.Contains(contents(t, manual+"guides/load.md"), "```iq\n"+example+"```") {
			t.Errorf("%s: the guide does not show:\n%s", manual, example)
		}
	}
}
