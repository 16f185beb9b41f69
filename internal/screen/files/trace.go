//go:build !ondemand

package files

import "github.com/informerscope/informerscope/internal/diagnosis/input"

// readTrace reads a trace, or converts a watch to one.
func (f *File) readTrace(in *input.File) (err error) {
	if f.loaded, err = in.Trace(); err != nil {
		return err
	}
	f.rec = f.loaded.Recorder
	if f.loaded.Changes != nil {
		f.watch = f.loaded.Conversion()
	}
	return nil
}
