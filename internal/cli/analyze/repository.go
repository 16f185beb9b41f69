package analyze

import (
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/input/excerpt"
	sourcetree "github.com/informerscope/informerscope/internal/diagnosis/input/source"
)

// repository finds recorded files in the checkout of the controller. The nil
// repository has no files.
type repository struct {
	root string
	tree *sourcetree.Tree
}

// openRepository returns the Git checkout that contains the directory of --source, or else the working
// directory. Without one, it falls back to the GitHub workspace, to that directory, and then to nil.
func openRepository(source string) *repository {
	root := os.Getenv("GITHUB_WORKSPACE")
	if root == "" && source != "" {
		root, _ = filepath.Abs(source) // it has been opened
	}
	for dir, err := filepath.Abs(source); err == nil && dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if _, err := os.Stat(filepath.Join(dir, ".git")); err == nil {
			root = dir
			break
		}
	}
	tree, err := sourcetree.Open(root)
	if root == "" || err != nil {
		return nil
	}
	return &repository{root, tree}
}

// path returns a frame's file relative to the root, with slashes, or "" if it is not the project's own.
func (r *repository) path(f trace.Frame) string {
	if r == nil {
		return ""
	}
	path := r.tree.Excerpt(excerpt.Query{Frame: f}).Path // finds files that were built elsewhere or with -trimpath
	if inside, err := filepath.Rel(r.root, filepath.FromSlash(f.File)); err == nil && filepath.IsLocal(inside) {
		if _, err := os.Stat(filepath.Join(r.root, inside)); err == nil {
			path = filepath.ToSlash(inside)
		}
	}
	if strings.Contains("/"+path, "/vendor/") || strings.Contains("/"+path, "/pkg/mod/") {
		return ""
	}
	return path
}

// pathOfFile returns the paths of the files in a finding's example, for markdown.Options.
func (r *repository) pathOfFile(f *evidence.Finding) func(file string) string {
	paths := map[string]string{}
	for _, step := range f.Steps() {
		for _, frame := range step.Stack {
			if paths[frame.File] == "" {
				paths[frame.File] = r.path(frame)
			}
		}
	}
	return func(file string) string { return paths[file] }
}

// place is a line of the repository, and the step that it took.
type place struct {
	path string
	line int
	step *evidence.Step
}

// faults returns each line at fault once. It is the innermost frame of the step that is in the repository.
func (r *repository) faults(steps []evidence.Step) (places []place) {
	for i := range steps {
		if steps[i].Fault == "" {
			continue
		}
		for _, frame := range steps[i].Stack {
			p := place{r.path(frame), frame.Line, &steps[i]}
			if p.path == "" {
				continue
			}
			if !slices.ContainsFunc(places, func(q place) bool { return q.path == p.path && q.line == p.line }) {
				places = append(places, p)
			}
			break
		}
	}
	return places
}
