package gate

import (
	"strconv"
	"time"

	"github.com/informerscope/informerscope/server/room"
)

// Limit is one that no client can move, told to those who run the server.
type Limit struct {
	Of, Most string
}

// Limits are those limits.
func Limits() []Limit {
	n := strconv.Itoa
	kib := func(n int) string { return strconv.Itoa(n>>10) + " KiB" }
	s := func(d time.Duration) string { return strconv.Itoa(int(d.Seconds())) + " s" }
	return []Limit{
		{"concurrent watches and class connections", strconv.Itoa(maxStreams)},
		{"concurrent lists", strconv.Itoa(maxLists)},
		{"wait for a list slot", s(listPatience)},
		{"request line", kib(maxURI)},
		{"request headers", kib(maxHeaders)},
		{"query parameter", kib(maxValue)},
		{"paths in the parameter fields", n(maxFields)},
		{"time for a client to read a response", s(answerPatience)},
		{"time that a watch client may stall", s(writePatience)},
		{"attendees per class", n(room.MaxFollowers)},
		{"class message size", kib(room.MaxFrame)},
		{"messages per second (attendee, presenter)", n(room.FollowerPace) + ", " + n(room.PresenterPace)},
		{"a presenter's message with a scenario", strconv.Itoa(room.MaxUpload>>20) + " MiB"},
		{"class joins per minute per IP address", n(room.JoinsPerMinute)},
		{"wrong class codes per minute (per IP address, total)", n(room.WrongPerMinute) + ", " + n(room.WrongInAll)},
	}
}
