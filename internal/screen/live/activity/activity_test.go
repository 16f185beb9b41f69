package activity

import (
	"fmt"
	"testing"
	"time"
)

func TestBusiestAtAnyInstant(t *testing.T) {
	var l Log
	for _, key := range []string{"g", "f", "e", "d", "c", "b"} {
		l.Add(time.Second, key, nil)
	}
	l.Add(10*time.Second, "g", []string{"w", "x", "y", "z"})
	l.Add(20*time.Second, "g", []string{"z"})
	for _, c := range []struct {
		seconds time.Duration
		want    string
	}{
		{20, "[{{g 3} [{z 2} {w 1} {x 1}]} {{b 1} []} {{c 1} []} {{d 1} []} {{e 1} []}] 20s"},
		{70, "[{{g 1} [{z 1}]}] 1m0s"},
		{0, "[] 0s"},
		{80, "[] 1m0s"},
	} {
		if got := fmt.Sprint(l.Busiest(c.seconds * time.Second)); got != c.want {
			t.Errorf("at %d s: got %s, want %s", c.seconds, got, c.want)
		}
	}
}

func TestFullLogReportsAShorterPeriod(t *testing.T) {
	var l Log
	for i := 1; i <= 2*maxChanges; i++ {
		l.Add(time.Duration(i)*time.Millisecond, "a", nil)
	}
	got, period := l.Busiest(2 * maxChanges * time.Millisecond)
	if got[0].N != maxChanges || period != maxChanges*time.Millisecond {
		t.Errorf("got %v in %v, want %d changes, one per millisecond", got, period, maxChanges)
	}
}
