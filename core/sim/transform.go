package sim

import (
	"errors"

	"github.com/informerscope/informerscope/core/cluster"
	"github.com/informerscope/informerscope/core/machine"
	"github.com/informerscope/informerscope/core/objectfields"
	"github.com/informerscope/informerscope/core/trace"
)

// A transform is a function of the program through which every object goes on its way into the
// FIFO. A streaming list goes through it twice: event by event, as the reflector collects it, and
// as a list.
// Source: client-go tools/cache, reflector.go and the_real_fifo.go (v0.37).

// errNoObject says that there is no object: the transform has left none.
var errNoObject = errors.New("object has no meta: object does not implement the Object interfaces")

// setTransform is SetTransform of an informer that does not run yet.
func (f *informer) setTransform(spec string) error {
	if spec == "" {
		return nil
	}
	transform, err := objectfields.ParseTransform(spec)
	if err != nil {
		return err
	}
	f.transform = transform.Apply
	f.readers = append(f.readers, objectfields.Index{Fields: transform.Tested})
	f.fifoTap.Begin()
	f.fifoTap.Note(trace.FIFOTransform, 0, spec, 0, 0)
	// trace: fifo.transform
	return nil
}

// transformed is the object of an event as the reflector takes it: of a streaming list it goes
// through the transform already here, and is nil when that fails.
func (f *informer) transformed(ev cluster.Event) (object, error) {
	if f.transform == nil || f.refl.State() != machine.WatchListing || ev.Type != cluster.Added && ev.Type != cluster.Modified {
		return ev.Obj, nil
	}
	return f.transform(ev.Obj)
}

// refuse records that an object is left out of a streaming list. The object is as it came: what
// fails has not changed it.
func (f *informer) refuse(ev cluster.Event, err error) {
	t := machine.Added
	if ev.Type == cluster.Modified {
		t = machine.Updated
	}
	f.fifoTap.Begin()
	key, reason := f.fifoTap.Intern(ev.Obj.Key()), f.fifoTap.Intern(err.Error())
	e := f.fifoTap.Emit(trace.FIFORefuse, key)
	// trace: fifo.refuse streaming
	e.A, e.B, e.Val, e.After = trace.Number(ev.Obj.RV), int64(t), reason, trace.RefusedStream
}
