package trace

import (
	"fmt"
	"testing"
)

func TestIdleCallRowIsThreeEvents(t *testing.T) {
	const short = `{"format":"informerscope-trace","version":2,"from":1,"process":{"program":"manager","pid":7,"start":"2026-01-02T03:04:05Z"}}
{"def":"component","id":1,"kind":"informer"}
{"def":"part","id":1,"name":"handler","kind":"listener","component":1}
["t",1,"web"]
[191,5,1,1,1,0,0,3,2]
`
	d := NewDecoder()
	d.Repair = true
	for _, segment := range []string{short, short + "[145,1,0,1,0,3]\n"} { // a later copy of the same segment
		_, _ = d.Write([]byte(segment)) // EndSegment returns the same error
		if err := d.EndSegment(); err != nil {
			t.Fatal(err)
		}
	}
	rec, got := d.File().Recorder, ""
	for e := range rec.Range(1, rec.Len()) {
		got += fmt.Sprintf("%s %q %d %d; ", e.Op, rec.Text(e.Key), e.After, rec.CauseOf(e.Seq))
	}
	if want := `handler.push "web" 2 0; handler.begin "web" 0 1; handler.end "web" 0 2; heartbeat "" 0 1; `; got != want {
		t.Errorf("got %s\nwant %s", got, want)
	}
}
