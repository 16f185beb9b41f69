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
		{"open watches and class connections", strconv.Itoa(maxStreams)},
		{"concurrent list requests", strconv.Itoa(maxLists)},
		{"time a list request may be queued", s(listPatience)},
		{"request line", kib(maxURI)},
		{"request headers", kib(maxHeaders)},
		{"one query parameter", kib(maxValue)},
		{"time for a client to read a response", s(answerPatience)},
		{"time a watch client may stall", s(writePatience)},
		{"attendees in a class", n(room.MaxFollowers)},
		{"one class message", kib(room.MaxFrame)},
		{"messages per second (attendee, presenter)", n(room.FollowerPace) + ", " + n(room.PresenterPace)},
		{"class joins per minute from one IP address", n(room.JoinsPerMinute)},
		{"wrong class codes per minute (one IP address, total)", n(room.WrongPerMinute) + ", " + n(room.WrongInAll)},
	}
}
