package gate_test

import (
	"encoding/json"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/informerscope/informerscope/server/room"
)

func TestAllAttendeesEndOnASlidersLastValue(t *testing.T) { dragSlider(t, 20) }

// BenchmarkClassSlider drags a slider for five seconds in front of 200 attendees, at the highest rate that the server
// accepts. The target is at most 10 messages to an attendee in any second.
func BenchmarkClassSlider(b *testing.B) {
	busiest := 0
	for b.Loop() {
		for _, arrivals := range dragSlider(b, 5*room.PresenterPace) {
			first := 0
			for last, at := range arrivals {
				for at.Sub(arrivals[first]) > time.Second {
					first++
				}
				busiest = max(busiest, last-first+1)
			}
		}
	}
	b.ReportMetric(float64(busiest), "most-msgs/s")
	if busiest > 10 {
		b.Errorf("an attendee got %d messages in a second, want at most 10", busiest)
	}
}

// dragSlider checks that 200 attendees end on the last of a slider's values, at the same step. It returns when each
// attendee's messages arrived.
func dragSlider(t testing.TB, values int) [][]time.Time {
	const attendees = 200
	link := func(value int) string { return fmt.Sprintf("p=load&state=objects%%3D%d", value) }
	s := serveClass(t, time.Minute)
	presenter := enterClass(t, s, leadClass)
	arrivals := make([][]time.Time, attendees)
	var readers sync.WaitGroup
	for i := range arrivals {
		conn := enterClass(t, s, joinClass)
		readers.Go(func() {
			var v room.View
			for v.Link != link(values) {
				_, frame, err := conn.Read(t.Context())
				if err != nil || json.Unmarshal(frame, &v) != nil {
					t.Errorf("an attendee got %.80q, %v", frame, err)
					return
				}
				arrivals[i] = append(arrivals[i], time.Now())
			}
			if v.At != 1 {
				t.Errorf("the slider has moved the class to step %d", v.At)
			}
		})
	}
	viewUntil(t, presenter, "everybody", func(v room.View) bool { return v.Followers == attendees })
	for value := 1; value <= values; value++ {
		tell(t, presenter, `{"v":1,"type":"show","link":%q,"options":0}`, link(value))
		time.Sleep(time.Second / room.PresenterPace)
	}
	readers.Wait()
	return arrivals
}
