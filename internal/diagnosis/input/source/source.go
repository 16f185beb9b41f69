// Package source reads the source code of recorded frames. A recording can come from someone else and
// name any path, so it reads only .go files inside one directory, or inside the modules of the current workspace.
package source

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/input/excerpt"
	"github.com/informerscope/informerscope/internal/text/charset"
)

const (
	context     = 3       // lines on each side of a recorded line
	maxFileSize = 4 << 20 // bytes
	maxExcerpts = 2000    // that one process carries
	moduleDepth = 3       // how far below the directory a go.mod is found
)

// Tree is a directory of source code. The nil Tree has no source. A Tree is not safe for concurrent use,
// and reads each file once.
type Tree struct {
	dir     string
	modules map[string]string // import path by directory; nil until it is needed
	files   map[string]*file
	others  []*Tree // the other modules of its workspace
}

// Open returns the Tree of a directory. For "", it returns the Tree of the Go module that contains the
// working directory and of the other modules in its workspace, or nil if there is none.
func Open(dir string) (*Tree, error) {
	if dir == "" {
		return currentTree(), nil
	}
	info, err := os.Stat(dir)
	var pathErr *fs.PathError
	switch {
	case errors.As(err, &pathErr):
		return nil, fmt.Errorf("--source %s: %w", dir, pathErr.Err)
	case err != nil || !info.IsDir():
		return nil, fmt.Errorf("--source %s: expected the directory of the controller's Go module", dir)
	}
	return &Tree{dir: dir, files: map[string]*file{}}, nil
}

// Lookup returns the excerpts of a recording: those that it carries, and otherwise those in the tree.
func (t *Tree) Lookup(f *trace.File) excerpt.Lookup {
	carried, index := excerpt.Carried(f), excerpt.NewIndex(f.Recorder)
	return func(frame trace.Frame) trace.Excerpt {
		e := carried(frame)
		if len(e.Lines) > 0 || t == nil || f.Source.Anonymised || f.Recorder.Process.Start == "" {
			return e
		}
		if found := t.Excerpt(index.Query(frame)); found.Notice != excerpt.Missing || e.Notice == "" {
			return found
		}
		return e
	}
}

// All returns the excerpts for a recording to carry: one for each recorded frame that has source, or a
// notice if its file has changed. It also returns the number of those notices.
func (t *Tree) All(f *trace.File) (list []trace.Excerpt, changed int) {
	lookup := t.Lookup(f)
	for _, frame := range excerpt.NewIndex(f.Recorder).Frames() {
		switch e := lookup(frame); {
		case len(list) == maxExcerpts:
		case e.Notice == excerpt.Changed:
			list, changed = append(list, e), changed+1
		case len(e.Lines) > 0:
			list = append(list, e)
		}
	}
	return list, changed
}

// Excerpt returns the lines around a frame, or a notice if its file is missing or has changed.
func (t *Tree) Excerpt(q excerpt.Query) trace.Excerpt {
	if t == nil {
		return trace.Excerpt{Frame: q.Frame, Notice: excerpt.Missing}
	}
	e := t.ownExcerpt(q)
	for _, other := range t.others {
		if len(e.Lines) > 0 {
			break
		}
		if found := other.ownExcerpt(q); found.Notice != excerpt.Missing {
			e = found
		}
	}
	return e
}

func (t *Tree) ownExcerpt(q excerpt.Query) trace.Excerpt {
	e := trace.Excerpt{Frame: q.Frame, Notice: excerpt.Missing}
	root, err := os.OpenRoot(t.dir) // a Root refuses ".." and symbolic links that leave it
	if err != nil {
		return e
	}
	defer root.Close()
	start, _ := time.Parse(time.RFC3339, q.Start)
	located, first, last := q.Frame, max(1, q.Frame.Line-context), q.Frame.Line+context
	if q.Hash != "" {
		located.Func = "main." // the name has no package, so try every suffix of the path
	}
	if q.End > 0 {
		first, last = max(1, q.Frame.Line), q.End
	}
	for _, name := range t.candidates(root, located) {
		f := t.read(root, name)
		if f == nil {
			continue
		}
		newer := q.Hash == "" && f.saved.After(start)
		changed := q.Hash != f.hash || first > min(len(f.lines), last)
		if q.Hash == "" {
			changed = !f.matches(q) || !f.calls(q.Frame.Line, q.Callees) && (newer || f.moved(q))
		}
		if changed {
			e.Notice = excerpt.Changed
			continue
		}
		e.Path, e.First, e.Notice = name, first, ""
		e.Lines = f.lines[first-1 : min(len(f.lines), last)]
		if newer {
			e.Notice = excerpt.Newer
		}
		break
	}
	return e
}

// candidates returns the paths in the tree that can be a frame's file, best first. The recorded path is
// absolute on some machine, or starts with the module's path after -trimpath.
func (t *Tree) candidates(root *os.Root, frame trace.Frame) (names []string) {
	recorded := strings.ReplaceAll(frame.File, `\`, "/")
	if !strings.HasSuffix(recorded, ".go") {
		return nil
	}
	t.findModules(root)
	pkg, _ := excerpt.SplitFunc(frame.Func)
	pkg = strings.TrimSuffix(pkg, "_test")
	for dir, module := range t.modules {
		if rest, ok := strings.CutPrefix(pkg+"/", module+"/"); ok {
			names = append(names, path.Join(dir, rest, path.Base(recorded)))
		}
	}
	slices.Sort(names)
	// The import path does not locate a main package, nor a closure that was inlined into another package.
	if pkg != "main" && !excerpt.IsClosure(frame.Func) && len(t.modules) > 0 {
		return names
	}
	prefixes := []string{"."}
	for dir := range t.modules {
		prefixes = append(prefixes, dir)
	}
	slices.Sort(prefixes)
	for suffix, more := recorded, true; more; _, suffix, more = strings.Cut(suffix, "/") {
		for _, prefix := range prefixes {
			if fs.ValidPath(suffix) && (pkg == "main" || strings.Contains(suffix, "/") || len(t.modules) == 0) {
				names = append(names, path.Join(prefix, suffix))
			}
		}
	}
	return names
}

func (t *Tree) findModules(root *os.Root) {
	if t.modules != nil {
		return
	}
	t.modules = map[string]string{}
	_ = fs.WalkDir(root.FS(), ".", func(name string, d fs.DirEntry, err error) error { // an unreadable directory has no modules
		switch {
		case err != nil:
		case d.IsDir() && name != ".":
			if base := d.Name(); base[0] == '.' || base == "vendor" || base == "node_modules" || strings.Count(name, "/") >= moduleDepth {
				return fs.SkipDir
			}
		case d.Name() == "go.mod":
			data, _ := readRegular(root, name)
			for line := range strings.Lines(charset.Text(data)) {
				if words := strings.Fields(line); len(words) > 1 && words[0] == "module" {
					t.modules[path.Dir(name)] = strings.Trim(words[1], "\"`")
				}
			}
		}
		return nil
	})
}

// read returns a Go file, or nil if there is none.
func (t *Tree) read(root *os.Root, name string) *file {
	f, ok := t.files[name]
	if ok {
		return f
	}
	if data, saved := readRegular(root, name); data != nil {
		f = parse(data, saved)
	}
	t.files[name] = f
	return f
}

// readRegular returns nil for anything but a regular file within the size limit. It does not follow a
// link in the last element, which could give a file of another type a name that ends in ".go".
func readRegular(root *os.Root, name string) (data []byte, saved time.Time) {
	info, err := root.Lstat(name)
	if err != nil || !info.Mode().IsRegular() || info.Size() > maxFileSize {
		return nil, saved
	}
	if data, err = root.ReadFile(name); err != nil {
		return nil, saved
	}
	return data, info.ModTime()
}
