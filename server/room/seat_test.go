package room

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"
)

func takeSeat(t *testing.T, r *Room, seat string, now time.Time) (ID, string) {
	t.Helper()
	id, err := enter(r, fmt.Sprintf(`{"v":1,"type":"join","code":"ABC234","seat":%q}`, seat), here, now)
	if err != nil {
		t.Fatal(err)
	}
	var v struct{ Seat struct{ ID string } }
	frame, _ := r.Frame(id)
	if err := json.Unmarshal(frame, &v); err != nil || v.Seat.ID == "" {
		t.Fatalf("frame %s has no seat: %v", frame, err)
	}
	return id, v.Seat.ID
}

func TestResponsesOutliveTheConnection(t *testing.T) {
	r, p, _ := class(t, 0)
	check := func(when string, attendees, lost int, votes ...int) {
		t.Helper()
		if v := r.View(p); v.Followers != attendees || v.Lost != lost || !slices.Equal(v.Votes, votes) {
			t.Errorf("%s: got %+v, want %d attendees, %d lost, votes %v", when, v, attendees, lost, votes)
		}
	}
	must(t, r, p, show, "s=a&step=1", 2)
	first, seat := takeSeat(t, r, "", noon)
	must(t, r, first, vote, 1, 0)
	must(t, r, first, lost, 1, true)
	second, _ := takeSeat(t, r, seat, noon)
	must(t, r, second, vote, 1, 1)
	check("overlapping connections", 1, 1, 0, 1)
	r.Leave(first)
	r.Leave(second)
	check("disconnected", 1, 1, 0, 1)
	for i := range maxSeats + 10 {
		id, _ := takeSeat(t, r, "unknown", noon.Add(time.Duration(i)*time.Second))
		r.Leave(id)
	}
	check("after evictions", 1, 1, 0, 1)
	if len(r.seats) != maxSeats {
		t.Errorf("%d seats, want %d", len(r.seats), maxSeats)
	}
	must(t, r, p, show, "s=a&step=2", 2)
	check("next question", 0, 0, 0, 0)
}

func TestAReturningAttendeeReplacesTheirConnection(t *testing.T) {
	r, p, _ := class(t, 0)
	var seats []string
	var first []ID
	for range MaxFollowers {
		id, seat := takeSeat(t, r, "", noon)
		first, seats = append(first, id), append(seats, seat)
	}
	for range WrongPerMinute { // someone in the same network guesses codes
		_, _ = enter(r, `{"v":1,"type":"join","code":"WRONG2"}`, here, noon)
	}
	// The network drops everyone twice, and the server has not noticed that the old connections are dead.
	for range 2 {
		for _, seat := range seats {
			if _, got := takeSeat(t, r, seat, noon); got != seat {
				t.Fatalf("the seat %s has become %s", seat, got)
			}
		}
	}
	if err := r.Take(first[0], fmt.Appendf(nil, lost, 0, true), noon); err != Taken {
		t.Errorf("a replaced connection gets %v", err)
	}
	r.Leave(first[1])
	if v := r.View(p); v.Followers != MaxFollowers {
		t.Errorf("the class has %d attendees, want %d", v.Followers, MaxFollowers)
	}
}

func TestOnlyItsOwnSeatAndTheCodeReplaceAConnection(t *testing.T) {
	r, p, _ := class(t, 0)
	must(t, r, p, show, "s=a&step=1", 2)
	id, seat := takeSeat(t, r, "", noon)
	for _, guess := range []string{"", "1", fmt.Sprint(id), seat[:len(seat)-1], strings.ToLower(seat), strings.Repeat("A", len(seat))} {
		takeSeat(t, r, guess, noon)
	}
	for _, frame := range []string{`{"v":1,"type":"join","code":"WRONG2","seat":%q}`, `{"v":1,"type":"join","seat":%q}`} {
		if _, err := enter(r, fmt.Sprintf(frame, seat), here, noon); err == nil {
			t.Errorf("%s has joined", frame)
		}
	}
	must(t, r, id, vote, 1, 1)
	for other := range r.next + 1 {
		if frame, _ := r.Frame(other); other != id && strings.Contains(string(frame), seat) {
			t.Errorf("connection %d learns another's seat: %s", other, frame)
		}
	}
}

func TestSolutionsCountWhileTheirExerciseIsShown(t *testing.T) {
	const solved = `{"v":1,"type":"solved","at":%d}`
	r, p, _ := class(t, 0)
	id, _ := takeSeat(t, r, "", noon)
	check := func(when string, want int) {
		t.Helper()
		if got := r.View(p).Solved; got != want || r.View(id).Solved != 0 {
			t.Errorf("%s: the presenter sees %d solutions, want %d; an attendee sees %d", when, got, want, r.View(id).Solved)
		}
	}
	must(t, r, p, show, "p=play&ex=first", 0)
	must(t, r, id, solved, 1)
	must(t, r, id, solved, 1)
	check("sent twice", 1)
	must(t, r, p, show, "p=play&step=1&ex=first&z=Add+a", 0)
	check("at the presenter's next call", 1)
	must(t, r, p, show, "p=play&ex=second", 0)
	must(t, r, id, solved, 2)
	check("sent late", 0)
	if err := r.Take(id, fmt.Appendf(nil, solved, 4), noon); err != Malformed {
		t.Errorf("a solution at a future step gives %v", err)
	}
}
