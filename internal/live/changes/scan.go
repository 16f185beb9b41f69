package changes

import (
	"maps"
	"slices"
	"strings"
)

// TypeScanned is the type of an Event with an object that a scan found to be in deletion. Such an object has
// only metadata, so it is neither a change nor a baseline.
const TypeScanned = "SCANNED"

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
	n.Subject, n.Detail = clip(n.Subject, maxPath), clip(n.Detail, maxPath)
	delete(t.unscanned, n.Subject)
	if n.Reason != ScanDone && len(t.unscanned) < maxUnscanned {
		t.unscanned[n.Subject] = n
	}
}

func (t *Tracker) noteScanned(o Object) {
	t.noteDeletion(o, false)
	if d, waits := t.deleting[o.Ref]; waits {
		d.scanned = o
		t.deleting[o.Ref] = d
	}
}

// Scanned returns the objects that wait for their finalizers, and that only the scan has seen.
func (t *Tracker) Scanned() (all []Object) {
	for ref, d := range t.deleting {
		if d.scanned.json != nil && t.objects[ref] == nil {
			all = append(all, d.scanned)
		}
	}
	slices.SortFunc(all, func(a, b Object) int { return strings.Compare(a.Ref.String(), b.Ref.String()) })
	return all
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
