package site

import (
	"maps"
	"slices"
	"strings"
	"sync"
)

// A Tree is a site before it is written: its files by their slashed paths. The zero Tree is empty; it may
// be filled by several goroutines.
type Tree struct {
	mu    sync.Mutex
	files map[string][]byte
}

// Put adds a file, or takes the place of one.
func (t *Tree) Put(name string, data []byte) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.files == nil {
		t.files = map[string][]byte{}
	}
	t.files[name] = data
}

// Get returns a file, nil where there is none.
func (t *Tree) Get(name string) []byte {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.files[name]
}

// Names are all files, sorted.
func (t *Tree) Names() []string {
	t.mu.Lock()
	defer t.mu.Unlock()
	return slices.Sorted(maps.Keys(t.files))
}

// up is the way from a file back to the site's root: "../../" for s/x/index.html.
func up(name string) string { return strings.Repeat("../", strings.Count(name, "/")) }
