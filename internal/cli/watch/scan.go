package watch

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/time/rate"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/watchfile"
	"github.com/informerscope/informerscope/internal/kube/rawjson"
	"github.com/informerscope/informerscope/server/gate"
)

const (
	// The scan sends one request at a time, and at most scanRate per second.
	scanRate     = 10
	scanPageSize = 250
	maxThrottled = 3 // attempts for one page
)

var errContinueExpired = errors.New("the list's continue token expired (410)")

// scanner holds what the scans of all resources share. A watch does not report a deletion that was already
// stuck when it started, so a scan lists the metadata of each resource once.
type scanner struct {
	needed  bool // --fail-on asks about stuck deletions
	limiter *rate.Limiter
	turn    chan struct{} // has an element while a resource is scanned

	pending, objects atomic.Int64 // resources that are not finished, and objects that were read
}

func newScanner(needed bool) *scanner {
	return &scanner{needed: needed, limiter: rate.NewLimiter(scanRate, 1), turn: make(chan struct{}, 1)}
}

// progress describes the running scans. It returns "" if there are none, or if s is nil.
func (s *scanner) progress() string {
	if s == nil || s.pending.Load() == 0 {
		return ""
	}
	return fmt.Sprintf("scanning for stuck deletions: %s objects read, %s left", explain.Count(int(s.objects.Load())), cli.Count(int(s.pending.Load()), "resource"))
}

// scan is the scan of one resource. It runs while the resource's watch is open.
type scan struct {
	*follower
	cancel context.CancelFunc

	mu sync.Mutex // it is held while the scan emits an entry
	// reported holds the objects that the watch has reported since the list began. A page can be older than
	// such an event. It is nil while there is no list.
	reported map[changes.Ref]bool
}

func (f *follower) markScan(reason string, err error) {
	needed := f.scanner.needed && (reason == changes.ScanPending || reason == changes.ScanFailed && f.isNeeded(err))
	f.mark(watchfile.Mark{Scan: &changes.Notice{Reason: reason, Subject: f.resource.String(), Detail: describe(err), Needed: needed}})
}

// startScan scans the resource in the background. An empty resource needs no request.
func (f *follower) startScan(ctx context.Context) {
	if f.empty {
		f.markScan(changes.ScanDone, nil)
		return
	}
	ctx, cancel := context.WithCancel(ctx)
	s := &scan{follower: f, cancel: cancel}
	f.scan = s
	f.markScan(changes.ScanPending, nil)
	f.scanner.pending.Add(1)
	f.running.Go(func() {
		defer f.scanner.pending.Add(-1)
		defer cancel()
		err := s.list(ctx)
		s.mu.Lock()
		defer s.mu.Unlock()
		s.reported = nil
		switch {
		case ctx.Err() != nil: // it stays pending
		case err != nil:
			f.markScan(changes.ScanFailed, err)
		default:
			f.markScan(changes.ScanDone, nil)
		}
	})
}

// stop ends a scan, which can be nil. After it returns, the scan emits nothing.
func (s *scan) stop() {
	if s != nil {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.cancel()
	}
}

// supersede makes a scan, which can be nil, ignore an object. Call it before the object's event is emitted.
func (s *scan) supersede(ref changes.Ref) {
	if s == nil {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.reported != nil {
		s.reported[ref] = true
	}
}

func (s *scan) list(ctx context.Context) error {
	select {
	case s.scanner.turn <- struct{}{}:
		defer func() { <-s.scanner.turn }()
	case <-ctx.Done():
		return ctx.Err()
	}
	s.mu.Lock()
	s.reported = map[changes.Ref]bool{}
	s.mu.Unlock()
	query := s.narrow(url.Values{"limit": {strconv.Itoa(scanPageSize)}})
	if s.selector != "" {
		query.Set("labelSelector", s.selector)
	}
	for {
		var page struct {
			Metadata metav1.ListMeta
			Items    []scannedItem
		}
		if err := s.request(ctx, s.path(), query, s.listFormat(), &page); errors.Is(err, gate.ErrExpired) {
			return errContinueExpired
		} else if err != nil {
			return err
		}
		for _, item := range page.Items {
			if err := s.keep(ctx, item); err != nil {
				return err
			}
		}
		if s.scanner.objects.Add(int64(len(page.Items))); page.Metadata.Continue == "" {
			return nil
		}
		query.Set("continue", page.Metadata.Continue)
	}
}

// scannedItem is an object with only its metadata, or nil unless the object is being deleted.
type scannedItem []byte

// UnmarshalJSON implements json.Unmarshaler.
func (item *scannedItem) UnmarshalJSON(raw []byte) error {
	if !bytes.Contains(raw, []byte(`"deletionTimestamp"`)) {
		return nil
	}
	compact, _ := rawjson.Compact(raw) // the decoder has checked it
	if meta := rawjson.Lookup(compact, "metadata"); rawjson.StartsWith(rawjson.Lookup(meta, "deletionTimestamp"), '"') {
		*item = fmt.Appendf(nil, `{"metadata":%s}`, meta)
	}
	return nil
}

// keep emits an item that is being deleted.
func (s *scan) keep(ctx context.Context, item scannedItem) error {
	if item == nil {
		return nil
	}
	object, err := changes.ParseObject(item, s.kind)
	if err != nil || !s.includes(object.Ref.Name) {
		return err
	}
	if s.resource.String() == "namespaces" { // its conditions say what blocks it
		var whole json.RawMessage
		if s.request(ctx, s.path()+"/"+object.Ref.Name, nil, "application/json", &whole) == nil {
			if namespace, err := changes.ParseObject(whole, s.kind); err == nil {
				object = namespace
			}
		}
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if ctx.Err() == nil && !s.reported[object.Ref] {
		s.emit(watchfile.Entry{Event: changes.Event{Type: changes.TypeScanned, At: time.Now(), Object: object}})
	}
	return nil
}

// request decodes one response. It waits for the rate limit, and for as long as the API server asks.
func (s *scan) request(ctx context.Context, path string, query url.Values, accept string, into any) error {
	for attempt := 1; ; attempt++ {
		if err := s.scanner.limiter.Wait(ctx); err != nil {
			return err
		}
		err := s.decode(ctx, path, query, accept, into)
		if pause := throttledFor(err); pause == 0 || attempt == maxThrottled || !sleep(ctx, pause) {
			return err
		}
	}
}
