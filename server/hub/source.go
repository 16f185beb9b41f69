package hub

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"sync"
	"syscall"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"

	"github.com/informerscope/informerscope/server/gate"
)

const (
	silence   = 90 * time.Second // without a byte, bookmarks included, a watch is taken for dead
	askAgain  = 30 * time.Second // after an answer that will not soon be another: 403, 404
	atOnce    = time.Second      // a watch that ends so soon without a word was none
	probation = 5 * time.Second  // how long a quiet watch must last to clear the error of the previous watch
	endless   = 10 * time.Second // after one, so that a cluster which does nothing but open and close is asked thrice in it
)

// source is the cluster as a Reflector wants it, for one history of it.
type source struct {
	feed *feed

	mu      sync.Mutex
	hold    time.Time // nothing is asked before
	listed  bool
	watched bool
	failing bool // the last watch failed, and no watch has worked since
}

// objectList is a page of a list, as a Reflector reads it.
type objectList struct {
	metav1.TypeMeta
	metav1.ListMeta
	Items []*Object
}

// DeepCopyObject implements runtime.Object.
func (l *objectList) DeepCopyObject() runtime.Object { copied := *l; return &copied }

// List implements cache.Lister.
func (s *source) List(o metav1.ListOptions) (runtime.Object, error) {
	return s.ListWithContext(context.Background(), o)
}

// Watch implements cache.Watcher.
func (s *source) Watch(o metav1.ListOptions) (watch.Interface, error) {
	return s.WatchWithContext(context.Background(), o)
}

// ListWithContext implements cache.ListerWithContext.
func (s *source) ListWithContext(ctx context.Context, o metav1.ListOptions) (runtime.Object, error) {
	return untilAccepted(ctx, s.feed, func() (runtime.Object, error) { return s.tryList(ctx, o) })
}

// tryList requests a page once. The first list is asked for at the version that a
// client stands at, if one does: it need not list again because we were started anew.
func (s *source) tryList(ctx context.Context, o metav1.ListOptions) (runtime.Object, error) {
	f := s.feed
	from := ListFrom{RV: o.ResourceVersion, Limit: o.Limit, Continue: o.Continue, cache: f}
	page, err := Page{}, error(gate.ErrExpired)
	if err := s.wait(ctx); err != nil {
		return nil, err
	}
	if !s.listed && f.begin != "" {
		page, err = s.list(ctx, "list", ListFrom{RV: f.begin, Exact: true})
	}
	if s.listed = true; err != nil {
		page, err = s.list(ctx, "list", from)
	}
	f.begin = ""
	if err != nil {
		return nil, s.failed(ctx, err, false)
	}
	f.mu.Lock()
	f.form = page.Form
	f.mu.Unlock()
	return &objectList{ListMeta: metav1.ListMeta{ResourceVersion: page.RV, Continue: page.Continue}, Items: page.Items}, nil
}

// list asks for a page, and counts that.
func (s *source) list(ctx context.Context, verb string, from ListFrom) (Page, error) {
	page, err := s.feed.hub.up.List(ctx, s.feed.what, from)
	s.feed.hub.counts.asked(ctx, verb, s.feed.what.Resource.String(), err)
	page.Items = s.feed.hub.masking.page(page.Items, from)
	return page, err
}

// WatchWithContext implements cache.WatcherWithContext.
func (s *source) WatchWithContext(ctx context.Context, o metav1.ListOptions) (watch.Interface, error) {
	if err := s.wait(ctx); err != nil {
		return nil, err
	}
	if s.watched {
		// Who does not answer this will not open a watch either, and is asked once.
		turned, err := untilAccepted(ctx, s.feed, func() (bool, error) {
			turned, err := s.turned(ctx)
			if err != nil {
				err = s.failed(ctx, err, true)
			}
			return turned, err
		})
		switch {
		case turned:
			return nil, context.Canceled
		case err != nil:
			return nil, err
		}
	}
	s.watched = true
	inner, cancel := context.WithCancel(ctx)
	from, err := s.feed.hub.up.Watch(inner, s.feed.what, o.ResourceVersion)
	s.feed.hub.counts.asked(ctx, "watch", s.feed.what.Resource.String(), err)
	if err != nil {
		cancel()
		return nil, s.failed(ctx, err, false)
	}
	if !s.isFailing() {
		s.feed.failed(nil)
	}
	w := &watching{source: s, from: from, ctx: inner, cancel: cancel, events: make(chan watch.Event)}
	go w.run()
	return w, nil
}

// wait lets the time pass that the cluster asked for.
func (s *source) wait(ctx context.Context) error {
	s.mu.Lock()
	rest := time.Until(s.hold)
	s.mu.Unlock()
	if rest <= 0 {
		return nil
	}
	select {
	case <-time.After(rest):
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// pause lets nothing be asked for a while.
func (s *source) pause(d time.Duration) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if until := time.Now().Add(d); until.After(s.hold) {
		s.hold = until
	}
}

func (s *source) isFailing() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.failing
}

// setFailing records whether watches are failing, and returns the previous value.
func (s *source) setFailing(failing bool) (was bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	was, s.failing = s.failing, failing
	return was
}

// failed records err and converts it for the Reflector, which backs off and then relists, or watches
// again after a 429. If resume is set, the API server is down as a whole. That is reported as a
// refused connection, after which the Reflector also watches again without a relist.
func (s *source) failed(ctx context.Context, err error, resume bool) error {
	var p *gate.Problem
	if !errors.As(err, &p) {
		if ctx.Err() == nil {
			s.feed.failed(gate.ErrInternal)
			s.feed.hub.log.Error("list or watch failed", "resource", s.feed.what.Resource.String(), "err", err)
		}
		return err
	}
	if p.Reason == gate.ErrCredentials.Reason { // also a credential plugin's failure
		s.feed.hub.barred.Store(false)
	}
	pause := time.Duration(p.RetryAfter) * time.Second
	switch p.Code {
	case http.StatusNotFound:
		s.feed.forget(p)
		pause = askAgain
	case http.StatusForbidden, http.StatusMethodNotAllowed:
		pause = askAgain
		fallthrough
	default:
		s.feed.failed(p)
	}
	if p.ID != gate.ErrThrottled.ID && p.Code >= http.StatusInternalServerError {
		pause = 0 // the Reflector has its own, which grows
	}
	s.pause(pause)
	if resume && (p.Code >= http.StatusInternalServerError || p.Code == http.StatusTooManyRequests) {
		return fmt.Errorf("%w: %w", p, syscall.ECONNREFUSED)
	}
	return &apierrors.StatusError{ErrStatus: p.Status(s.feed.what.Resource.Resource, "")}
}

// guard looks now and then whether the cluster's history is still the one we follow. While the cluster
// cannot be read, whoever opens the next watch looks.
func (s *source) guard(ctx context.Context) {
	tick := time.NewTicker(s.feed.hub.sentinel)
	defer tick.Stop()
	for {
		select {
		case <-tick.C:
			if s.feed.well() {
				_, _ = s.turned(ctx) // an error says nothing of the history
			}
		case <-ctx.Done():
			return
		}
	}
}

// turned reports whether the cluster is another, or went back to an older version as one does that was
// restored from a backup; then it ends this history. A watch would wait for ever for the versions to come.
// An error is one for which a watch cannot be opened either.
func (s *source) turned(ctx context.Context) (bool, error) {
	f := s.feed
	f.mu.Lock()
	synced, at := f.synced, f.rv
	f.mu.Unlock()
	if !synced {
		return false, nil
	}
	page, err := s.list(ctx, "look", ListFrom{Limit: 1})
	var p *gate.Problem
	switch {
	case errors.As(err, &p) && (p.Code == http.StatusTooManyRequests || p.Code >= http.StatusInternalServerError):
		return false, err
	case err == nil && number(page.RV) < at:
		f.hub.log.Warn("the cluster's resourceVersion decreased; relisting", "resource", f.what.Resource.String(), "was", at, "is", page.RV)
		f.turn(ctx)
		return true, nil
	}
	return f.hub.another(ctx), nil
}
