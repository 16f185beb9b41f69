package analysis

import "github.com/informerscope/informerscope/core/trace"

// WatchOutage is a time in which a synced informer had no working watch, so that its cache fell behind.
type WatchOutage struct {
	Informer trace.ComponentID
	From     Seq // the first error
	To       Seq // when a list or a watch worked again; 0 if none did
}

// watchFailed begins an outage, or continues one whose new watch failed at once.
func (a *Analysis) watchFailed(inf *informer, now int64) {
	if !inf.synced {
		return
	}
	if inf.outage != 0 {
		if last := &a.WatchOutages[inf.outage-1]; last.To == 0 || a.Event(last.To).Op == trace.ReflWatchUp && now-a.At(last.To) < second {
			last.To = 0
			return
		}
	}
	a.WatchOutages = append(a.WatchOutages, WatchOutage{Informer: inf.id, From: a.seq})
	inf.outage = len(a.WatchOutages)
}

// watchWorks ends the informer's outage, if it has one.
func (a *Analysis) watchWorks(inf *informer) {
	if inf.outage != 0 && a.WatchOutages[inf.outage-1].To == 0 {
		a.WatchOutages[inf.outage-1].To = a.seq
	}
}
