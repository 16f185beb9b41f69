package scenarios

import (
	"testing"
	"unicode/utf8"
)

func TestCited(t *testing.T) {
	for _, c := range []struct{ lang, text, want string }{
		{"en", "see {S85}", "see “The object has been modified”"},
		{"zh", "见第 {S07} 课。", "见“指数退避”。"},
		{"zh", "见第 {S00} 课。", "见第 {S00} 课。"},
		{"zh", "与 {S07} 相同", "与“指数退避”相同"},
		{"de", "{S07}", "“Exponential backoff”"},
	} {
		if got := Cited(c.lang, c.text); got != c.want {
			t.Errorf("Cited(%q, %q) = %q, want %q", c.lang, c.text, got, c.want)
		}
	}
}

func TestTheCoursesTextsFitWithTheTitlesThatTheyCite(t *testing.T) {
	for _, l := range List() {
		for _, lang := range Languages {
			for _, text := range l.Words(lang) {
				if n := utf8.RuneCountInString(plain(text)); n > MaxCaption {
					t.Errorf("%s: %d characters: %s", l.ID, n, text)
				}
			}
		}
	}
}
