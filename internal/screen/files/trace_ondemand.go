//go:build ondemand

package files

import "github.com/informerscope/informerscope/internal/diagnosis/input"

// readTrace reads a trace. It leaves a watch to the diagnosis program.
func (f *File) readTrace(in *input.File) (err error) {
	if in.IsWatch() {
		return ErrConvert
	}
	if f.loaded, err = in.PlainTrace(); err == nil {
		f.rec = f.loaded.Recorder
	}
	return err
}
