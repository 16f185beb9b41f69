package informerscope_test

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

var (
	pictureFolder = regexp.MustCompile(`(\w+)\[([\w/]+)\]`)
	pictureArrow  = regexp.MustCompile(`(?m)^ +(\w+)\S* (-->|-\.->)(?:\|[^|]*\|)? (\w+)`)
)

// imports reports whether source below the folder from imports a package below the folder to.
func imports(t *testing.T, from, to string) bool {
	for dir, files := range packages(t) {
		for _, f := range files {
			if f.test || !within(dir, from) {
				continue
			}
			for _, spec := range f.ast.Imports {
				if name, _ := strconv.Unquote(spec.Path.Value); within(name, module+"/"+to) {
					return true
				}
			}
		}
	}
	return false
}

func TestArchitectureShowsTheFoldersAndTheirImports(t *testing.T) {
	text, err := os.ReadFile("ARCHITECTURE.md")
	if err != nil {
		t.Fatal(err)
	}
	_, picture, _ := strings.Cut(string(text), "```mermaid")
	picture, _, _ = strings.Cut(picture, "```")
	folders := map[string]string{}
	for _, m := range pictureFolder.FindAllStringSubmatch(picture, -1) {
		folders[m[1]] = m[2]
	}

	internal, _ := filepath.Glob("internal/*") // the pattern is valid
	for _, dir := range internal {
		dir = filepath.ToSlash(dir)
		if !strings.Contains(string(text), "| `"+dir+"` |") {
			t.Errorf("the table lacks %s", dir)
		}
		// Test support is on no path of the product.
		if dir != "internal/testing" && !strings.Contains(picture, "["+dir+"]") {
			t.Errorf("the picture lacks %s", dir)
		}
	}

	arrows := pictureArrow.FindAllStringSubmatch(picture, -1)
	if want := strings.Count(picture, "->"); len(arrows) != want || want == 0 {
		t.Fatalf("read %d of the picture's %d thin arrows", len(arrows), want)
	}
	for _, m := range arrows {
		from, isFlow, to := folders[m[1]], m[2] == "-->", folders[m[3]]
		if slices.Contains([]string{from, to}, "") {
			t.Errorf("%s: an end of this arrow is no folder", m[0])
			continue
		}
		// Data flows to a caller as well as from it, but a helper is always the imported side.
		isLinked := imports(t, from, to) || isFlow && imports(t, to, from)
		if !isLinked {
			t.Errorf("the picture has an arrow from %s to %s, but no import joins them", from, to)
		}
	}
}
