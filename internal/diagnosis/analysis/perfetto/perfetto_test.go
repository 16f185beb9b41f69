package perfetto

import (
	"bytes"
	"encoding/json"
	"maps"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
	"github.com/informerscope/informerscope/scenarios"
)

func TestArrowsConnectSlices(t *testing.T) {
	a := analysis.Of(synthetic.Workload(5000))
	var out bytes.Buffer
	if err := Write(&out, Process{Analysis: a}); err != nil {
		t.Fatal(err)
	}
	var file struct{ TraceEvents []entry }
	if err := json.Unmarshal(out.Bytes(), &file); err != nil {
		t.Fatal(err)
	}
	tracks, starts, arrows := map[int][]entry{}, map[int]entry{}, map[string]int{}
	enclosing := func(e entry) string {
		for _, s := range tracks[e.TID] {
			if s.At <= e.At && e.At < s.At+s.Duration {
				return s.Category
			}
		}
		return "nothing"
	}
	for _, e := range file.TraceEvents {
		switch {
		case e.Phase == "X" && enclosing(e) != "nothing", e.Phase == "f" && e.At <= starts[e.ID].At:
			t.Fatalf("%+v overlaps a slice or points backwards", e)
		case e.Phase == "X":
			tracks[e.TID] = append(tracks[e.TID], e)
		case e.Phase == "s":
			starts[e.ID] = e
		case e.Phase == "f":
			arrows[enclosing(starts[e.ID])+" to "+enclosing(e)]++
		}
	}
	writes, calls := len(a.Writes)-1, len(a.Calls)-1 // the last call of the hot loop is still pending
	want := map[string]int{"reconcile to write": writes, "write to handler": writes, "handler to reconcile": calls - 1, "reconcile to reconcile": len(a.Causes) - 1 - calls}
	if !maps.Equal(arrows, want) {
		t.Errorf("got %v, want %v", arrows, want)
	}
}

func TestControlLoopLessonsHaveFlowArrows(t *testing.T) {
	for _, l := range scenarios.List() {
		if l.Program() == nil {
			continue
		}
		run, err := l.Run(l.Engines[0])
		if err != nil {
			t.Fatal(err)
		}
		var b bytes.Buffer
		if err := WriteTrace(&b, run.Recorder, l.ID); err != nil {
			t.Fatal(err)
		}
		var file struct{ TraceEvents []struct{ Ph string } }
		if err := json.Unmarshal(b.Bytes(), &file); err != nil {
			t.Fatalf("%s: %v", l.ID, err)
		}
		phases := map[string]int{}
		for _, e := range file.TraceEvents {
			phases[e.Ph]++
		}
		if phases["X"] == 0 || phases["s"] == 0 || phases["s"] != phases["f"] {
			t.Errorf("%s has the phases %v, want slices and complete arrows", l.ID, phases)
		}
	}
}

func TestAPauseIsASlice(t *testing.T) {
	p := synthetic.New()
	web := p.Controller("web")
	web.Pause()
	p.Sleep(time.Minute)
	web.Resume()
	p.Sleep(time.Minute)
	var out bytes.Buffer
	if err := Write(&out, Process{Analysis: analysis.Of(p.Rec)}); err != nil {
		t.Fatal(err)
	}
	var file struct{ TraceEvents []entry }
	if err := json.Unmarshal(out.Bytes(), &file); err != nil {
		t.Fatal(err)
	}
	if last := file.TraceEvents[len(file.TraceEvents)-1]; last.Name != "paused" || int(last.Duration/1e6) != 60 {
		t.Errorf("the last entry is %+v", last)
	}
}
