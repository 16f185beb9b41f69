// Package seen finds what a recording has revealed about the API server's objects: the responses to writes, and
// the changes in every informer's cache.
package seen

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

// maxSearched limits the writes, and the cache changes, that are searched for one moment.
const maxSearched = 8192

// Version is a version of an object, or the object's removal.
type Version struct {
	Key, Object trace.ID
	RV          int64 // for a removal, at least that of the object's last version
	Removed     bool
	Seq         analysis.Seq // when it was first seen
}

// Replaces reports whether v is later than the object's version rv.
func (v Version) Replaces(rv int64) bool { return v.RV > rv || v.RV == rv && v.Removed }

// Newest holds the newest Version of each key. The zero value is empty.
type Newest struct {
	Versions []Version
	places   map[trace.ID]int
}

// Add keeps v if it is the newest of its key. A version without a number has no order, so it is ignored.
func (n *Newest) Add(v Version) {
	if v.RV == 0 {
		return
	}
	i, known := n.places[v.Key]
	if !known {
		if n.places == nil {
			n.places = map[trace.ID]int{}
		}
		n.places[v.Key] = len(n.Versions)
		n.Versions = append(n.Versions, v)
		return
	}
	switch old := &n.Versions[i]; {
	case old.Removed == v.Removed && old.RV == v.RV:
		old.Seq = min(old.Seq, v.Seq)
	case v.Replaces(old.RV):
		*old = v
	}
}

// Recent returns the versions that were seen up to an event, in the resource and namespace of an informer. It
// leaves out those before a gap or before the informer's last list, because their objects can be gone unnoticed.
func Recent(a *analysis.Analysis, informer trace.ComponentID, at analysis.Seq) (n Newest) {
	resource, components := a.ResourceOf(informer), a.Rec.Components()
	if resource == 0 {
		return n
	}
	endWrite := writesUpTo(a, at)
	endChange := int(a.ChangeAfter(at))
	firstWrite, firstChange := max(0, endWrite-maxSearched), max(0, endChange-maxSearched)
	since := max(a.Writes[firstWrite].Sent, a.Changes[firstChange].Seq, a.LastList(informer, at), lastGap(a, at))
	add := func(v Version) {
		namespace := components[informer].Namespace
		inScope := namespace == "" || strings.HasPrefix(a.Rec.Text(v.Key), namespace+"/")
		if inScope && since < v.Seq && v.Seq <= at {
			n.Add(v)
		}
	}
	for id := firstWrite; id < endWrite; id++ {
		if w := &a.Writes[id]; w.Resource == resource && w.Answered != 0 {
			rv, removed := a.Revealed(analysis.WriteID(id))
			add(Version{Key: w.Object, Object: written(a, analysis.WriteID(id)), RV: rv, Removed: removed, Seq: w.Answered})
		}
	}
	for _, c := range a.Changes[firstChange:endChange] {
		// An object can leave a selector and still exist, so such a cache says nothing about another.
		isOtherSelection := c.Informer != informer && components[c.Informer].Selector != ""
		if a.ResourceOf(c.Informer) == resource && !isOtherSelection {
			add(Version{Key: c.Object, Object: c.Value, RV: max(c.RV, c.OldRV), Removed: c.Type == analysis.Deleted, Seq: c.Seq})
		}
	}
	return n
}

// written returns the object that a write produced. A recorded response can lack its owner, so the watch event
// of the same version is preferred, even if it arrives later.
func written(a *analysis.Analysis, id analysis.WriteID) trace.ID {
	w := &a.Writes[id]
	for _, change := range a.ChangesOf(id) {
		if c := &a.Changes[change]; c.RV == w.RV && c.Type != analysis.Deleted {
			return c.Value
		}
	}
	return a.Event(w.Answered).Val
}

func lastGap(a *analysis.Analysis, at analysis.Seq) analysis.Seq {
	for _, gap := range slices.Backward(a.Gaps) {
		if gap.Seq <= at {
			return gap.Seq
		}
	}
	return 0
}
