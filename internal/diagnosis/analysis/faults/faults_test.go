package faults

import (
	"os"
	"reflect"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
)

func TestReadSavedFaults(t *testing.T) {
	text, err := os.ReadFile("../../../../core/trace/testdata/faults.jsonl")
	if err != nil {
		t.Fatal(err)
	}
	d := trace.NewDecoder()
	if _, err := d.Write(text); err != nil || d.Close() != nil {
		t.Fatal(err, d.Close())
	}
	want := Log{
		Plan: Plan{Kinds: Stale | Errors, Thorough: true, Sites: []string{"stale@main.go:52"}, Server: "https://127.0.0.1:6443", Command: "make test"},
		Faults: []Fault{
			{Kind: Stale, Seq: 7, Write: 6, Reconcile: 5, Site: 1, Added: 8, Rerun: 11, Released: 12, Ending: AfterRerun, Held: 2},
			{Kind: Errors, Seq: 14, Write: 13, Reconcile: 10, Site: 1},
		},
		Skips: []Skip{{Reason: ServerNotAllowed, Write: 15, Site: 1, Server: "https://example.com"}},
	}
	if got := Read(d.File().Recorder); !reflect.DeepEqual(got, want) {
		t.Errorf("got  %+v\nwant %+v", got, want)
	}
}
