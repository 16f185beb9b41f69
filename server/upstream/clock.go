package upstream

import (
	"net/http"
	"time"
)

// clusterClock follows the API server's clock, which the timestamps of objects agree with. This machine's may not.
type clusterClock struct {
	date time.Time // of the last response that had one
	read time.Time // when that response came
}

func (c *clusterClock) set(response http.Header) {
	if date, err := http.ParseTime(response.Get("Date")); err == nil {
		c.date, c.read = date, time.Now()
	}
}

// now returns the zero time before the first response. It is about a second behind at most, and never ahead.
func (c *clusterClock) now() time.Time {
	if c.date.IsZero() {
		return time.Time{}
	}
	return c.date.Add(time.Since(c.read))
}
