package load

import "time"

// maxSamples limits the length of a series.
const maxSamples = 256

// Sample sums up one interval of a run.
type Sample struct {
	Depth int           // the largest
	Taken int           // keys that workers took
	Wait  time.Duration // the longest wait of those keys
	Busy  time.Duration // the sum over all workers
}

// Series divides a run into equal intervals. The last one can be shorter.
type Series struct {
	Interval time.Duration
	Samples  []Sample
}

func newSeries() Series {
	return Series{Interval: time.Millisecond, Samples: make([]Sample, 0, maxSamples)}
}

// at returns the sample of a time.
func (s *Series) at(t time.Duration) *Sample {
	for t >= maxSamples*s.Interval {
		s.halve()
	}
	i := int(t / s.Interval)
	for len(s.Samples) <= i {
		s.Samples = append(s.Samples, Sample{})
	}
	return &s.Samples[i]
}

// halve merges each pair of samples.
func (s *Series) halve() {
	for i, next := range s.Samples {
		merged := &s.Samples[i/2]
		if i%2 == 0 {
			*merged = next
			continue
		}
		merged.Depth = max(merged.Depth, next.Depth)
		merged.Taken += next.Taken
		merged.Wait = max(merged.Wait, next.Wait)
		merged.Busy += next.Busy
	}
	s.Samples = s.Samples[:(len(s.Samples)+1)/2]
	s.Interval *= 2
}

// hold records a time in which nothing changed.
func (s *Series) hold(from, to time.Duration, depth, busy int) {
	for from < to {
		sample := s.at(from)
		part := min(to-from, s.Interval-from%s.Interval)
		sample.Depth = max(sample.Depth, depth)
		sample.Busy += part * time.Duration(busy)
		from += part
	}
}

func (s *Series) taken(now, wait time.Duration) {
	sample := s.at(now)
	sample.Taken++
	sample.Wait = max(sample.Wait, wait)
}
