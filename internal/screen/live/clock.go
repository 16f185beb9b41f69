package live

import "time"

// clusterClock relates the browser's clock, which can be wrong, to the timestamps of the cluster's objects.
type clusterClock struct {
	ahead     time.Duration // of the browser's
	isUnknown bool
	stoppedAt time.Time // by the browser's clock: since when the caches are stale, or zero
}

// clockJitter is how much two readings of the cluster's time differ without any clock having been set.
const clockJitter = 3 * time.Second

// set takes the time from the server's info, which has arrived at now.
func (c *clusterClock) set(info Info, now time.Time) {
	// The timestamps of a replay are as old as its file.
	c.isUnknown = info.Source == "replay"
	told := info.ClusterTime
	if told.IsZero() {
		told = info.Time
	}
	if ahead := told.Sub(now); !told.IsZero() && (ahead-c.ahead).Abs() > clockJitter {
		c.ahead = ahead
	}
}

// clusterTime returns the cluster's time at the moment that is shown, or the zero time if that is not known.
// It stands while the caches are stale, because an object may have moved on since then.
func (p *playhead) clusterTime() time.Time {
	c, shown := p.clusterClock, p.began.Add(time.Duration(p.Moment()))
	switch {
	case c.isUnknown:
		return time.Time{}
	case !c.stoppedAt.IsZero() && shown.After(c.stoppedAt):
		shown = c.stoppedAt
	}
	return shown.Add(c.ahead)
}

// stopClockIfStale stops the cluster's time while any cache gets no events, and otherwise lets it run.
func (l *Live) stopClockIfStale() {
	isStale := false
	for _, c := range l.clients {
		isCutOff := l.down != nil || c.isRetrying()
		isStale = isStale || isCutOff && c.line.Head().FIFO.Synced
	}
	if c := &l.clusterClock; !isStale {
		c.stoppedAt = time.Time{}
	} else if c.stoppedAt.IsZero() {
		c.stoppedAt = l.env.Now()
	}
}
