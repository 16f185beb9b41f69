// Package goldentext builds golden files that a reviewer can read, and in which a small change gives a
// small diff.
package goldentext

import (
	"flag"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/testing/golden"
)

// Dir compares each text with the file NAME.txt in dir, and fails if dir has any other file. With -update,
// it writes the files and removes the others.
func Dir(t testing.TB, dir string, texts map[string]string) {
	t.Helper()
	isUpdate := flag.Lookup("update").Value.String() == "true"
	if isUpdate {
		if err := os.MkdirAll(dir, 0o755); err != nil {
			t.Fatal(err)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(texts)) {
		golden.Holds(t, filepath.Join(dir, name+".txt"), texts[name])
	}
	entries, err := os.ReadDir(dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, entry := range entries {
		file := filepath.Join(dir, entry.Name())
		if _, isUsed := texts[strings.TrimSuffix(entry.Name(), ".txt")]; isUsed {
			continue
		}
		if !isUpdate {
			t.Errorf("%s is no longer used; -update removes it", file)
		} else if err := os.Remove(file); err != nil {
			t.Fatal(err)
		}
	}
}

// Facts are named values, such as the labels in each part of a diagram.
type Facts map[string]string

// Since returns a line "NAME: VALUE" for each fact that is new or has changed, and "NAME: (gone)" for each
// fact that only before has. The lines are sorted by name.
func (f Facts) Since(before Facts) []string {
	changed := Facts{}
	for name := range before {
		changed[name] = "(gone)"
	}
	maps.Copy(changed, f)
	var lines []string
	for _, name := range slices.Sorted(maps.Keys(changed)) {
		if was, ok := before[name]; !ok || was != changed[name] {
			lines = append(lines, name+": "+changed[name])
		}
	}
	return lines
}

// Merge returns each distinct item of several variants once. items[i] belongs to the variant names[i]. An
// item that some variants lack starts with the names of those that have it, as in "[wide embed] ".
func Merge(names []string, items [][]string) []string {
	var merged []string
	owners := map[string][]string{}
	for i, name := range names {
		for _, item := range items[i] {
			if owners[item] == nil {
				merged = append(merged, item)
			}
			if !slices.Contains(owners[item], name) {
				owners[item] = append(owners[item], name)
			}
		}
	}
	for i, item := range merged {
		if len(owners[item]) < len(names) {
			merged[i] = "[" + strings.Join(owners[item], " ") + "] " + item
		}
	}
	return merged
}

// Steps collects the steps of a lesson on each of its engines.
type Steps struct {
	engines []string
	steps   [][][]string // by step and engine: a label, and then the items
}

// Add records step n of an engine. Add all steps of one engine before those of the next.
func (s *Steps) Add(engine string, n int, label string, items ...string) {
	if !slices.Contains(s.engines, engine) {
		s.engines = append(s.engines, engine)
	}
	for len(s.steps) <= n {
		s.steps = append(s.steps, nil)
	}
	for len(s.steps[n]) < len(s.engines) {
		s.steps[n] = append(s.steps[n], nil)
	}
	s.steps[n][len(s.engines)-1] = append([]string{label}, items...)
}

// String returns a heading for each step, followed by the merged items of the engines.
func (s *Steps) String() string {
	var b strings.Builder
	b.WriteString("engines: " + strings.Join(s.engines, " ") + "\n")
	for n, step := range s.steps {
		labels, items := make([][]string, len(s.engines)), make([][]string, len(s.engines))
		for i, added := range step {
			if added != nil {
				labels[i], items[i] = added[:1], added[1:]
			}
		}
		heading := fmt.Sprintf("# step %d: %s", n, strings.Join(Merge(s.engines, labels), "; "))
		b.WriteString("\n" + strings.TrimRight(heading, ": ") + "\n")
		for _, item := range Merge(s.engines, items) {
			b.WriteString(item + "\n")
		}
	}
	return b.String()
}
