package calls

import (
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

func TestAButtonNamesAKeyByItsLabel(t *testing.T) {
	const pod = "checkout-service-7d9c6b5f48-x2k9p"
	long := strings.Repeat("payment-", 7) + "x2k9p"
	for source, want := range map[string]string{
		"Add " + pod:            "Add " + pod,
		"Add production/" + pod: "Add " + pod,
		"Add shop/web":          "Add shop/web",
		"Add " + pod + "\nAdd x" + pod + "\nW1 Get": "W1: Done",
		"Add " + long:                      "Add " + diagram.NewLegend([]string{long}).Label(long),
		"create production/" + pod:         "update " + pod,
		"create shop/web\ncreate blog/web": "update shop/web",
	} {
		lesson, err := scenarios.Parse("names.iq", source+"\n")
		if err != nil {
			t.Fatal(err)
		}
		run, err := lesson.Play(lesson.Engines[0], nil)
		if err != nil {
			t.Fatal(err)
		}
		last := len(run.Steps) - 1
		f := Figure{Lesson: run, Run: run, Step: last, State: timeline.Played(run).At(last), Say: text.For("en").Text}
		if offered := f.Offer(); !slices.ContainsFunc(offered, func(c Call) bool { return strings.EqualFold(c.Label, want) }) {
			t.Errorf("%s: the buttons are %v, want %q among them", source, offered, want)
		}
	}
}
