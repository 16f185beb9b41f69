// Package recordings reads a recording from a directory, a file, an archive or a pipe. The recording can be
// damaged or still growing.
package recordings

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/diagnosis/input/segments"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
)

// Recording is the content of a directory or a file.
type Recording struct {
	Processes []*trace.File // oldest first
	// Notices say what was skipped or lost, and what had to be assumed.
	Notices []*input.Message
	// Changes is the diagnosis of kubectl output or of a saved watch, and otherwise nil.
	Changes *changes.Tracker
	// Text is the content of a file that can only be a scenario. Processes is then empty.
	Text string
}

// Progress receives the number of bytes read so far and the total.
type Progress func(done, total int64)

// ErrEmpty is returned for a directory or an archive without any recorded process.
var ErrEmpty = errors.New("it contains no recording; create one with: informerscope run -o DIR -- COMMAND")

const maxText = 16 << 20

// Input is a recording that has been found but not read. Read it once, and Close it.
type Input struct {
	*segments.Set
	// Once is true for a pipe, whose processes are known only after it has been read.
	Once bool
	// Simulate can be set before Read is called. With input.SimulateNone, a watch has no processes.
	Simulate input.Simulation

	path   string
	files  []segments.File
	isDir  bool
	finder segments.Finder
	meter  meter
}

// Open reads a directory or a file. Progress can be nil.
func Open(ctx context.Context, path string, progress Progress) (*Recording, error) {
	in, err := Find(ctx, path, progress)
	if err != nil {
		return nil, err
	}
	defer in.Close()
	return in.Read()
}

// Find searches a directory or a file. Progress can be nil.
func Find(ctx context.Context, path string, progress Progress, options ...Option) (*Input, error) {
	if info, err := os.Stat(path); err == nil && !info.IsDir() && !info.Mode().IsRegular() {
		pipe, err := os.Open(path)
		if err != nil {
			return nil, err
		}
		return FindIn(ctx, path, pipe, progress, options...) // the garbage collector closes the pipe
	}
	files, isDir, notices, err := Files(path)
	if err != nil {
		return nil, err
	}
	in := &Input{path: path, files: files, isDir: isDir, meter: meter{ctx: ctx, progress: progress}}
	return in, in.find(notices, options)
}

// FindIn searches a stream with a name.
func FindIn(ctx context.Context, name string, r io.Reader, progress Progress, options ...Option) (*Input, error) {
	file, isArchive, err := segments.Stream(name, r)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	in := &Input{Once: !isArchive, path: name, files: []segments.File{file}, meter: meter{ctx: ctx, progress: progress}}
	return in, in.find(nil, options)
}

func (in *Input) find(notices []*input.Message, options []Option) (err error) {
	for _, option := range options {
		option(&in.finder)
	}
	for i := range in.files {
		in.files[i] = in.meter.watch(in.files[i])
	}
	in.Set, err = in.finder.Find(in.files, in.isDir)
	if err == nil {
		in.Notices = append(notices, in.Notices...)
	}
	if err == nil && len(in.Processes) == 0 && in.Other == nil && len(in.Objects) == 0 {
		err = ErrEmpty
		if dump := in.DumpNotice(); dump != nil {
			err = dump
		}
		err = fmt.Errorf("%s: %w", in.path, err)
		for _, notice := range in.Notices {
			err = fmt.Errorf("%w\n%v", err, notice)
		}
	}
	if err != nil {
		in.Close()
	}
	return err
}

// Split reads through files that can hold several processes, so that Processes lists all of them. It
// must not be called if Once is true.
func (in *Input) Split() error {
	in.finder.SplitAbove = 1
	set, err := in.finder.Find(in.files, in.isDir)
	if err == nil {
		in.Processes = set.Processes
	}
	return err
}

// Close releases open files.
func (in *Input) Close() { in.finder.Close() }

// Paths returns the files on disk that Read reads, with slashes.
func (in *Input) Paths() []string {
	var paths []string
	for _, file := range in.files {
		inUse := func(s *segments.Segment) bool { return strings.HasPrefix(s.File.Path+"/", file.Path+"/") }
		isOther := in.Other != nil && strings.HasPrefix(in.Other.Path+"/", file.Path+"/")
		if !in.isDir || isOther || slices.ContainsFunc(in.Processes, func(p *segments.Process) bool { return slices.ContainsFunc(p.Segments, inUse) }) {
			paths = append(paths, file.Path)
		}
	}
	return paths
}

// IsRecording reports whether the input is in trace format 2.
func (in *Input) IsRecording() bool {
	return len(in.Processes) > 0 && in.Processes[0].Segments[0].IsRecording()
}

// each calls read with the text of every segment.
func (in *Input) each(read func(s *segments.Segment, text io.Reader) error) error {
	in.meter.start(in.Processes)
	for _, p := range in.Processes {
		for _, s := range p.Segments {
			r, err := s.Open()
			if errors.Is(err, fs.ErrNotExist) { // the recorder deletes old segments
				continue
			} else if err != nil {
				return err
			}
			err = read(s, in.meter.count(r))
			r.Close()
			if err != nil {
				return err
			}
			if r.Cut {
				in.Notices = append(in.Notices, segments.CutOff(s.File.Path))
			}
		}
	}
	return nil
}

// Read decodes the input.
func (in *Input) Read() (*Recording, error) {
	rec := &Recording{}
	in.meter.memory = newMemoryGuard()
	switch {
	case len(in.Processes) == 0:
		return rec, in.readOther(rec, *in.Other)
	case len(in.Processes) == 1 && len(in.Processes[0].Segments) == 1 && !in.IsRecording():
		return rec, in.readOther(rec, in.Processes[0].Segments[0].File)
	}
	d := trace.NewDecoder()
	d.Repair = true
	err := in.each(func(s *segments.Segment, text io.Reader) error {
		_, err := io.Copy(d, text)
		if err = cmp.Or(err, d.EndSegment()); err != nil && !errors.As(err, new(*segments.FileError)) {
			err = &segments.FileError{Path: s.File.Path, Err: err}
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	if err := d.Close(); err != nil {
		return nil, fmt.Errorf("%s: %w", in.path, err)
	}
	rec.Processes, rec.Notices = d.Files(), in.Notices
	slices.SortStableFunc(rec.Processes, func(a, b *trace.File) int { return segments.Older(a.Recorder.Process, b.Recorder.Process) })
	known, names := map[trace.Process]string{}, segments.Namer{}
	for _, p := range in.Processes {
		known[p.Identity()] = p.Name
	}
	for _, f := range rec.Processes {
		f.Name = names.Name(f.Recorder.Process, known[f.Recorder.Process.Identity()])
		if f.Damaged > 0 {
			rec.Notices = append(rec.Notices, segments.Damaged(f.Name, f.Damaged, f.Damage))
		}
	}
	return rec, nil
}

// readOther reads a scenario, a trace in format 1 or kubectl output.
func (in *Input) readOther(rec *Recording, file segments.File) error {
	return in.use(file, func(f *input.File) error {
		f.Simulate = in.Simulate
		err := rec.read(f)
		rec.Notices = append(rec.Notices, in.Notices...)
		return err
	})
}

// use opens a file that is not a recording, unless it is too large.
func (in *Input) use(file segments.File, read func(*input.File) error) (err error) {
	defer func() {
		if err != nil && (file.Path != "stdin" || !in.Once) {
			err = &segments.FileError{Path: file.Path, Err: err}
		}
	}()
	if err := in.checkSize(file); err != nil {
		return err
	}
	r, err := file.Open()
	if err != nil {
		return err
	}
	defer r.Close()
	in.meter.done, in.meter.total = 0, file.Size
	f, err := input.Open(in.meter.count(r), input.MaxCLI)
	if err != nil {
		return err
	}
	return read(f)
}

// checkSize refuses a file over the limit at once. Analyzing it up to the limit would take a minute.
func (in *Input) checkSize(file segments.File) error {
	if in.Once {
		return nil
	}
	r, err := file.Open()
	if err != nil {
		return err
	}
	defer r.Close()
	return input.CheckSize(r, file.Size, input.MaxCLI)
}

func (rec *Recording) read(f *input.File) (err error) {
	if f.IsText() {
		if rec.Text, err = f.Text(maxText); err == nil && strings.Trim(rec.Text, "\x00 \t\r\n") == "" {
			return errors.New("the file is empty")
		}
		return err
	}
	t, err := f.Trace()
	if err != nil {
		return err
	}
	rec.Notices, rec.Changes = t.Notices, t.Changes
	if t.Recorder != nil {
		rec.Processes = []*trace.File{{Recorder: t.Recorder, Source: t.Source}}
	}
	return nil
}
