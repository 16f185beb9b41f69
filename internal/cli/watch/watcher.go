package watch

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/time/rate"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/informerscope/informerscope/internal/cli/clusterflags"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/watchfile"
	"github.com/informerscope/informerscope/server/gate"
	"github.com/informerscope/informerscope/server/upstream"
)

const (
	// At most startBurst watches start at once, and then startRate per second.
	startRate  = 20
	startBurst = 50

	watchTimeout = 30 * time.Minute // after which the API server ends a watch, and it resumes
	watchGrace   = 30 * time.Second // after which the client ends it
	minPause     = 500 * time.Millisecond
	maxPause     = 8 * time.Second
	maxWarmUps   = 3 // attempts

	metadataList = "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1"
	metadataOnly = "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1"
)

// watcher follows resources from their current resourceVersion, without keeping a list of their objects.
type watcher struct {
	scope
	cluster         *upstream.Cluster
	connection      clusterflags.Connection // for the kubectl commands in errors
	emit            func(watchfile.Entry)   // called concurrently
	rediscoverEvery time.Duration
	scanner         *scanner // nil skips the scan
	// metadataSuffices is set if the objects' metadata is enough for --fail-on.
	metadataSuffices bool

	identified sync.Once
	proxy      *gate.Info // nil unless the server is "informerscope serve"

	limiter     *rate.Limiter
	running     sync.WaitGroup
	active      sync.Map     // of resource names; a forbidden resource stays, so it is not tried again
	stopped     sync.Map     // of the *follower values that ran until the end
	open        atomic.Int64 // watches
	lost        atomic.Bool  // a resource disappeared since the last discovery
	down        atomic.Bool  // the API server is unreachable
	signedOut   atomic.Bool  // the exec credential plugin gives no credentials
	listed      atomic.Bool  // some list has succeeded
	noNamespace atomic.Bool  // the namespace does not exist

	probing sync.Mutex
	probed  time.Time
}

func newWatcher(cluster *upstream.Cluster, s scope, emit func(watchfile.Entry)) *watcher {
	return &watcher{scope: s, cluster: cluster, emit: emit, rediscoverEvery: rediscoverEvery, limiter: rate.NewLimiter(startRate, startBurst)}
}

func (w *watcher) mark(m watchfile.Mark) { w.emit(watchfile.Marked(time.Now(), m)) }

func (w *watcher) notify(reason, subject string, err error) {
	w.notifyNeeded(false, reason, subject, err)
}

func describe(err error) string {
	if p, ok := errors.AsType[*gate.Problem](err); ok {
		return p.Text
	}
	if err == nil {
		return ""
	}
	return err.Error()
}

// launch follows a resource unless it already does. It calls started with the result of the first attempt.
func (w *watcher) launch(ctx context.Context, t target, started func(error)) {
	r := t.resource
	if _, known := w.active.LoadOrStore(r.String(), true); !known {
		f := &follower{watcher: w, target: t, kind: changes.Type{APIVersion: r.APIVersion(), Kind: r.Kind}, started: started}
		w.running.Go(func() { f.run(ctx) })
	}
}

// follower follows one resource.
type follower struct {
	*watcher
	target
	kind     changes.Type
	version  string // to resume from; "" if a current one is needed
	started  func(error)
	attempts int
	failure  error // of the latest attempt that failed
	failures int   // since a watch last worked
	reported bool  // a notice says that the resource is not watched
	cutOff   bool  // the API server was unreachable, and no watch has opened since
	worked   bool  // some watch has worked
	// opened is set once a watch has opened. A refusal is then retried like any other error, because an API
	// server that has just restarted may not have loaded its RBAC rules yet.
	opened bool

	empty   bool  // the resource had no objects at the latest list
	scanned bool  // a scan has started since then
	scan    *scan // the latest one, or nil
}

func (f *follower) run(ctx context.Context) {
	for pause := minPause; f.limiter.Wait(ctx) == nil; pause = min(2*pause, maxPause) {
		began := time.Now()
		err := f.follow(ctx)
		if ctx.Err() != nil {
			break
		}
		again := true
		if !f.isWarmingUp(err) {
			again = f.handle(ctx, err)
			f.report(err)
		}
		if time.Since(began) > maxPause {
			pause = minPause
		}
		if !again {
			return
		}
		sleep(ctx, max(pause, throttledFor(err)))
	}
	f.stopped.Store(f, true)
}

// throttledFor returns how long the API server asked the client to wait, or 0.
func throttledFor(err error) time.Duration {
	if p, ok := errors.AsType[*gate.Problem](err); ok && p.ID == gate.ErrThrottled.ID {
		return time.Duration(p.RetryAfter) * time.Second
	}
	return 0
}

// isWarmingUp reports whether an error is one of the first refusals of a resource that nobody has read
// yet. The API server answers 429 until it has filled the resource's watch cache.
func (f *follower) isWarmingUp(err error) bool {
	f.attempts++
	return throttledFor(err) > 0 && !f.opened && f.attempts <= maxWarmUps
}

func (f *follower) report(err error) {
	if f.started != nil {
		f.started(err)
		f.started = nil
	}
}

// handle reports why a watch ended, and returns whether to try again.
func (f *follower) handle(ctx context.Context, err error) (again bool) {
	name := f.resource.String()
	switch {
	case err == nil:
		return true
	case errors.Is(err, gate.ErrForbidden) && !f.opened:
		f.notifyNeeded(f.isNeeded(err), changes.NoticeForbidden, name, nil)
		return false
	case errors.Is(err, gate.ErrNotWatchable):
		f.notifyNeeded(f.isNeeded(err), changes.NoticeFailed, name, err)
		return false
	case errors.Is(err, gate.ErrNotFound):
		f.notifyNeeded(f.isNeeded(err), changes.NoticeDisappeared, name, nil)
		f.scan.stop()
		f.mark(watchfile.Mark{Gap: &f.kind})
		if f.scan != nil {
			f.markScan(changes.ScanDone, nil) // its objects are gone
		}
		f.active.Delete(name)
		f.lost.Store(true)
		return false
	case errors.Is(err, gate.ErrExpired), errors.Is(err, gate.ErrTooLarge):
		f.scan.stop()
		f.version, f.scanned = "", false // a deletion can start or end in the gap
		f.mark(watchfile.Mark{Gap: &f.kind, Notice: &changes.Notice{Reason: changes.NoticeGap, Subject: name}})
	case f.isDown(ctx):
		f.failure, f.cutOff = err, true
		return true
	}
	f.failure = err
	f.failures++
	if f.failures >= maxFailures || !f.opened {
		f.reportFailure()
	}
	return true
}

func (f *follower) path() string {
	if f.namespace != "" && f.resource.Namespaced {
		return f.resource.Root() + "/namespaces/" + f.namespace + "/" + f.resource.Resource
	}
	return f.resource.Root() + "/" + f.resource.Resource
}

// currentVersion asks for a list of one item. It leaves the label selector out, because the API server would
// search the whole collection for a match.
func (f *follower) currentVersion(ctx context.Context) (string, error) {
	var list struct {
		Metadata metav1.ListMeta
		Items    []struct{}
	}
	if err := f.decode(ctx, f.path(), f.narrow(url.Values{"limit": {"1"}}), f.listFormat(), &list); err != nil {
		return "", err
	}
	if list.Metadata.ResourceVersion == "" {
		return "", gate.ErrNotWatchable
	}
	f.listed.Store(true)
	f.empty = len(list.Items) == 0 && list.Metadata.Continue == ""
	return list.Metadata.ResourceVersion, nil
}

// listFormat returns the Accept header of a list.
func (f *follower) listFormat() string {
	if f.mustAskForMetadata() {
		return metadataList
	}
	return metadataList + ",application/json" // not every aggregated API can send metadata alone
}

// decode makes a request and decodes the response.
func (w *watcher) decode(ctx context.Context, path string, query url.Values, accept string, into any) error {
	ctx, cancel := context.WithTimeout(ctx, w.cluster.RequestTimeout())
	defer cancel()
	body, err := w.cluster.Open(ctx, path, query, accept)
	if err != nil {
		return err
	}
	defer body.Close()
	if json.NewDecoder(body).Decode(into) != nil {
		return gate.ErrIncomplete
	}
	return nil
}

// mustAskForMetadata reports whether a plain request would return a Secret's data. The proxy refuses a request for
// metadata, and serves Secrets only if it serves nothing else of any object.
func (f *follower) mustAskForMetadata() bool {
	return f.resource.String() == "secrets" && (f.proxy == nil || !f.proxy.MetadataOnly)
}

// follow runs one watch. It returns nil if the watch worked and the API server ended it normally.
func (f *follower) follow(ctx context.Context) (err error) {
	if f.version == "" {
		if f.version, err = f.currentVersion(ctx); err != nil {
			return err
		}
	}
	watching, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	deadline := time.AfterFunc(f.cluster.RequestTimeout(), func() { cancel(gate.ErrSlow) })
	defer deadline.Stop()
	query := url.Values{"watch": {"true"}, "allowWatchBookmarks": {"true"}, "resourceVersion": {f.version}, "timeoutSeconds": {strconv.Itoa(int(watchTimeout.Seconds()))}}
	if f.selector != "" {
		query.Set("labelSelector", f.selector)
	}
	accept := "application/json"
	if f.mustAskForMetadata() {
		accept = metadataOnly
	}
	body, err := f.cluster.Open(watching, f.path(), f.narrow(query), accept)
	if err != nil {
		return err
	}
	defer body.Close()
	deadline.Reset(watchTimeout + watchGrace)
	f.open.Add(1)
	defer f.open.Add(-1)
	f.reached()
	if !f.opened && f.selector == "" && len(f.only) == 0 { // a selector can hide an owner's changes
		f.mark(watchfile.Mark{Watching: &f.kind})
	}
	if f.scanner != nil && !f.scanned {
		f.startScan(ctx)
	}
	f.opened, f.cutOff, f.scanned = true, false, true
	f.report(nil)

	var settled sync.Once
	works := func() { settled.Do(f.works) }
	defer time.AfterFunc(minWorking, works).Stop()
	err = f.read(body, works)
	settled.Do(func() { err = cmp.Or(err, errClosed) }) // this also waits for the timer's call
	return err
}

// read passes a watch's events on. It calls works for each one that is not an error.
func (f *follower) read(body io.Reader, works func()) error {
	var event struct {
		Type   string
		Object json.RawMessage
	}
	for dec := json.NewDecoder(body); ; works() {
		if err := dec.Decode(&event); err == io.EOF {
			return nil
		} else if err != nil {
			return gate.ErrIncomplete
		}
		switch event.Type {
		case changes.TypeAdded, changes.TypeModified, changes.TypeDeleted:
			object, err := history.ParseDecoded(event.Object, f.kind)
			if err != nil {
				f.notifyNeeded(true, changes.NoticeFailed, f.resource.String(), err)
				continue
			}
			f.version = object.Version()
			if f.resource.Namespaced {
				f.foundNamespace()
			}
			if !f.includes(object.Ref.Name) {
				continue
			}
			f.scan.supersede(object.Ref)
			f.emit(watchfile.Entry{Event: changes.Event{Type: event.Type, At: time.Now(), Object: object}})
		case "BOOKMARK":
			var bookmark metav1.PartialObjectMetadata
			if json.Unmarshal(event.Object, &bookmark) == nil && bookmark.ResourceVersion != "" {
				f.version = bookmark.ResourceVersion
			}
		case "ERROR":
			return statusError(event.Object)
		}
	}
}

func statusError(raw []byte) error {
	var status metav1.Status
	switch {
	case json.Unmarshal(raw, &status) != nil:
		return gate.ErrNotKubernetes
	case status.Code == http.StatusGone:
		return gate.ErrExpired
	case status.Code == http.StatusGatewayTimeout: // the version is from before a restore
		return gate.ErrTooLarge
	}
	return errors.New(status.Message)
}

// sleep waits for d, and reports whether ctx is still running.
func sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-time.After(d):
		return true
	case <-ctx.Done():
		return false
	}
}
