package record

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"net/http"
	"slices"
	"time"

	"github.com/informerscope/informerscope/core/cluster"
	"github.com/informerscope/informerscope/core/machine"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/anonymise"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/watchtrace"
	"github.com/informerscope/informerscope/internal/screen/live/feed"
	"github.com/informerscope/informerscope/server/gate"
)

// flushEvery limits how much of a recording is lost if the process is killed.
const flushEvery = 250 * time.Millisecond

var (
	errFull     = errors.New("the trace reached the size that the web app can open; to record for longer, write to a file so that it can be split")
	errTooLarge = errors.New("the objects do not fit in a trace that the web app can open: choose a namespace with -n, or use --metadata-only")
)

// recorder writes a resource's events to a series of trace files. Each file has its own simulated
// controller, so it opens on its own and memory does not grow with the length of the recording.
type recorder struct {
	source   gate.Source
	req      gate.Request
	mask     *anonymise.Resource
	metadata bool
	limit    int // uncompressed bytes per file
	log      *slog.Logger

	keepCredentials bool

	// The next file starts from the last state written, so no change falls between two files.
	objects map[string]*cluster.Object
	rv      string
}

// run records until ctx ends, and closes out.
func (r *recorder) run(ctx context.Context, out *output) error {
	first := out.name
	for {
		err := r.recordFile(ctx, out)
		if err := out.close(err == nil || errors.Is(err, errFull)); err != nil {
			return err
		}
		if out.size > 0 {
			r.log.Info(fmt.Sprintf("recorded %s bytes in %s", explain.Count(out.size), out.name))
		}
		if !errors.Is(err, errFull) || !out.isRegular() {
			return err
		}
		if out, err = openPart(first); err != nil {
			return err
		}
		r.log.Info("the trace reached its size limit; continuing in " + out.name)
	}
}

func (r *recorder) header() trace.Source {
	res := r.req.Resource
	return r.mask.Source(trace.Source{Group: res.Group, Version: res.Version, Resource: res.Resource, Kind: res.Kind,
		Namespaced: res.Namespaced, Namespace: r.req.Namespace, MetadataOnly: r.metadata})
}

// recordFile records until ctx ends or the file is full.
func (r *recorder) recordFile(ctx context.Context, out *output) error {
	began := time.Now()
	world, err := watchtrace.NewWorld(uint64(began.UnixNano()))
	if err != nil {
		return err
	}
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	f := &follower{recorder: r, world: world, in: make(chan feed.Answer, 1), failed: make(chan error, 1), open: map[uint32]context.CancelFunc{}}
	if r.objects != nil {
		f.in <- r.snapshot(world.Effects()[0].Gen)
	}
	var pending bytes.Buffer
	writer := trace.NewWriter(&pending, world.Recorder(), r.header())
	if r.keepCredentials {
		writer.KeepCredentials()
	}
	ticker := time.NewTicker(flushEvery)
	defer ticker.Stop()
	lastFault := ""
	for ctx.Err() == nil || len(f.in) > 0 {
		f.pump(ctx)
		var a feed.Answer
		received := false
		select {
		case a = <-f.in:
			received = true
		case err = <-f.failed:
		case <-ticker.C:
			err = out.flush()
		case <-ctx.Done():
		}
		if err != nil {
			return err
		}
		if !a.Fault.OK() {
			if lastFault = a.Fault.Text; out.size == 0 && permanent(a.Fault.Code) {
				return r.cannotList(a.Fault)
			}
			if r.mask != nil { // error messages quote names
				a.Fault.Text = fmt.Sprintf("error %d", a.Fault.Code)
			}
		}
		world.AdvanceTo(int64(time.Since(began)))
		if received {
			if err := world.Answer(a); err != nil {
				return err
			}
			watchtrace.Settle(world)
		}
		if out.size == 0 && !isList(a) {
			continue
		}
		if err := writer.Flush(); err != nil {
			return err
		}
		if err := r.commit(out, a, pending.Bytes()); err != nil {
			return err
		}
		pending.Reset()
	}
	if out.size == 0 {
		return fmt.Errorf("nothing was recorded in %s: %s", out.name, cmp.Or(lastFault, "the recording ended before the first list arrived"))
	}
	return nil
}

func isList(a feed.Answer) bool { return a.Kind == machine.ListAnswered && a.Fault.OK() }

func permanent(code int) bool {
	return code == http.StatusUnauthorized || code == http.StatusForbidden || code == http.StatusNotFound
}

func (r *recorder) cannotList(fault machine.Fault) error {
	hint := ""
	if fault.Code == http.StatusForbidden && r.req.Resource.Namespaced && r.req.Namespace == "" {
		hint = "; if you have access to only one namespace, specify it with -n"
	}
	return fmt.Errorf("cannot list %s: %s%s", r.req.Resource, fault.Text, hint)
}

// commit writes the trace lines that a response caused, if they fit, and applies it to the saved state.
func (r *recorder) commit(out *output, a feed.Answer, lines []byte) error {
	switch {
	case out.size == 0 && len(lines) > r.limit*3/4: // the rest is reserved for changes
		return errTooLarge
	case out.size+len(lines) > r.limit:
		if isList(a) {
			r.objects = nil // the saved state is out of date
		}
		return errFull
	case isList(a):
		r.objects, r.rv = make(map[string]*cluster.Object, len(a.List)), a.RV
		for _, o := range a.List {
			r.objects[o.Key()] = o
		}
	case a.Obj != nil:
		r.objects[a.Obj.Key()], r.rv = a.Obj, a.RV
		if a.Type == trace.WatchDeleted {
			delete(r.objects, a.Obj.Key())
		}
	}
	return out.write(lines)
}

// snapshot returns the saved state as the response to a LIST.
func (r *recorder) snapshot(gen uint32) feed.Answer {
	a := feed.Answer{Kind: machine.ListAnswered, Gen: gen, RV: r.rv}
	for _, key := range slices.Sorted(maps.Keys(r.objects)) {
		a.List = append(a.List, r.objects[key].Clone())
	}
	return a
}
