package history

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

func parse(tb testing.TB, raw string) Object {
	tb.Helper()
	o, err := ParseObject([]byte(raw), Type{APIVersion: "example.com/v1", Kind: "Widget"})
	if err != nil {
		tb.Fatal(err)
	}
	return o
}

type ignore struct{}

func (ignore) BeforeLoss(*Record, Part)       {}
func (ignore) BeforeFamilyLoss(*Family, bool) {}

// newStore returns a Store, and a function that adds an event to it.
func newStore(t *testing.T) (*Store, func(event, format string, args ...any)) {
	s := New()
	s.Observer = ignore{}
	return s, func(event, format string, args ...any) {
		s.Add(Event{Type: event, At: time.Unix(1000, 0), Object: parse(t, fmt.Sprintf(format, args...))})
	}
}

func TestFamiliesAndLeasesHaveALimit(t *testing.T) {
	s, add := newStore(t)
	for i := range maxLeases + 10 {
		add(TypeAdded, `{"metadata":{"name":"o%dx","generateName":"o%[1]d"}}`, i)
		add(TypeAdded, `{"apiVersion":"coordination.k8s.io/v1","kind":"Lease","metadata":{"name":"l%d"},"spec":{"holderIdentity":"a"}}`, i)
	}
	if len(s.families) > maxFamilies || len(s.holders) > maxLeases {
		t.Errorf("%d families and %d holders", len(s.families), len(s.holders))
	}
}

func TestARecordHasLimitsAndReturnsItsMemory(t *testing.T) {
	s, add := newStore(t)
	write := func(fields, value int) {
		var data strings.Builder
		for i := range fields {
			fmt.Fprintf(&data, `"k%d":%d,`, i, value)
		}
		add(TypeModified, `{"metadata":{"name":"a"},"spec":{%s"template":{"n":%d,"spec":{"containers":[]}}}}`, &data, value)
	}
	for i := range maxRollouts + 5 {
		write(2*maxLong, i)
	}
	o := s.ByID(1)
	if o.longFields != maxLong || len(o.Rollouts) != maxRollouts {
		t.Errorf("%d long histories and %d rollouts", o.longFields, len(o.Rollouts))
	}
	if write(maxEdits, 0); len(o.Fields) > maxTracked {
		t.Errorf("%d fields have a history", len(o.Fields))
	}
	if s.Expire(time.Unix(2000, 0)); s.size != 0 {
		t.Errorf("%d bytes remain", s.size)
	}
}

func TestRhythm(t *testing.T) {
	for name, c := range map[string]struct {
		gaps []int
		want string
	}{
		"even":           {[]int{10, 10, 10, 10}, "5 rounds every 10s, pace 10s, span 40s"},
		"a pause":        {[]int{10, 300, 10, 10}, "5 rounds every 10s, pace 10s, span 40s"},
		"two pauses":     {[]int{5, 5, 5, 90, 5, 5, 300, 5, 5, 5}, "11 rounds every 5s, pace 5s, span 50s"},
		"responses":      {[]int{1, 19, 1, 19, 1}, "3 rounds every 20s, pace 10s, span 41s"},
		"two bursts":     {[]int{1, 1, 60, 1, 1}, "2 rounds every 1m2s, pace 30.5s, span 1m4s"},
		"too few to say": {[]int{10, 300}, "2 rounds every 5m10s, pace 5m0s, span 5m10s"},
	} {
		run := Run{{At: time.Unix(1000, 0)}}
		for _, gap := range c.gaps {
			run = append(run, &Change{At: run.Last().At.Add(time.Duration(gap) * time.Second)})
		}
		r := run.Rhythm()
		if got := fmt.Sprintf("%d rounds every %s, pace %s, span %s", len(r.Rounds), r.Period, r.Pace, r.Span); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}

func TestDecodedJSONIsReadLikeAnyOther(t *testing.T) {
	for _, raw := range []string{`{"kind":"A","metadata":{"name":"a b"}}`, "{\"kind\": \"A\",\n\"metadata\":{\"name\":\"a\"}}", `null`, `[1]`, ``} {
		buffer := []byte(raw)
		want, wantErr := ParseObject(buffer, Type{})
		got, err := ParseDecoded(buffer, Type{})
		clear(buffer) // a decoder reuses it
		if string(got.JSON()) != string(want.JSON()) || (err == nil) != (wantErr == nil) {
			t.Errorf("%s: got %s, %v", raw, got.JSON(), err)
		}
	}
}
