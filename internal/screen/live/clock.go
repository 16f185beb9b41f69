package live

import "time"

// clusterClock relates the browser's clock, which can be wrong, to the timestamps of the cluster's objects.
type clusterClock struct {
	ahead     time.Duration // of the browser's
	isUnknown bool
	stoppedAt time.Time // by the browser's clock: since when the caches are stale, or zero
	outages   []outage  // that have ended, oldest first
}

// outage is a time in which the caches were stale, by the browser's clock.
type outage struct{ from, to time.Time }

// maxOutages limits those that are remembered. The oldest makes room.
const maxOutages = 64

// staleSince returns when the caches became stale, if they were at the moment that is shown, or else the zero time.
func (p *playhead) staleSince() time.Time {
	c, shown := p.clusterClock, p.began.Add(time.Duration(p.Moment()))
	for _, o := range c.outages {
		if !shown.Before(o.from) && shown.Before(o.to) {
			return o.from
		}
	}
	if shown.Before(c.stoppedAt) {
		return time.Time{}
	}
	return c.stoppedAt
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
	switch c := &l.clusterClock; {
	case isStale && c.stoppedAt.IsZero():
		c.stoppedAt = l.env.Now()
	case !isStale && !c.stoppedAt.IsZero():
		c.outages = append(c.outages[max(0, len(c.outages)+1-maxOutages):], outage{c.stoppedAt, l.env.Now()})
		c.stoppedAt = time.Time{}
	}
}
