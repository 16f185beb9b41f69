package changes

import (
	"maps"
	"slices"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

// The states of the scan for stuck deletions. Each is the reason of a Notice whose subject is one resource.
const (
	ScanSkipped = "scan-skipped" // it has no subject
	ScanPending = "scan-pending"
	ScanFailed  = "scan-failed"
	ScanDone    = "scan-done"
)

// maxUnscanned limits the resources whose scan is not done.
const maxUnscanned = 5000

// NoteScan takes the state of one resource's scan. Any state but ScanDone is a notice in the Summary.
func (t *Tracker) NoteScan(n Notice) {
	if t.unscanned == nil {
		t.unscanned = map[string]Notice{}
	}
	n.Subject, n.Detail = history.Clip(n.Subject, maxDetail), history.Clip(n.Detail, maxDetail)
	delete(t.unscanned, n.Subject)
	if n.Reason != ScanDone && len(t.unscanned) < maxUnscanned {
		t.unscanned[n.Subject] = n
	}
}

// allNotices returns the notices about the watches, and then those about the scan.
func (t *Tracker) allNotices() []Notice {
	var scan Tracker // it joins notices
	for _, subject := range slices.Sorted(maps.Keys(t.unscanned)) {
		scan.Notify(t.unscanned[subject])
	}
	return slices.Concat(t.notices, scan.notices)
}

// isScanned reports whether a scan has covered every watched resource.
func (t *Tracker) isScanned() bool { return t.unscanned != nil && len(t.unscanned) == 0 }
