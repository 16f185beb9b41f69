package diagnosis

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
		t.Error("titles.tsv is out of date; run make docs")
	}
}

func TestLessonTitle(t *testing.T) {
	lesson := scenarios.Find("owns")
	for _, lang := range scenarios.Languages {
		if got, want := lessonTitle(lesson.ID, lang), lesson.Text(lang, "title"); got != want {
			t.Errorf("lessonTitle(%q, %q) = %q, want %q", lesson.ID, lang, got, want)
		}
	}
	if got := lessonTitle("own", "en") + lessonTitle("", "en"); got != "" {
		t.Errorf("an unknown lesson has the title %q", got)
	}
}
