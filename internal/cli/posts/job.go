// Package posts draws the code blocks of Markdown posts, and writes the results for render, site and the adapters
// of static site generators.
package posts

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"path"
	"path/filepath"
	"strings"

	"github.com/informerscope/informerscope/internal/figure/figures"
	"github.com/informerscope/informerscope/internal/figure/post"
	"github.com/informerscope/informerscope/internal/suggest"
	"github.com/informerscope/informerscope/scenarios"
)

// maxFileBytes limits a file that a block names.
const maxFileBytes = 64 << 20

// Page is a post in a folder. Its blocks can read only that folder.
type Page struct {
	*post.Post
	Folder fs.FS
	Path   string // in Folder
}

// Job is everything that a figure depends on, apart from this program.
type Job struct {
	Options     map[string]string
	BuiltIn     string // the name of a figure or a lesson; otherwise Data is set
	Data        []byte // the block's scenario, or its file
	Translation []byte // of the file, in the figure's language
}

// Job reads what a block needs. The block's options override the defaults.
func (p Page) Job(b *post.Block, defaults map[string]string) (Job, error) {
	job := Job{Options: map[string]string{"lang": p.Lang}, BuiltIn: cmp.Or(b.Options["figure"], b.Options["lesson"]), Data: []byte(b.Scenario)}
	maps.Copy(job.Options, defaults)
	maps.Copy(job.Options, b.Options)
	var err error
	switch {
	case b.Err() != nil:
		return job, b.Err()
	case job.BuiltIn != "":
		err = checkBuiltIn(job.BuiltIn)
	case b.Options["file"] != "":
		err = p.readFiles(&job)
	}
	if err != nil {
		return job, b.Errorf("%w", err)
	}
	return job, nil
}

func checkBuiltIn(name string) error {
	if _, isFigure := figures.Find(name); isFigure || scenarios.Find(name) != nil {
		return nil
	}
	var known []string
	for _, f := range figures.All {
		known = append(known, f.ID)
	}
	advice := ": the figures are " + strings.Join(known, ", ") + "; to list the lessons, run: informerscope play"
	for _, l := range scenarios.List() {
		known = append(known, l.ID)
	}
	return fmt.Errorf("no figure or lesson is named %q%s", name, cmp.Or(suggest.Near(name, known), advice))
}

// file returns the relative path of the file that the block names, or "".
func (j Job) file() string { return strings.ReplaceAll(j.Options["file"], `\`, "/") }

// translationOf returns the name of a scenario's translation.
func (j Job) translationOf(name string) string {
	return strings.TrimSuffix(name, ".iq") + "." + path.Base(j.Options["lang"]) + ".md"
}

func (p Page) readFiles(job *Job) (err error) {
	const advice = "put the file beside the post, or name a folder that has both"
	name := path.Join(path.Dir(p.Path), job.file())
	if path.IsAbs(job.file()) || !filepath.IsLocal(name) {
		return fmt.Errorf("%s is outside the folder: %s", job.file(), advice)
	}
	if job.Data, err = readFile(p.Folder, name, maxFileBytes); err != nil {
		return fmt.Errorf("%s: %w: %s", job.file(), err, advice)
	}
	if len(job.Data) > maxFileBytes {
		return fmt.Errorf("%s is larger than %d MiB: render it separately", job.file(), maxFileBytes>>20)
	}
	translation, err := readFile(p.Folder, job.translationOf(name), scenarios.MaxBytes)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("%s: %w: %s", job.translationOf(job.file()), err, advice)
	}
	// Beside queue.iq, queue.zh.md can be the Chinese post itself.
	if other, err := post.Read("", translation); err != nil || len(other.Blocks) == 0 {
		job.Translation = translation
	}
	return nil
}

// readFile returns at most one byte more than limit. Its errors do not name the file.
func readFile(folder fs.FS, name string, limit int64) ([]byte, error) {
	if info, err := fs.Stat(folder, name); err == nil && !info.Mode().IsRegular() {
		return nil, errors.New("not a regular file")
	}
	f, err := folder.Open(name)
	if err != nil && strings.HasSuffix(err.Error(), "path escapes from parent") { // os does not export this error
		return nil, errors.New("a symbolic link is absolute or leads outside the folder")
	}
	if err != nil {
		return nil, cmp.Or(errors.Unwrap(err), err)
	}
	defer f.Close()
	return io.ReadAll(io.LimitReader(f, limit+1))
}

// ID returns the start of the names of the figure's files. build identifies this program.
func (j Job) ID(build string) string { return hash(build, j) }

func hash(values ...any) string {
	sum := sha256.New()
	_ = json.NewEncoder(sum).Encode(values) // they are plain data, and a hash accepts every write
	return hex.EncodeToString(sum.Sum(nil)[:8])
}
