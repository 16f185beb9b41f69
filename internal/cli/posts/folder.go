package posts

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/informerscope/informerscope/core/load/loadfile"
	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/post"
	"github.com/informerscope/informerscope/scenarios"
)

// maxPosts limits the Markdown files of a folder.
const maxPosts = 50_000

// Folder is the only place from which a run reads. It remembers what was read, for Watch.
type Folder struct {
	name    string // for messages
	dir     string
	dialect post.Dialect
	only    string            // the path of the post in dir, if the user named a file
	skip    string            // a folder of outputs
	listed  []string          // the posts that Pages found
	links   []string          // the symbolic links that list found, other than posts
	stores  []store           // the folders of figures that list found
	files   map[string]string // the stamp of each file, from just before it was first read
}

// NewFolder returns a folder, or the folder of a single post.
func NewFolder(name string, dialect post.Dialect) (*Folder, error) {
	target, err := filepath.EvalSymlinks(name)
	if err != nil {
		return nil, cli.NotThere(name, err)
	}
	f := &Folder{name: name, dir: target, dialect: dialect, files: map[string]string{}}
	if !isDir(target) {
		f.dir, f.only = filepath.Dir(target), filepath.Base(target)
	}
	return f, nil
}

// Open implements fs.FS.
func (f *Folder) Open(name string) (fs.File, error) {
	if _, isStamped := f.files[name]; !isStamped {
		f.files[name] = stamp(f.path(name))
	}
	return os.OpenInRoot(f.dir, filepath.FromSlash(name))
}

// Stat implements fs.StatFS. Unlike Open, it does not wait for a pipe.
func (f *Folder) Stat(name string) (fs.FileInfo, error) {
	info, err := os.Stat(f.path(name))
	if _, isStamped := f.files[name]; !isStamped && err == nil {
		f.files[name] = stampOf(info)
	}
	return info, err
}

func (f *Folder) path(name string) string { return filepath.Join(f.dir, filepath.FromSlash(name)) }

// shown returns the name of a post in messages.
func (f *Folder) shown(path string) string {
	if f.only != "" {
		return f.name
	}
	return filepath.Join(f.name, filepath.FromSlash(path))
}

// list returns the paths of the Markdown files, except those in hidden folders, dependencies and outputs.
func (f *Folder) list() (paths []string, err error) {
	if f.only != "" {
		return []string{f.only}, nil
	}
	f.links, f.stores = nil, nil
	err = fs.WalkDir(os.DirFS(f.dir), ".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil {
			return cli.NotThere(f.shown(path), err)
		}
		isIgnored := strings.HasPrefix(entry.Name(), ".") || entry.Name() == "node_modules"
		switch {
		case path == ".":
		case entry.IsDir() && (isIgnored || isSameFile(f.path(path), f.skip)):
			return fs.SkipDir
		case entry.IsDir() && entry.Name() == FiguresFolder:
			f.stores = append(f.stores, storeAt(f.path(path)))
			return fs.SkipDir
		case len(paths) > maxPosts:
			return fmt.Errorf("%s has more than %d Markdown files: name a folder inside it", f.name, maxPosts)
		case !entry.IsDir() && !isIgnored && post.IsMarkdown(path):
			paths = append(paths, path)
		case entry.Type() == fs.ModeSymlink && !isIgnored:
			f.links = append(f.links, path)
		}
		return nil
	})
	return paths, err
}

// Pages returns the posts that can be read, and the errors of the others. It skips a symbolic link that it cannot
// follow, and passes the reason to warn.
func (f *Folder) Pages(warn func(string)) (pages []Page, err error) {
	paths, err := f.list()
	if err != nil {
		return nil, err
	}
	f.listed = paths
	for _, link := range f.links {
		if !isSameFile(f.path(link), f.skip) && hasPosts(f.path(link)) {
			warn(fmt.Sprintf("skipped %s: it is a symbolic link to a folder; name that folder in a separate command", f.shown(link)))
		}
	}
	var problems []error
	for _, path := range paths {
		page, err := f.page(path)
		if err == nil {
			pages = append(pages, page)
		} else if _, notLink := os.Readlink(f.path(path)); notLink == nil {
			warn("skipped " + err.Error())
		} else {
			problems = append(problems, err)
		}
	}
	return pages, errors.Join(problems...)
}

// hasPosts reports whether a name leads to a folder with a Markdown file.
func hasPosts(name string) (found bool) {
	seen := 0
	_ = fs.WalkDir(os.DirFS(name), ".", func(path string, _ fs.DirEntry, _ error) error { // it skips what it cannot read
		// A very large folder may have posts further on.
		if seen++; post.IsMarkdown(path) || seen > maxPosts {
			found = true
			return fs.SkipAll
		}
		return nil
	})
	return found
}

func (f *Folder) page(path string) (Page, error) {
	source, err := figure.ReadFile(f, path, post.MaxBytes)
	if err != nil {
		return Page{}, fmt.Errorf("%s: %w", f.shown(path), err)
	}
	p, err := post.Read(f.shown(path), source, f.dialect)
	return Page{p, f, path}, err
}

// ReadPost returns a Markdown file if it has blocks, and otherwise nil.
func ReadPost(name string) *post.Post {
	f, err := NewFolder(name, post.Any)
	if err != nil || f.only == "" || !post.IsMarkdown(name) {
		return nil
	}
	if page, err := f.page(f.only); err == nil && len(page.Blocks) > 0 {
		return page.Post
	}
	return nil
}

// IsPost reports whether a file is meant as a post, even a broken one, and not as a scenario that was pasted with its fence.
func IsPost(name string) bool {
	f, err := NewFolder(name, post.Any)
	if err != nil || !post.IsMarkdown(name) {
		return false
	}
	page, err := f.page(f.only)
	switch {
	case err != nil:
		return true
	case len(page.Blocks)+len(page.Skipped) > 0:
		return !page.IsPastedScenario()
	}
	return isOnlyText(page.Source())
}

var scenarioHeader = regexp.MustCompile("(?m)^((id|load):|```iq\\b)")

// isOnlyText reports whether a Markdown file holds neither a scenario, even a broken one, nor kubectl output.
func isOnlyText(content []byte) bool {
	file, err := input.Open(bytes.NewReader(content), input.MaxCLI)
	if err != nil || !file.IsText() {
		return false
	}
	text, _ := file.Text(scenarios.MaxBytes) // it is in memory
	_, notScenario := scenarios.Parse("", text)
	return notScenario != nil && !loadfile.Is(text) && !scenarioHeader.MatchString(text)
}

// stamp returns a text that changes when a file does, or "" if the file is missing.
func stamp(name string) string {
	info, err := os.Stat(name)
	if err != nil {
		return ""
	}
	return stampOf(info)
}

func stampOf(info fs.FileInfo) string { return fmt.Sprint(info.Size(), info.ModTime().UnixNano()) }

func isDir(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.IsDir()
}

func isSameFile(a, b string) bool {
	first, err := os.Stat(a)
	if err != nil {
		return false
	}
	second, _ := os.Stat(b)
	return os.SameFile(first, second) // false if it is missing
}

// relative returns the path from a folder to a file, with slashes. Across drives, it is absolute.
func relative(folder, name string) string {
	folder, _ = filepath.Abs(folder)
	name, _ = filepath.Abs(name)
	if path, err := filepath.Rel(folder, name); err == nil {
		name = path
	}
	return filepath.ToSlash(name)
}
