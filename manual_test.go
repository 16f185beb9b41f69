package informerscope_test

import (
	"os"
	"path"
	"strings"
	"testing"
)

// The count is that of "wc -w". It includes tables, code and the development pages.
func TestTheManualIsShort(t *testing.T) {
	const maxWords = 45_000
	words := 0
	for _, name := range tracked(t) {
		isEnglishPage := strings.HasPrefix(name, "docs/") && !strings.HasPrefix(name, "docs/zh/") && path.Ext(name) == ".md"
		if !isEnglishPage {
			continue
		}
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		words += len(strings.Fields(string(text)))
	}
	if words == 0 || words > maxWords {
		t.Errorf("the English manual has %d words, want 1 to %d", words, maxWords)
	}
}

func TestEachChangelogSectionIsShort(t *testing.T) {
	const maxBullets = 15
	text, err := os.ReadFile("CHANGELOG.md")
	if err != nil {
		t.Fatal(err)
	}
	sections := strings.Split(string(text), "\n## ")[1:]
	if len(sections) == 0 {
		t.Fatal("the changelog has no section")
	}
	for _, section := range sections {
		title, _, _ := strings.Cut(section, "\n")
		if n := strings.Count(section, "\n- "); n > maxBullets {
			t.Errorf("%s has %d bullets, want at most %d", title, n, maxBullets)
		}
	}
}
