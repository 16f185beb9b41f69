package tracecluster

import (
	"bytes"
	"os"
	"strconv"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/server/hub"
)

func TestWhatIsNoTraceOfAClusterIsRefused(t *testing.T) {
	for text, says := range map[string]string{
		"": "", "{}": "", "<html>": "", `{"format":"informerscope-trace","version":1}`: "no API objects",
		`{"format":"informerscope-trace","version":99}`: "version",
	} {
		if _, err := Load(strings.NewReader(text)); err == nil || !strings.Contains(err.Error(), says) {
			t.Errorf("Load(%q) = %v, want an error that says %q", text, err, says)
		}
	}
}

// A lesson's trace, too, is a cluster's: with relists, deletions and versions that go up.
func TestLessonsArePlayed(t *testing.T) {
	played := 0
	for _, l := range scenarios.List() {
		run, err := l.Run(l.Engines[0])
		if err != nil {
			t.Fatal(err)
		}
		var file bytes.Buffer
		if err := run.World.Recorder().WriteJSON(&file); err != nil {
			t.Fatal(err)
		}
		c, err := Load(&file)
		if err != nil {
			continue // a lesson of the queue alone
		}
		played++
		last := uint64(0)
		known := map[string]bool{}
		for _, ch := range c.changes {
			if ch.rv <= last || ch.o.ResourceVersion == "" || known[ch.key] != (ch.kind != "ADDED") {
				t.Errorf("%s: %s of %s at %d after %d, known: %v", l.ID, ch.kind, ch.key, ch.rv, last, known[ch.key])
			}
			last, known[ch.key] = ch.rv, ch.kind != "DELETED"
		}
		c.Advance(c.length)
		if _, err := c.List(t.Context(), hub.Collection{Resource: c.resource}, hub.ListFrom{}); err != nil {
			t.Errorf("%s: %v", l.ID, err)
		}
	}
	if played < 20 {
		t.Errorf("%d lessons were played, want at least 20", played)
	}
}

func TestKubectlOutputIsServedAsItsResource(t *testing.T) {
	for kind, want := range map[string]string{"Policy": "policies", "Gateway": "gateways", "Mesh": "meshes", "Class": "classes"} {
		c, err := Load(strings.NewReader("apiVersion: example.com/v2\nkind: " + kind + "\nmetadata:\n  name: a\n"))
		if err != nil {
			t.Fatal(err)
		}
		if r := c.resource; r.Resource != want || r.APIVersion() != "example.com/v2" || r.Namespaced || len(c.changes) != 1 {
			t.Errorf("%s is served as %#v with %d changes", kind, r, len(c.changes))
		}
	}
}

func TestControllerRecordingIsRefused(t *testing.T) {
	data, err := os.ReadFile("../../core/trace/testdata/format2.jsonl")
	if err != nil {
		t.Fatal(err)
	}
	if _, err := Load(bytes.NewReader(data)); err == nil || !strings.Contains(err.Error(), "informerscope open") {
		t.Errorf("error %v does not suggest the open command", err)
	}
}

func TestOwnersAreServedWithoutBodies(t *testing.T) {
	rec := trace.New(0)
	fifo, store := rec.AddPart("fifo", "fifo atomic"), rec.AddPart("store", "store")
	for i, owner := range []trace.Owner{{Kind: "Job", Name: "web"}, {}} { // the second is from an older release
		key := rec.Intern("pod-" + strconv.Itoa(i))
		object := rec.AddObject(trace.Object{Key: rec.Text(key), RV: "1"})
		rec.SetOwner(object, owner)
		fifo.Emit(trace.FIFOPush, key).Val = object
		store.Emit(trace.StorePut, key).Val = object
		store.Note(trace.IndexAdd, key, "byOwner=web", 0, 0)
	}
	var file bytes.Buffer
	if err := rec.WriteJSON(&file); err != nil {
		t.Fatal(err)
	}
	c, err := Load(&file)
	if err != nil {
		t.Fatal(err)
	}
	for i, kind := range []string{"Job", ""} {
		if got := c.changes[i].o.JSON(); !strings.Contains(got, `"ownerReferences":[{"kind":"`+kind+`","name":"web"}]`) {
			t.Errorf("served %s", got)
		}
	}
}
