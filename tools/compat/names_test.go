package main

import (
	"slices"
	"strings"
	"testing"
)

// unlistedNames returns the exported names that no release has and that testdata/new-names.txt does not list.
func unlistedNames(t *testing.T, c checkout) []string {
	t.Helper()
	text, err := c.exportedNames()
	if err != nil {
		t.Fatal(err)
	}
	current, known := strings.Fields(text), map[string]bool{}
	for _, release := range releasesWith(t, "names.txt.gz") {
		for name := range strings.FieldsSeq(fixture(t, release, "names.txt.gz")) {
			known[name] = true
		}
	}
	for line := range strings.Lines(fixture(t, "testdata", "new-names.txt")) {
		name, _, hasReason := strings.Cut(strings.TrimSpace(line), ": ")
		switch {
		case name == "" || strings.HasPrefix(name, "#"):
		case !hasReason:
			t.Errorf("new-names.txt: %s has no reason", name)
		case known[name] || !slices.Contains(current, name):
			t.Errorf("new-names.txt: %s is released or gone; remove its line", name)
		}
		known[name] = true
	}
	return slices.DeleteFunc(current, func(name string) bool { return known[name] })
}

func TestNewExportedNamesAreListed(t *testing.T) {
	t.Parallel()
	if names := unlistedNames(t, workingTree); len(names) > 0 {
		t.Errorf("move these new exported names to internal/, or list them in tools/compat/testdata/new-names.txt:\n%s", strings.Join(names, "\n"))
	}
}

func TestCatchesNewExportedNames(t *testing.T) {
	t.Parallel()
	const added = `$0
		const Limit, private = 1, 2
		type Box[T any] struct { Width, height int; *Options }
		func (*Box[T]) Grow() { var Local int }
		func (Options) Check() {}
		type hidden struct { Field int }
		func (hidden) String() {}
	`
	got := unlistedNames(t, mutate(t, "wasm/still/svg.go", `(?s)import \(.*?\)`, added))
	got = slices.DeleteFunc(got, func(name string) bool { return !strings.HasPrefix(name, "wasm/still.") })
	const want = "Box Box.Grow Box.Options Box.Width Limit Options.Check"
	if short := strings.ReplaceAll(strings.Join(got, " "), "wasm/still.", ""); short != want {
		t.Errorf("got %s, want %s", short, want)
	}
}
