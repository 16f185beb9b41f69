package cli

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/informerscope/informerscope/core/load/loadfile"
	"github.com/informerscope/informerscope/core/memory"
	"github.com/informerscope/informerscope/internal/cli/loadscript"
	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/text/charset"
	"github.com/informerscope/informerscope/scenarios"
)

// Script is a scenario as somebody gave it to us.
type Script struct {
	Name string // as given; "stdin" for -
	Path string // "" when it is not a file
	Text string
	// Encoding is "gzip" or "UTF-16" if Text had to be converted, and "" otherwise.
	Encoding string
}

// Extension is that of scenario files.
const Extension = ".iq"

// NotThere says why a file cannot be read, without the verb of the system.
func NotThere(name string, err error) error {
	if errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("%s: no such file or directory", name)
	}
	if cause := errors.Unwrap(err); cause != nil {
		err = cause
	}
	return fmt.Errorf("%s: %w", name, err)
}

// Read takes in one scenario, at most as many bytes as a lesson has.
func Read(name string, stdin io.Reader) (Script, error) {
	s, _, err := read(name, stdin, false)
	return s, err
}

// read reads a scenario or, if traces is true, any supported file.
func read(name string, stdin io.Reader, traces bool) (Script, *input.Trace, error) {
	s := Script{Name: name, Path: name}
	in := stdin
	if name == "-" {
		s = Script{Name: "stdin"}
	} else {
		f, err := os.Open(name)
		if lesson := scenarios.Find(name); err != nil && lesson != nil {
			text, err := scenarios.Files(filepath.Base(lesson.File))
			return Script{Name: name, Text: text}, nil, err
		}
		if err != nil {
			return s, nil, NotThere(name, err)
		}
		defer f.Close()
		if info, err := f.Stat(); err == nil && info.IsDir() {
			return s, nil, fmt.Errorf("%s is a directory: specify a file", name)
		}
		in = f
	}
	var t *input.Trace
	file, err := input.Open(in, input.MaxCLI)
	switch {
	case err != nil:
	case traces && !file.IsText():
		t, err = file.Trace()
	default:
		s.Text, err = file.Text(scenarios.MaxBytes + 1)
		if s.Encoding = file.Encoding; file.BOM && s.Encoding != "UTF-16" {
			s.Text = charset.Mark + s.Text // check --update keeps it
		}
	}
	if len(s.Text) > scenarios.MaxBytes {
		err = fmt.Errorf("a scenario is limited to %d bytes: split it into several files", scenarios.MaxBytes)
	}
	if err != nil {
		return s, nil, fmt.Errorf("%s: %w", s.Name, err)
	}
	return s, t, nil
}

// Parse reads the script, also that of an exercise, and the translations that lie beside it as <name>.<lang>.md.
func (s Script) Parse() (l *scenarios.Lesson, err error) {
	if loadfile.Is(s.Text) {
		return nil, &loadscript.NoStepsError{Name: s.Name, Text: s.Text, Lang: "en"}
	}
	if l, err = figure.Parse(s.Name, s.Text); err != nil {
		return nil, err
	}
	if l.Program() != nil {
		memory.Watch()
	}
	if s.Path == "" {
		return l, nil
	}
	return l, s.translate(l)
}

var tag = regexp.MustCompile(`^[a-z]{2,3}(-[A-Za-z0-9]{2,8})*$`)

func (s Script) translate(l *scenarios.Lesson) error {
	dir, base := filepath.Split(s.Path)
	stem := strings.TrimSuffix(base, Extension) + "."
	entries, err := os.ReadDir(filepath.Clean(dir))
	if err != nil {
		return nil // a pipe, say: nothing lies beside it
	}
	for _, e := range entries {
		rest, ok := strings.CutPrefix(e.Name(), stem)
		lang, md := strings.CutSuffix(rest, ".md")
		if !ok || !md || !tag.MatchString(lang) {
			continue
		}
		prose, err := Read(dir+e.Name(), nil)
		if err != nil {
			return err
		}
		if err := l.Translate(prose.Name, lang, prose.Text); err != nil {
			return err
		}
	}
	return nil
}
