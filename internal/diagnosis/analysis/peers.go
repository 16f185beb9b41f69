package analysis

import (
	"cmp"
	"slices"
	"sort"
	"strconv"
	"time"
)

// Join sets Peers, FirstPeer and Offset in the processes of one recording. Processes are peers if they saw an object
// with the same UID, so test binaries with an API server each stay apart. Call it again after they grow.
func Join(processes []*Analysis) {
	group := make([]int, len(processes)) // the index of another member, or the process's own
	root := func(i int) int {
		for group[i] != i {
			i = group[i]
		}
		return i
	}
	firstSeenBy := map[string]int{}
	for i, a := range processes {
		group[i] = i
		if len(processes) == 1 || !a.Recorded() {
			continue
		}
		for _, o := range a.objects[1:] {
			if other, seen := firstSeenBy[o.uid]; seen {
				group[root(i)] = root(other)
			} else {
				firstSeenBy[o.uid] = i
			}
		}
	}
	members := map[int][]*Analysis{}
	for i, a := range processes {
		members[root(i)] = append(members[root(i)], a)
	}
	for _, all := range members {
		slices.SortStableFunc(all, func(a, b *Analysis) int { return a.Started().Compare(b.Started()) })
		for i, a := range all {
			a.FirstPeer = all[0]
			a.Peers, a.Offset = slices.Concat(all[:i], all[i+1:]), int64(a.Started().Sub(all[0].Started()))
		}
	}
}

// Started returns the wall-clock time of time 0, or the zero time for a simulation.
func (a *Analysis) Started() time.Time {
	start, _ := time.Parse(time.RFC3339, a.Rec.Process.Start) // a simulation has no start
	return start
}

// Label names a recorded process, as in "manager (pid 7)". If a peer has the same name, as in a container,
// it adds the time at which the process started.
func (a *Analysis) Label() string {
	p := &a.Rec.Process
	label := p.Program + " (pid " + strconv.Itoa(p.PID)
	if slices.ContainsFunc(a.Peers, func(b *Analysis) bool { return b.Rec.Process.PID == p.PID && b.Rec.Process.Program == p.Program }) {
		label += ", " + a.Started().UTC().Format("15:04:05.000Z")
	}
	return label + ")"
}

// SeqAt returns the last event at or before a time in ns since the start, or 0.
func (a *Analysis) SeqAt(at int64) Seq {
	return Seq(sort.Search(int(a.seq), func(i int) bool { return a.At(Seq(i+1)) > at }))
}

// UID returns the UID of a change's object, or "".
func (a *Analysis) UID(id ChangeID) string {
	c := &a.Changes[id]
	if c.Observed && !a.IsFake(c.Informer) {
		return a.Rec.Object(c.Value).UID
	}
	return a.objects[c.object].uid
}

// PeerWrite is a write by another process. The zero PeerWrite means none.
type PeerWrite struct {
	Process *Analysis
	Write   WriteID
}

// PeerWriter returns the write of a peer that produced a change. It is for changes to which
// Writer attributes no write.
func (a *Analysis) PeerWriter(id ChangeID) (found PeerWrite, confidence Confidence) {
	c := &a.Changes[id]
	for _, p := range a.Peers {
		o := p.objectOf[a.UID(id)]
		by := p.claimOf(p.version(o, c.RV))
		if c.Type == Deleted {
			by = cmp.Or(by, p.objects[o].remover)
		}
		if by.write != 0 && by.confidence > confidence {
			found, confidence = PeerWrite{p, by.write}, by.confidence
		}
	}
	return found, confidence
}
