package pipeline

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// crowd returns a state in which n Pods are cached, indexed and queued.
func crowd(n, indexes int) Step {
	rec := trace.New(0)
	s := state.New(rec)
	for i := range n {
		name := nameStyles[1](i)
		key := rec.Intern(name)
		object := rec.AddObject(trace.Object{Key: name, RV: strconv.Itoa(i + 1)})
		s.Apply(trace.Event{Op: trace.StorePut, Key: key, Val: object, At: int64(i)})
		for index := range indexes {
			s.Apply(trace.Event{Op: trace.IndexAdd, Key: key, Val: rec.Intern(fmt.Sprintf("by%d=node-%c", index, 'a'+i%20))})
		}
		s.Apply(trace.Event{Op: trace.QueueAdd, Key: key, After: trace.Dirty | trace.Queued})
	}
	return Step{State: s, Subject: "key " + nameStyles[1](n/2)}
}

func TestFiftyThousandKeysAreCountedExactly(t *testing.T) {
	step := crowd(50_000, 8)
	if len(step.State.Queue) != 50_000 || len(step.State.Store.Items) != 50_000 {
		t.Fatal("the state does not have 50,000 keys")
	}
	for _, width := range []float64{360, 700, 1366} {
		d := Draw(step, viewAt(All, "en", width))
		for _, fault := range append(labelFaults(d), countFaults(d, step.State)...) {
			t.Errorf("%v px: %s", width, fault)
		}
		text := "" // the label can wrap
		for _, s := range d.Shapes {
			text += label(s) + " "
		}
		if !strings.Contains(text, "position 25,001") {
			t.Errorf("%v px: the subject is not drawn with its position", width)
		}
	}
}

// BenchmarkTenTimesTheKeys lays out and paints the whole pipeline from scratch.
func BenchmarkTenTimesTheKeys(b *testing.B) {
	for _, n := range []int{1000, 10_000, 100_000} {
		step := crowd(n, 2)
		v := viewAt(All, "en", 1366)
		v.Recent = true
		b.Run(strconv.Itoa(n), func(b *testing.B) {
			for b.Loop() {
				Draw(step, v)
			}
		})
	}
}

func legendOf(step Step) *diagram.Legend {
	var keys []string
	for _, k := range step.State.Keys {
		keys = append(keys, step.State.Text(k.ID))
	}
	return diagram.NewLegend(keys)
}

func TestALivePartGrowsAtOnceAndShrinksAfterAQuietPeriod(t *testing.T) {
	step := crowd(12, 1)
	step.Subject = ""
	for _, name := range []string{"W1", "W2", "W3"} {
		step.State.AddWorker(name)
	}
	workers := step.State.Workers
	v := viewAt(All, "en", 1366)
	v.Sizer, v.Legend, v.H = &Sizer{}, legendOf(step), 280
	setAt := func(seconds int64, length int) layout.Rect {
		step.Now = seconds * 1e9
		step.State.Workers = workers[:length]
		return Draw(step, v).Parts[ProcessingPart]
	}
	small := setAt(0, 1)
	large := setAt(1, 3)
	if large.W*large.H <= small.W*small.H {
		t.Errorf("processing has %v for 3 workers, and had %v for one", large, small)
	}
	if got := setAt(5, 1); got != large {
		t.Errorf("processing changed from %v to %v before the quiet period", large, got)
	}
	if got := setAt(60, 1); got != small {
		t.Errorf("after the quiet period, processing has %v, want %v", got, small)
	}
}

func TestLiveKeepsItsLayoutWhileNothingChanges(t *testing.T) {
	for _, pods := range []int{1, 3, 12, 2000} {
		for _, width := range []float64{360, 700, 1000, 1366} {
			step := crowd(pods, 2)
			step.Subject = ""
			v := viewAt(All, "en", width)
			v.Recent = true
			v.Sizer, v.Legend = &Sizer{}, legendOf(step)
			_, first := v.Sizer.place(step, v)
			if _, second := v.Sizer.place(step, v); second != first {
				t.Errorf("%d Pods at %v px were laid out twice", pods, width)
			}
		}
	}
}

func TestIndexEntriesLightUpOnlyForTheNamedObject(t *testing.T) {
	step := crowd(3, 2)
	key := nameStyles[1](1)
	v := viewAt(Store, "en", 1366)
	v.Focus = "key:" + key
	for subject, want := range map[string]int{"store": 0, "store " + key: 2} {
		step.Subject = subject
		lit := 0
		for _, s := range Draw(step, v).Shapes {
			if strings.HasPrefix(s.ID, "tag:") && s.Fill == draw.Lit {
				lit++
			}
		}
		if lit != want {
			t.Errorf("%s: %d entries are lit, want %d", subject, lit, want)
		}
	}
}
