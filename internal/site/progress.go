package site

import (
	"fmt"
	"sync"
)

// progressStep is the number of percentage points between two progress lines.
const progressStep = 5

// meter reports the progress of one stage as a percentage. It is safe for concurrent use.
type meter struct {
	report func(line string)
	label  string
	total  int

	mu          sync.Mutex
	done, shown int
}

func (m *meter) add(n int) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.done += n
	if percent := int(int64(m.done)*100/int64(m.total)) / progressStep * progressStep; percent > m.shown {
		m.shown = percent
		m.report(fmt.Sprintf("%s: %d%%", m.label, percent))
	}
}

// serialized returns a function that never calls report concurrently. A nil report discards lines.
func serialized(report func(string)) func(string) {
	var mu sync.Mutex
	return func(line string) {
		mu.Lock()
		defer mu.Unlock()
		if report != nil {
			report(line)
		}
	}
}
