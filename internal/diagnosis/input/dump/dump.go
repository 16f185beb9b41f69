// Package dump reads the API objects of a file, a folder or an archive, such as the output of kubectl get,
// kubectl cluster-info dump or oc adm must-gather, for the command line and the web app.
package dump

import (
	"context"
	"errors"
	"io"
	"strconv"

	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/diagnosis/input/segments"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/blocking"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/watchfile"
)

// File collects the entries of one file, which can turn out to be a list or a watch.
type File struct {
	// Objects holds the last state of every object. It is nil for a saved watch, whose gaps only a Tracker knows.
	Objects *blocking.Snapshot
	// Changes is nil as long as the file has one version of each object.
	Changes *changes.Tracker

	name    string
	notices []watchfile.Entry // that came before Changes was needed
}

// NewFile returns an empty File with a name.
func NewFile(name string) *File { return &File{Objects: &blocking.Snapshot{}, name: name} }

// Add takes the next entry.
func (f *File) Add(e watchfile.Entry) {
	if f.Changes == nil && !f.Lists(e) {
		f.Changes = changes.New()
		for o := range f.Objects.All() {
			f.Changes.Add(changes.Event{Object: o.Object})
		}
		for _, notice := range f.notices {
			notice.Apply(f.Changes)
		}
	}
	if f.Changes != nil {
		e.Apply(f.Changes)
	}
	switch {
	case f.Objects == nil:
	case e.Mark != nil && e.Mark.Notice == nil:
		f.Objects = nil
	case e.Mark != nil:
		f.notices = append(f.notices, e)
		if isDamage(e) {
			f.Objects.Damaged = []blocking.Damage{{File: f.name}}
		}
	case e.Type == changes.TypeDeleted:
		f.Objects.Remove(e.Object.Ref)
	default:
		f.Objects.Add(objectOf(e))
	}
}

// Lists reports whether a file that is a list so far is still one after an entry.
func (f *File) Lists(e watchfile.Entry) bool {
	if e.Mark != nil {
		return e.Mark.Notice != nil
	}
	earlier, repeats := f.Objects.Object(e.Object.Ref)
	return e.Type == changes.TypeListed && (!repeats || earlier.Version() == e.Object.Version())
}

func objectOf(e watchfile.Entry) blocking.Object {
	o := blocking.Wrap(e.Object)
	o.MayBeCut = e.MayBeCut
	return o
}

func isDamage(e watchfile.Entry) bool {
	return e.Mark != nil && e.Mark.Notice != nil && e.Mark.Notice.Reason == changes.NoticeDamaged
}

// Read reads the files of set.Objects through meter. It skips those without objects, and notes the damaged ones
// in the result. It fails only if the work is cancelled, or the files exceed input.MaxCLI bytes together.
func Read(set *segments.Set, meter func(io.Reader) io.Reader) (*blocking.Snapshot, error) {
	objects, size := &blocking.Snapshot{}, 0
	for _, notice := range set.Notices {
		if notice.Key == "files.cut" || notice.Key == "files.unreadable" {
			objects.Damaged = append(objects.Damaged, damageByPath(notice.Args[1], nil))
		}
	}
	folders := folders{}
	for _, file := range set.Objects {
		damaged := false
		lacksText, err := readFile(file, meter, func(e watchfile.Entry) {
			damaged = damaged || isDamage(e)
			folders.add(file.Path, e.Object.Ref.Namespace)
			size += len(e.Object.JSON())
			earlier, repeats := objects.Object(e.Object.Ref)
			switch {
			case e.Mark != nil:
			case e.Type == changes.TypeDeleted:
				objects.Remove(e.Object.Ref)
			case !repeats || version(e.Object) > version(earlier.Object):
				objects.Add(objectOf(e))
			}
		})
		switch {
		case errors.Is(err, context.Canceled):
			return nil, err
		case size > input.MaxCLI:
			return nil, &input.Message{Key: "input.large", Args: []string{"max", strconv.Itoa(input.MaxCLI >> 20)}}
		case damaged || err != nil:
			objects.Damaged = append(objects.Damaged, describeDamage(file, lacksText))
		}
	}
	folders.narrow(objects.Damaged)
	return objects, nil
}

// version orders the copies of an object. It is 0 for a manifest.
func version(o changes.Object) uint64 {
	n, _ := strconv.ParseUint(o.Version(), 10, 64)
	return n
}

func readFile(file segments.File, meter func(io.Reader) io.Reader, each func(watchfile.Entry)) (lacksText bool, err error) {
	r, err := file.Open()
	if err != nil {
		return true, err
	}
	defer r.Close()
	f, err := input.Open(meter(r), input.MaxCLI)
	if err != nil {
		return true, err
	}
	err = f.Objects(each)
	return f.LacksText, err
}
