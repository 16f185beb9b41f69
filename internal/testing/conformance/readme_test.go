package conformance

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// Every file and test that core/README.md names exists, and its source map covers every library package.
func TestReadmeNamesWhatExists(t *testing.T) {
	tests := map[string]bool{}
	files, err := filepath.Glob("../../../core/*/*_test.go")
	if err != nil {
		t.Fatal(err)
	}
	here, _ := filepath.Glob("*_test.go") // the pattern is valid
	for _, file := range append(files, here...) {
		source, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range regexp.MustCompile(`(?m)^func (Test\w+)\(`).FindAllSubmatch(source, -1) {
			tests[string(m[1])] = true
		}
	}
	text, err := os.ReadFile("../../../core/README.md")
	if err != nil {
		t.Fatal(err)
	}
	_, table, _ := strings.Cut(string(text), "## Source map")
	table, _, _ = strings.Cut(table, "\n## ")
	for line := range strings.Lines(table) {
		if !strings.HasPrefix(line, "| ") || strings.HasPrefix(line, "| Feature |") {
			continue
		}
		cells := strings.Split(strings.TrimSpace(line), " | ")
		named := 0
		for _, m := range regexp.MustCompile("`([a-z.]+/[^`]+)`").FindAllStringSubmatch(line, -1) {
			named++
			if _, err := os.Stat(filepath.Join("../../../core", m[1])); err != nil {
				t.Errorf("%s: %v", cells[0], err)
			}
		}
		for _, name := range regexp.MustCompile(`\bTest[A-Z]\w+`).FindAllString(line, -1) {
			named++
			if !tests[name] {
				t.Errorf("%s: there is no %s", cells[0], name)
			}
		}
		if named < 2 {
			t.Errorf("%s: no file and test are named", cells[0])
		}
	}
	for _, name := range []string{"machine", "workqueue", "priorityqueue", "cache", "informers", "clientgo", "trace"} {
		if !strings.Contains(table, "`"+name+"/") {
			t.Errorf("the source map names no file of core/%s", name)
		}
	}
}

// What client-go's tools/cache has and ours has not is in core/README.md, name by name.
func TestReadmeNamesEveryGap(t *testing.T) {
	text, err := os.ReadFile("../../../core/README.md")
	if err != nil {
		t.Fatal(err)
	}
	for name := range apiGaps {
		if !regexp.MustCompile(`\b` + name + `\b`).Match(text) {
			t.Errorf("core/README.md does not say that core/cache has no %s", name)
		}
	}
}
