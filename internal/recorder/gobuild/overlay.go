package gobuild

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// overlay is the file for the go command's -overlay flag. Everything it refers to is immutable
// and has a stable path, so that projects share the build cache and can build at the same time.
type overlay struct {
	Replace map[string]string
	cache   string
}

// newOverlay starts from the user's own overlay file, if there is one.
func newOverlay(userFile string, absolute func(string) (string, error)) (*overlay, error) {
	cache, err := os.UserCacheDir()
	if err != nil {
		return nil, fmt.Errorf("cannot store the instrumented sources: %w", err)
	}
	o := &overlay{Replace: map[string]string{}, cache: filepath.Join(cache, "informerscope", "instrumented")}
	if userFile == "" {
		return o, nil
	}
	if userFile, err = absolute(userFile); err != nil {
		return nil, err
	}
	var user overlay
	text, err := os.ReadFile(userFile)
	if err == nil {
		err = json.Unmarshal(text, &user)
	}
	if err != nil {
		return nil, fmt.Errorf("reading overlay %s: %w", userFile, err)
	}
	for from, to := range user.Replace {
		if from, err = absolute(from); err == nil && to != "" {
			to, err = absolute(to)
		}
		if err != nil {
			return nil, err
		}
		o.Replace[from] = to
	}
	return o, nil
}

// actual returns the file that the go command reads in place of name.
func (o *overlay) actual(name string) string {
	if to, ok := o.Replace[name]; ok {
		return to
	}
	return name
}

// overlaidDir is a directory whose files are read through an overlay.
type overlaidDir struct {
	overlay *overlay
	dir     string
}

func (d overlaidDir) Open(name string) (fs.File, error) {
	return os.Open(d.overlay.actual(filepath.Join(d.dir, filepath.FromSlash(name))))
}

func (o *overlay) add(name string, text []byte) (err error) {
	o.Replace[name], err = o.store(filepath.Base(name), text)
	return err
}

func (o *overlay) addAll(dir string, files map[string][]byte) error {
	for name, text := range files {
		name = filepath.Join(dir, filepath.FromSlash(name))
		// go vet needs a real directory for each package. Only copied modules gain packages.
		if err := errors.Join(os.MkdirAll(filepath.Dir(name), 0o755), o.add(name, text)); err != nil {
			return err
		}
	}
	return nil
}

// freeze overlays a file with its own content, which stops the go command from changing it.
func (o *overlay) freeze(name string) error {
	text, err := os.ReadFile(o.actual(name))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return o.add(name, text)
}

func (o *overlay) save() (string, error) {
	text, err := json.Marshal(o)
	if err != nil {
		return "", err
	}
	return o.store("overlay.json", text)
}

// store writes text to a file that is named after its hash.
func (o *overlay) store(base string, text []byte) (string, error) {
	name := filepath.Join(o.cache, "files", fmt.Sprintf("%.10x-%s", sha256.Sum256(text), base))
	return name, createOnce(name, func(temporary string) error { return os.WriteFile(temporary, text, 0o644) })
}

// copyModule returns a copy of a directory of the module cache, without its tests.
func (o *overlay) copyModule(moduleCache, dir string) (string, error) {
	rel, err := filepath.Rel(moduleCache, dir)
	if err != nil {
		return "", err
	}
	// Older go commands read an @ in a replacement directory as the start of a version.
	target := filepath.Join(o.cache, strings.ReplaceAll(rel, "@", "-"))
	return target, createOnce(target, func(temporary string) error {
		return fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
			if err != nil || strings.HasSuffix(name, "_test.go") {
				return err
			}
			if entry.IsDir() {
				return os.Mkdir(filepath.Join(temporary, name), 0o755)
			}
			text, err := os.ReadFile(filepath.Join(dir, name))
			if err != nil {
				return err
			}
			return os.WriteFile(filepath.Join(temporary, name), text, 0o644)
		})
	})
}

// createOnce creates a file or directory atomically, unless it exists.
func createOnce(name string, create func(temporary string) error) error {
	exists := func() bool { _, err := os.Stat(name); return err == nil }
	if exists() {
		return nil
	}
	if err := os.MkdirAll(filepath.Dir(name), 0o700); err != nil {
		return err
	}
	dir, err := os.MkdirTemp(filepath.Dir(name), ".new-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	temporary := filepath.Join(dir, "new")
	if err := create(temporary); err != nil {
		return err
	}
	if err := os.Rename(temporary, name); err != nil && !exists() { // another process may have won
		return err
	}
	return nil
}
