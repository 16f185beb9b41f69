package trace_test

import (
	"bytes"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
)

func TestTruncatedTraceOpensUpToItsLastCompleteEvent(t *testing.T) {
	var b strings.Builder
	if err := sample().WriteJSON(&b); err != nil {
		t.Fatal(err)
	}
	text := b.String()
	for end := strings.Index(text, "\n"); end < len(text); end++ {
		complete := text[:strings.LastIndex(text[:end+1], "\n")+1]
		wantLine := 0
		if len(complete) < end {
			wantLine = strings.Count(complete, "\n") + 1
		}
		f, err := trace.ReadFile(strings.NewReader(text[:end]))
		if err != nil || f.TruncatedAt != wantLine || int(f.Recorder.Len()) != strings.Count(complete, `"seq"`) {
			t.Fatalf("cut at byte %d: %+v, %v; want truncation at line %d", end, f, err, wantLine)
		}
	}
}

func TestDamagedTraceNamesTheLine(t *testing.T) {
	const head = `{"format":"informerscope-trace","version":1}` + "\n"
	for body, want := range map[string]string{
		`{"seq":1,"op":"fifo.begin","a":-1}`:            "line 2: event 1: fifo.begin: deltas is -1",
		`{"seq":1,"op":"reflector.event","b":6}`:        "line 2: event 1: reflector.event: type is 6",
		`{"seq":1,"op` + "\n" + `{"seq":1,"op":"step"}`: "line 2: unexpected end",
		" \n" + head: "line 3: a second trace",
	} {
		if _, err := trace.ReadFile(strings.NewReader(head + body)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %q", body, err, want)
		}
	}
}

func TestWriterStreamsFromABoundedRecorder(t *testing.T) {
	rec, source := trace.New(4), trace.Source{Version: "v1", Resource: "nodes", Kind: "Node"}
	var streamed, tail bytes.Buffer
	w := trace.NewWriter(&streamed, rec, source)
	tap := rec.AddPart("world", "world")
	for range 10 {
		tap.Note(trace.Step, 0, "tick", 0, 0)
		if err := w.Flush(); err != nil {
			t.Fatal(err)
		}
	}
	if f, err := trace.ReadFile(&streamed); err != nil || f.Recorder.Len() != 10 || f.Source != source {
		t.Errorf("streamed trace: %+v, %v", f, err)
	}
	if err := rec.WriteJSON(&tail); err != nil {
		t.Fatal(err)
	}
	if f, err := trace.ReadFile(&tail); err != nil || f.Recorder.Len() != 4 || f.Skipped != 6 {
		t.Errorf("trace of a wrapped recorder: %+v, %v", f, err)
	}
	for range 5 {
		tap.Note(trace.Step, 0, "tick", 0, 0)
	}
	if w.Flush() == nil {
		t.Error("Flush did not report a dropped event")
	}
}
