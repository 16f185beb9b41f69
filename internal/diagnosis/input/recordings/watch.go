package recordings

import (
	"bytes"
	"io"

	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/watchfile"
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

// Watch calls each for the entries of an input for which IsWatch is true. Use it instead of Read. It adds
// to in.Notices.
func (in *Input) Watch(each func(watchfile.Entry)) error {
	in.meter.memory = newMemoryGuard()
	return in.use(*in.Other, func(f *input.File) error {
		err := f.Watch(each)
		in.Notices = append(in.Notices, f.Notices...)
		return err
	})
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
