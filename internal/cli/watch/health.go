package watch

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/watchfile"
	"github.com/informerscope/informerscope/server/execplugin"
	"github.com/informerscope/informerscope/server/gate"
)

const (
	// A watch works once it has sent an event or stayed open for minWorking.
	minWorking = time.Second
	// maxFailures is the number of failed attempts in a row that are reported. Fewer lose nothing, because
	// the watch resumes.
	maxFailures = 3
	// lastChecks limits the requests that are made after the watch has ended.
	lastChecks = 5 * time.Second
	// wholeCluster is the subject of a notice about the credentials.
	wholeCluster = "the cluster"
)

var (
	errClosed      = errors.New("the API server ends the watch at once")
	errNoWatch     = errors.New("no watch worked at the end")
	errUnavailable = errors.New("its API is unavailable")
	errNoNamespace = errors.New("it does not exist")
)

// notifyNeeded reports a loss. If needed is set, --fail-on fails for as long as the loss lasts.
func (w *watcher) notifyNeeded(needed bool, reason, subject string, err error) {
	w.mark(watchfile.Mark{Notice: &changes.Notice{Reason: reason, Subject: subject, Detail: describe(err), Needed: needed}})
}

// isNeeded reports whether a check must fail if an error keeps a resource from being watched. Without
// named resources, the user asks for what the cluster allows and serves, which leaves out an aggregated
// API that is unavailable.
func (w *watcher) isNeeded(err error) bool {
	refused := errors.Is(err, gate.ErrForbidden) || errors.Is(err, gate.ErrNotWatchable)
	absent := errors.Is(err, gate.ErrNotFound) || errors.Is(err, gate.ErrUnreachable) || errors.Is(err, gate.ErrGroupUnavailable)
	return len(w.names) > 0 || !refused && !absent
}

// isDown reports whether the API server as a whole is unreachable. It asks at most once per pause.
func (w *watcher) isDown(ctx context.Context) bool {
	w.probing.Lock()
	defer w.probing.Unlock()
	if time.Since(w.probed) > minPause {
		w.probe(ctx)
		w.probed = time.Now()
	}
	return w.isCutOff()
}

func (w *watcher) probe(ctx context.Context) {
	err := w.get(ctx, "/version")
	p, _ := errors.AsType[*gate.Problem](err)
	switch {
	case err == nil, errors.Is(err, gate.ErrThrottled): // a server that throttles is there
		w.reached()
	case errors.Is(ctx.Err(), context.Canceled):
	case execplugin.IsProblem(p):
		if !w.signedOut.Swap(true) {
			w.notifyNeeded(true, changes.NoticeFailed, wholeCluster, errors.New(p.Text+"; "+p.Next))
		}
	case !w.down.Swap(true):
		w.notifyNeeded(true, changes.NoticeUnreachable, "", err)
	}
}

// isCutOff reports whether the latest probe failed.
func (w *watcher) isCutOff() bool { return w.down.Load() || w.signedOut.Load() }

// reached notes that the API server has answered.
func (w *watcher) reached() {
	if w.down.Swap(false) {
		w.notify(changes.NoticeResumed, "", nil)
	}
	if w.signedOut.Swap(false) {
		w.notify(changes.NoticeRecovered, wholeCluster, nil)
	}
}

// get makes a request and returns only its error.
func (w *watcher) get(ctx context.Context, path string) error {
	ctx, cancel := context.WithTimeout(ctx, min(maxPause, w.cluster.RequestTimeout()))
	defer cancel()
	body, err := w.cluster.Open(ctx, path, nil, "application/json")
	if err == nil {
		body.Close()
	}
	return err
}

// checkNamespace reports a namespace that does not exist, because the API server accepts a watch of any
// name. It reports nothing if the user may not read the namespace.
func (w *watcher) checkNamespace(ctx context.Context) {
	err := w.get(ctx, "/api/v1/namespaces/"+w.namespace)
	switch {
	case err == nil:
		w.foundNamespace()
	case errors.Is(err, gate.ErrNotFound) && !w.noNamespace.Swap(true):
		w.notifyNeeded(true, changes.NoticeFailed, "namespace "+w.namespace, errNoNamespace)
	}
}

// foundNamespace notes that the namespace exists. A test can create it after the watch has started.
func (w *watcher) foundNamespace() {
	if w.noNamespace.Swap(false) {
		w.notify(changes.NoticeRecovered, "namespace "+w.namespace, nil)
	}
}

// finish reports the state at the end. It checks the API server, and the faults that may have ended since the
// last attempt. Call it after all watches have stopped.
func (w *watcher) finish() {
	ctx, cancel := context.WithTimeout(context.Background(), lastChecks)
	defer cancel()
	// A watch stays open and silent while its server hangs or shuts down, so always ask.
	w.probe(ctx)
	if w.isCutOff() {
		return
	}
	if w.noNamespace.Load() {
		w.checkNamespace(ctx)
	}
	var followers []*follower
	for f := range w.stopped.Range {
		followers = append(followers, f.(*follower))
	}
	slices.SortFunc(followers, func(a, b *follower) int { return cmp.Compare(a.resource.String(), b.resource.String()) })
	working := false
	for _, f := range followers {
		neverWorked := f.failures > 0 && !f.worked
		if neverWorked || f.cutOff {
			f.reportFailure()
		}
		working = working || !f.reported
	}
	if !working && len(w.names) == 0 {
		w.notifyNeeded(true, changes.NoticeFailed, "any resource", errNoWatch)
	}
}

// works notes that the current watch works.
func (f *follower) works() {
	if f.reported {
		f.notify(changes.NoticeRecovered, f.resource.String(), nil)
	}
	f.worked, f.reported, f.failures = true, false, 0
}

// reportFailure reports the latest error, unless an earlier one still stands.
func (f *follower) reportFailure() {
	if f.reported {
		return
	}
	f.reported = true
	reason := f.failure
	if errors.Is(reason, gate.ErrUnreachable) { // the probe got through, so it is not the whole API server
		reason = errUnavailable
	}
	f.notifyNeeded(f.isNeeded(f.failure), changes.NoticeFailed, f.resource.String(), reason)
}
