package segments_test

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"io"
	"regexp"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/input/segments"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

func decode(t *testing.T, list []*segments.Segment) *trace.File {
	t.Helper()
	d := trace.NewDecoder()
	d.Repair = true
	for _, s := range list {
		r, err := s.Open()
		if err != nil {
			t.Fatal(err)
		}
		if _, err := io.Copy(d, r); err != nil || d.EndSegment() != nil {
			t.Fatal(d.Close(), err)
		}
		r.Close()
	}
	if d.File().Damaged > 0 {
		t.Fatal(d.File().Damage)
	}
	return d.File()
}

func TestOneLargeSegmentOpensInParts(t *testing.T) {
	const pieceBytes = 100 << 10
	rec := synthetic.Workload(20_000)
	var plain, zipped bytes.Buffer
	zip := gzip.NewWriter(&zipped)
	if err := rec.WriteJSON(io.MultiWriter(&plain, zip)); err != nil || zip.Close() != nil {
		t.Fatal(err)
	}
	causes := regexp.MustCompile(` cause=\d+`)
	lines := func(r *trace.Recorder) string { return causes.ReplaceAllString(r.WriteText(), "") }
	want := lines(rec)
	for _, data := range [][]byte{plain.Bytes(), zipped.Bytes()} {
		finder := segments.Finder{SplitAbove: 1, PieceBytes: pieceBytes}
		set, err := finder.Find([]segments.File{segments.Bytes("export.jsonl", data)}, false)
		if err != nil {
			t.Fatal(err)
		}
		if got := decode(t, set.Processes[0].Segments).Recorder; got.WriteText() != rec.WriteText() {
			t.Errorf("all pieces together have %d events and differ from the original with %d", got.Len(), rec.Len())
		}
		choices, events := set.Choices(pieceBytes), uint64(0)
		for i, c := range choices {
			part := decode(t, c.Segments).Recorder
			got := lines(part)
			if events += part.Len(); i < len(choices)-1 {
				got, events = strings.SplitN(got, "\n", 3)[2], events-2 // a gap and a heartbeat
			}
			if !strings.Contains(want, got) || i == 0 && !strings.HasSuffix(want, got) || part.Len() > rec.Len()/3 {
				t.Errorf("%s has %d events, which are not a small part of the original", c.Name, part.Len())
			}
		}
		if len(choices) < 4 || events != rec.Len() {
			t.Errorf("%d parts have %d of %d events", len(choices), events, rec.Len())
		}
	}
}

func TestRowsCountAsTheDecoderCountsThem(t *testing.T) {
	const start = `{"format":"informerscope-trace","version":2}` + "\n" + `{"def":"component","id":1,"kind":"informer"}
{"def":"part","id":1,"name":"handler","kind":"listener","component":1}
["t",1,"web"]
`
	compared := map[int]int{}
	for op := range 256 {
		row := fmt.Sprintf("[%d,5,1,1,1,0,0,3,2]\n", op)
		f, err := trace.ReadFile(strings.NewReader(start + row))
		if err != nil || f.Recorder.Len() == 0 {
			continue
		}
		got := segments.RowEvents([]byte(row))
		if compared[got]++; uint64(got) != f.Recorder.Len() {
			t.Errorf("%s stands for %d events, but the decoder finds %d", row, got, f.Recorder.Len())
		}
	}
	if compared[1] == 0 || compared[3] == 0 {
		t.Errorf("rows compared, by their number of events: %v", compared)
	}
}
