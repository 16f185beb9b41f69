package posts

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/text"
)

// Run holds the settings of one command.
type Run struct {
	Host      figure.Host
	Build     string         // the result of BuildID
	Defaults  figure.Options // of every block
	AssetsDir string         // receives FiguresFolder; optional
	AssetsURL string         // of AssetsDir; without it, URLs are relative
	Lightbox  bool           // see figure.Figure
	Prune     bool           // also delete the figures of posts that no longer exist
	Log       io.Writer
}

// BuildID identifies this program and the user's fonts. version is the text of --version.
func BuildID(version string, fonts []string) string {
	version, _, _ = strings.Cut(version, ";") // the platform does not change a figure
	if _, commit, hasCommit := strings.Cut(version, ", commit "); hasCommit {
		version = commit // only some builds know its tag
	}
	parts := []string{version}
	// If the version names the source, every build of it gives a figure the same name, and so does the npm package.
	isUnnamed := version == "" || strings.HasSuffix(version, " dev") || strings.Contains(version, "modified")
	if program, err := os.Executable(); isUnnamed && err == nil {
		parts = append(parts, stamp(program))
	}
	for _, font := range fonts {
		parts = append(parts, stamp(font))
	}
	return hash(parts)
}

// update describes what one command publishes.
type update struct {
	store store
	pages []Page
	// owner returns the file that needs the figures of a page: its copy, or else its source.
	owner func(Page) string
	// outputs returns the files that link to the figures. No other command changes the folder while it runs.
	outputs func(*result) ([]output, error)
	// searched are the folders in which other files may link to the figures.
	searched []string
}

// output is a file that links to figures.
type output struct {
	name   string
	data   []byte
	source string // the post, if the file is its copy

	// These describe the place of a copy, as it is before the command.
	isKept bool   // the file that is there stays; see authorship
	old    []byte // nil unless a file is there and can be read
	former record
}

// publish draws the figures that the store lacks, and writes them with the outputs. If a block is broken, it writes
// nothing, and the error lists every such block.
func (r *Run) publish(ctx context.Context, u update) (*result, error) {
	for _, page := range u.pages {
		for _, warning := range page.Warnings() {
			r.warn(warning)
		}
	}
	staged := &staging{}
	defer staged.remove()
	all, err := r.drawMissing(ctx, u, staged)
	if err != nil {
		return nil, err
	}
	if err := r.report(u.pages, all); err != nil {
		return nil, err
	}
	// A refusal must leave no folder behind, and the lock needs one.
	if !isDir(u.store.dir) {
		outputs, err := u.outputs(all)
		if err != nil {
			return nil, err
		}
		if len(outputs)+len(all.tasks) == 0 {
			return all, nil
		}
	}
	unlock, err := u.store.lock(ctx, r.Log)
	if err != nil {
		return nil, err
	}
	defer unlock()
	if !all.isAvailable(u.store) { // another command has deleted a figure that we meant to reuse
		if all, err = r.drawMissing(ctx, u, staged); err == nil {
			err = r.report(u.pages, all)
		}
		if err != nil {
			return nil, err
		}
	}
	outputs, err := u.outputs(all)
	if err != nil {
		return nil, err
	}
	return all, r.commit(ctx, u, all, staged, outputs)
}

func (r *Run) warn(warning string) { fmt.Fprintln(r.Log, "warning:", text.Visible(warning)) }

// url returns the URL of the figures in a file.
func (r *Run) url(s store, file string) string {
	if r.AssetsURL != "" {
		return figuresURL(r.AssetsURL)
	}
	return inURL.Replace(s.relative(filepath.Dir(file), s.dir)) + "/"
}

var inURL = strings.NewReplacer("%", "%25", "#", "%23", "?", "%3F", ":", "%3A")

func figuresURL(parent string) string {
	return strings.TrimSuffix(parent, "/") + "/" + FiguresFolder + "/"
}
