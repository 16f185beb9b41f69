package informerscope_test

import (
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	layerRow = regexp.MustCompile("(?m)^\\| `([^|]+)` \\|[^|]*\\|(.*)$")
	// Go's exported names start with a capital, so they do not match.
	packageName = regexp.MustCompile("`([a-z/]+)`")
)

func TestArchitectureListsTheLayersAndRealPackages(t *testing.T) {
	text, err := os.ReadFile("ARCHITECTURE.md")
	if err != nil {
		t.Fatal(err)
	}
	var listed []string
	for _, row := range layerRow.FindAllStringSubmatch(string(text), -1) {
		listed = append(listed, strings.Split(row[1], "`, `")...)
		for _, m := range packageName.FindAllStringSubmatch(row[2], -1) {
			dir := m[1]
			if !strings.HasPrefix(dir, "internal/") {
				dir = path.Join(row[1], dir)
			}
			if _, err := os.Stat(dir); err != nil {
				t.Errorf("the row of %s names %s: %v", row[1], m[1], err)
			}
		}
	}
	if !slices.Equal(listed, layers) {
		t.Errorf("ARCHITECTURE.md lists the layers\n%q, want\n%q", listed, layers)
	}
}

func TestEachLayerOfInternalHasADescription(t *testing.T) {
	for _, dir := range layers {
		_, err := os.Stat(dir + "/README.md")
		hasComment := slices.ContainsFunc(packages(t)[dir], func(f file) bool { return f.ast.Doc != nil })
		isDescribed := err == nil || hasComment
		if within(dir, "internal") && !isDescribed {
			t.Errorf("%s has neither a README.md nor a package comment", dir)
		}
	}
}
