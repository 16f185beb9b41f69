package record

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/informerscope/informerscope/core/cluster"
	"github.com/informerscope/informerscope/core/machine"
	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/watchtrace"
	"github.com/informerscope/informerscope/internal/screen/live/feed"
	"github.com/informerscope/informerscope/server/gate"
)

const (
	idle = 20 * time.Second
	// minTraceBytes is a lower bound on the trace lines that one listed object causes, without its body.
	minTraceBytes = 500
)

// follower sends a simulated controller's requests to the cluster. One goroutine owns the World and
// receives the responses through in.
type follower struct {
	*recorder
	world  *sim.World
	in     chan feed.Answer
	failed chan error // ends the recording
	open   map[uint32]context.CancelFunc
}

// pump carries the World's questions out.
func (f *follower) pump(ctx context.Context) {
	for _, e := range f.world.Effects() {
		switch e.Kind {
		case "cancel":
			if end := f.open[e.Gen]; end != nil {
				end()
				delete(f.open, e.Gen)
			}
		case "list":
			inner, end := context.WithCancel(ctx)
			f.open[e.Gen] = end
			go f.list(inner, e.Gen, e.RV)
		case "watch":
			inner, end := context.WithCancel(ctx)
			f.open[e.Gen] = end
			go f.watch(inner, e.Gen, e.RV)
		}
	}
}

func (f *follower) say(ctx context.Context, a feed.Answer) bool {
	if ctx.Err() != nil {
		return false
	}
	select {
	case f.in <- a:
		return true
	case <-ctx.Done():
		return false
	}
}

func (f *follower) list(ctx context.Context, gen uint32, rv string) {
	req := f.req
	req.Query.ResourceVersion = rv
	body, err := f.source.List(ctx, req)
	if err != nil {
		code, status := refusal(err, req)
		a, _ := feed.Listed(gen, code, status, err.Error()) // a refusal always reads
		f.say(ctx, a)
		return
	}
	a, err := f.decodeList(body.JSON())
	if err != nil {
		f.fail(err)
		return
	}
	a.Gen = gen
	f.say(ctx, a)
}

func (f *follower) fail(err error) {
	select {
	case f.failed <- err:
	default: // an earlier error is already ending the recording
	}
}

func (f *follower) decodeList(data []byte) (a feed.Answer, err error) {
	if len(data) > f.limit {
		return a, errTooLarge
	}
	var list struct {
		Metadata struct{ ResourceVersion string }
		Items    []json.RawMessage
	}
	if err := json.Unmarshal(data, &list); err != nil {
		return a, fmt.Errorf("cannot read the list: %w", err)
	}
	if len(list.Items)*minTraceBytes > f.limit {
		return a, errTooLarge
	}
	a = feed.Answer{Kind: machine.ListAnswered, RV: list.Metadata.ResourceVersion}
	for i, raw := range list.Items {
		o, err := f.decodeObject(raw)
		if err != nil {
			return a, fmt.Errorf("cannot read item %d of the list: %w", i+1, err)
		}
		a.List = append(a.List, o)
	}
	return a, nil
}

func (f *follower) decodeEvent(line []byte) (a feed.Answer, err error) {
	var event struct {
		Type   string
		Object json.RawMessage
	}
	if err := json.Unmarshal(line, &event); err != nil {
		return a, err
	}
	kind := int64(slices.Index(trace.WatchNames[:], event.Type))
	if kind < trace.WatchAdded || kind > trace.WatchDeleted {
		a, _, err = feed.DecodeEvent(line)
		return a, err
	}
	o, err := f.decodeObject(event.Object)
	if err != nil {
		return a, err
	}
	return feed.Answer{Kind: machine.WatchEvent, Type: kind, Obj: o, RV: o.RV}, nil
}

func (f *follower) decodeObject(raw []byte) (*cluster.Object, error) {
	raw, err := f.mask.Object(raw)
	if err != nil {
		return nil, err
	}
	o, err := watchtrace.Object(raw)
	if err == nil && o.Body == "" {
		f.log.Warn("object too large: recording only its name, UID, resourceVersion and node", "key", o.Key(), "bytes", len(raw), "limit", watchtrace.MaxBody)
	}
	return o, err
}

func (f *follower) watch(ctx context.Context, gen uint32, rv string) {
	req := f.req
	req.Query = gate.Query{Watch: true, AllowWatchBookmarks: true, ResourceVersion: rv, LabelSelector: req.Query.LabelSelector}
	s, err := f.source.Watch(ctx, req)
	if err != nil {
		code, status := refusal(err, req)
		f.say(ctx, feed.Refused(gen, code, status))
		return
	}
	defer s.Close()
	if !f.say(ctx, feed.Opened(gen)) {
		return
	}
	for {
		ev, err := s.Next(ctx, idle)
		if err != nil {
			if ctx.Err() == nil || errors.Is(err, io.EOF) {
				f.say(ctx, feed.Closed(gen))
			}
			return
		}
		if len(bytes.TrimSpace(ev.Line)) == 0 {
			continue
		}
		a, err := f.decodeEvent(ev.Line)
		if err != nil {
			f.log.Warn("skipping an unreadable watch event", "err", err)
			continue
		}
		if a.Gen = gen; !f.say(ctx, a) || ev.Last {
			return
		}
	}
}

// refusal is an error as it goes over the wire.
func refusal(err error, req gate.Request) (code int, status []byte) {
	var p *gate.Problem
	if !errors.As(err, &p) {
		p = gate.ErrInternal
	}
	return p.Code, p.JSON(req.Resource.Resource)
}
