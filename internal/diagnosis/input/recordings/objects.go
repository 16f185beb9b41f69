package recordings

import (
	"cmp"
	"fmt"

	"github.com/informerscope/informerscope/internal/diagnosis/input/dump"
	"github.com/informerscope/informerscope/internal/diagnosis/input/segments"
)

// Option changes what Find and FindIn search for.
type Option func(*segments.Finder)

// OrObjects also accepts a folder or an archive of API objects. Only ReadObjects can read those.
func OrObjects(f *segments.Finder) { f.Objects = true }

// HasObjects reports whether ReadObjects can read the input.
func (in *Input) HasObjects() bool {
	isWatch, _ := in.IsWatch()
	return isWatch || len(in.Objects) > 0
}

// ReadObjects reads a list, a dump or a watch. Use it instead of Read. It adds to in.Notices.
func (in *Input) ReadObjects() (*dump.File, error) {
	if len(in.Objects) == 0 {
		f := dump.NewFile(in.Other.Path)
		return f, in.Watch(f.Add)
	}
	for _, file := range in.Objects {
		in.meter.total += file.Size
	}
	objects, err := dump.Read(in.Set, in.meter.count)
	switch err = cmp.Or(err, in.meter.ctx.Err()); {
	case err != nil, objects.Len() > 0:
		return &dump.File{Objects: objects}, err
	case len(objects.Damaged) > 0:
		return nil, fmt.Errorf("%s has no readable objects: %s is damaged", in.path, objects.Damaged[0].File)
	}
	return nil, fmt.Errorf("%s: %w", in.path, ErrEmpty)
}
