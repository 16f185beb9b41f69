package blocking

import (
	"bytes"
	"time"
)

// pastTimes lists the fields whose values are never in the future.
var pastTimes = map[string]bool{
	"creationTimestamp": true, "lastTransitionTime": true, "lastUpdateTime": true, "lastHeartbeatTime": true,
	"lastTimestamp": true, "eventTime": true, "lastObservedTime": true, "renewTime": true, "lastScheduleTime": true,
}

const secondsLayout = "2006-01-02T15:04:05"

// advanceClock notes the latest time in an object. It compares text, because it runs for every object of a dump.
func (s *Snapshot) advanceClock(raw []byte) {
	for {
		at := bytes.Index(raw, []byte(`Z"`))
		if at < 0 {
			return
		}
		before := raw[:at]
		raw = raw[at+2:]
		start := bytes.LastIndexByte(before, '"') + 1
		value := before[start:]
		if len(value) < len(secondsLayout) || string(value[:len(secondsLayout)]) <= s.latest {
			continue
		}
		field := bytes.TrimSuffix(before[:start], []byte(`":"`))
		if !pastTimes[string(field[bytes.LastIndexByte(field, '"')+1:])] {
			continue
		}
		if at, err := time.Parse(secondsLayout, string(value)); err == nil {
			s.latest = at.Format(secondsLayout)
		}
	}
}

// WatchedUntil notes that the objects were still in their state at the end of a watch.
func (s *Snapshot) WatchedUntil(end time.Time) {
	s.latest = max(s.latest, end.UTC().Format(secondsLayout))
}

// Now implements Source. A file does not say when it was written.
func (s *Snapshot) Now() time.Time { return time.Time{} }

// Latest implements Source.
func (s *Snapshot) Latest() time.Time {
	if s.latest == "" {
		return time.Time{}
	}
	latest, _ := time.Parse(secondsLayout, s.latest) // advanceClock has checked it
	return latest
}
