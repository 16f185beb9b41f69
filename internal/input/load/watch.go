package load

import (
	"bytes"
	"io"

	"github.com/informerscope/informerscope/internal/input"
	"github.com/informerscope/informerscope/internal/input/segments"
	"github.com/informerscope/informerscope/internal/live/watchfile"
)

// IsWatch reports whether the input holds API objects or watch events, and whether "informerscope watch"
// saved them. The input can still be read, and reading it reports any error.
func (in *Input) IsWatch() (watch, saved bool) {
	if len(in.Processes) == 1 && len(in.Processes[0].Segments) == 1 && !in.IsRecording() {
		in.Other = &in.Processes[0].Segments[0].File // a trace can carry a watch
	}
	if in.Other == nil {
		return false, false
	}
	r, err := in.Other.Open()
	if err != nil {
		return false, false
	}
	defer r.Close()
	f, err := input.Open(r, input.MaxCLI)
	if in.Once { // closing a pipe's reader leaves the pipe open
		in.Other.Open = func() (io.ReadCloser, error) {
			if err != nil {
				return nil, err
			}
			return io.NopCloser(f.Reader()), nil
		}
	}
	return err == nil && f.IsWatch(), err == nil && f.IsSavedWatch()
}

// Watch calls each for the entries of an input for which IsWatch is true. Use it instead of Read.
func (in *Input) Watch(each func(watchfile.Entry)) error {
	r, err := in.Other.Open()
	if err != nil {
		return err
	}
	defer r.Close()
	in.meter.total, in.meter.memory = in.Other.Size, newMemoryGuard()
	f, err := input.Open(in.meter.count(r), input.MaxCLI)
	if err == nil {
		err = f.Watch(each)
	}
	if err != nil {
		return &segments.FileError{Path: in.Other.Path, Err: err}
	}
	return nil
}

// Buffer reads a pipe for which IsWatch is true into memory, so that it can be read several times. It
// reports false if that fails or the pipe has more than limit bytes. The input can then still be read once.
func (in *Input) Buffer(limit int64) bool {
	r, err := in.Other.Open()
	if err != nil {
		return false
	}
	data, err := io.ReadAll(io.LimitReader(r, limit))
	in.Other.Open = func() (io.ReadCloser, error) { return io.NopCloser(io.MultiReader(bytes.NewReader(data), r)), nil }
	return err == nil && int64(len(data)) < limit
}
