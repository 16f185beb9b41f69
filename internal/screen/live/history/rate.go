package history

import (
	"time"

	"github.com/informerscope/informerscope/internal/diagram/eventchart"
	"github.com/informerscope/informerscope/internal/kube/health"
)

// rate counts the changes of each of the last seconds. On a busy cluster, it reaches further back than the changes do.
type rate [eventchart.MaxSpan]struct{ second, events, failing int }

func (r *rate) count(c *Change) {
	second := int(c.At / time.Second)
	slot := &r[second%len(r)]
	if slot.second != second {
		slot.second, slot.events, slot.failing = second, 0, 0
	}
	slot.events++
	if c.Facts.State == health.Failing {
		slot.failing++
	}
}

// Second returns the watch events of all informers in one of the last seconds. The objects of a list are no events.
func (l *Log) Second(second int) eventchart.Bar {
	if slot := l.rate[second%len(l.rate)]; slot.second == second {
		return eventchart.Bar{Events: slot.events, Failing: slot.failing}
	}
	return eventchart.Bar{}
}
