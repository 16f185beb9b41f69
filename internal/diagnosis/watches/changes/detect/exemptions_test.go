package detect

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

func TestEachRuleListsItsExemptions(t *testing.T) {
	var source string
	paths, _ := filepath.Glob("*.go")
	for _, path := range paths {
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		source += string(text)
	}
	rows := regexp.MustCompile(`(fact|doubt|guess), (\w+), \[]\*rule(.*)`).FindAllStringSubmatch(source, -1)
	comments := regexp.MustCompile(`((?://.*\n)+)var (\w+) = rule{`).FindAllStringSubmatch(source, -1)
	if len(rows) != len(exemptions) || len(comments) != len(rules) {
		t.Fatalf("found %d of %d rows, and %d of %d rules", len(rows), len(exemptions), len(comments), len(rules))
	}
	item := regexp.MustCompile(`  - .*\((\w+)\)\n`)
	for _, comment := range comments {
		aside, note, _ := strings.Cut(comment[1], "It is only a note if:")
		for isFact, list := range map[bool]string{true: aside, false: note} {
			var got, want []string
			for _, match := range item.FindAllStringSubmatch(list, -1) {
				got = append(got, match[1])
			}
			for _, row := range rows {
				if (row[1] == "fact") == isFact && strings.Contains(row[3], "&"+comment[2]) {
					want = append(want, row[2])
				}
			}
			if !slices.Equal(got, want) {
				t.Errorf("the comment of %s lists %q, but the table has %q", comment[2], got, want)
			}
		}
	}
}
