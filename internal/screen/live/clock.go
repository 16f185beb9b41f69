package live

import "time"

// clusterTime returns the cluster's time at the moment that is shown.
func (p *playhead) clusterTime() time.Time { return p.began.Add(time.Duration(p.Moment())) }
