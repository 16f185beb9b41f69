package lessontitle

import (
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/scenarios"
)

var update = flag.Bool("update", false, "rewrite titles.tsv")

func TestTitlesAreCurrent(t *testing.T) {
	var want strings.Builder
	for _, l := range scenarios.List() {
		for _, lang := range scenarios.Languages {
			fmt.Fprintf(&want, "%s\t%s\t%s\n", l.ID, lang, l.Text(lang, "title"))
		}
	}
	if *update {
		titles = want.String()
		if err := os.WriteFile("titles.tsv", []byte(titles), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if titles != want.String() {
		t.Error("titles.tsv is out of date; run go test ./internal/diagnosis/lessontitle -update")
	}
}

func TestOf(t *testing.T) {
	lesson := scenarios.Find("owns")
	for _, lang := range scenarios.Languages {
		if got, want := Of(lesson.ID, lang), lesson.Text(lang, "title"); got != want {
			t.Errorf("Of(%q, %q) = %q, want %q", lesson.ID, lang, got, want)
		}
	}
	if got := Of("own", "en") + Of("", "en"); got != "" {
		t.Errorf("an unknown lesson has the title %q", got)
	}
}
