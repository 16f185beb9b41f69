package rules_test

import (
	"bytes"
	"io"
	"slices"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/rules"
	"github.com/informerscope/informerscope/internal/diagnosis/input/segments"
)

// partsOf divides a recording into about n parts, as the viewer does.
func partsOf(t *testing.T, rec *trace.Recorder, n int) (parts []*analysis.Analysis) {
	t.Helper()
	var file bytes.Buffer
	if err := rec.WriteJSON(&file); err != nil {
		t.Fatal(err)
	}
	finder := segments.Finder{SplitAbove: 1, PieceBytes: int64(file.Len() / n)}
	set, err := finder.Find([]segments.File{segments.Bytes("rec.jsonl", file.Bytes())}, false)
	if err != nil {
		t.Fatal(err)
	}
	for _, choice := range set.Choices(finder.PieceBytes) {
		d := trace.NewDecoder()
		d.Repair = true
		for _, s := range choice.Segments {
			r, err := s.Open()
			if err != nil {
				t.Fatal(err)
			}
			if _, err := io.Copy(d, r); err != nil || d.EndSegment() != nil {
				t.Fatal(err, d.Close())
			}
			r.Close()
		}
		parts = append(parts, analysis.Of(d.File().Recorder))
	}
	return parts
}

// warned returns the kind and variant of each warning.
func warned(found []analysis.Finding) (names []string) {
	for _, f := range found {
		if f.Severity == analysis.Warning {
			names = append(names, string(f.Kind)+"/"+f.Variant)
		}
	}
	return names
}

func TestAPartHasNoWarningThatTheWholeLacks(t *testing.T) {
	cases := append(slices.Clone(findingCases),
		findingCase{name: "conflicts during an outage", play: func(o *operator, bug bool) {
			if !bug {
				o.Emit(trace.Event{Op: trace.ReflError, Part: o.objects.Reflector, Val: o.Rec.Intern("connection refused")}, 0, 0)
			}
			conflicts(o, 100)
			o.list(0)
		}},
		findingCase{name: "a long scale-up", play: func(o *operator, bug bool) {
			pods := o.owned()
			for range 300 {
				r := o.Start(web)
				pods.Deliver(r.Create(pods, web+"-"))
				r.Succeed()
			}
			if !bug {
				o.Start(web).Succeed()
			}
		}})
	avoided := 0
	for _, c := range cases {
		for _, bug := range []bool{true, false} {
			o := newOperator("Widget", "")
			c.play(o, bug)
			whole := warned(rules.Find(analysis.Of(o.Rec)))
			isNew := func(name string) bool { return !slices.Contains(whole, name) }
			for _, part := range slices.Concat(partsOf(t, o.Rec, 3), partsOf(t, o.Rec, 7)) {
				if got := warned(rules.FindInPart(part)); slices.ContainsFunc(got, isNew) {
					t.Errorf("%s, bug=%t: a part has %v, and the whole has %v", c.name, bug, got, whole)
				}
				if slices.ContainsFunc(warned(rules.Find(part)), isNew) {
					avoided++
				}
			}
		}
	}
	if avoided == 0 {
		t.Error("no part was misleading, so the test proves nothing")
	}
}

func TestALongLoopOrFightIsAWarningInEveryPart(t *testing.T) {
	for want, lap := range map[string]func(*operator){
		"hot-loop/status": func(o *operator) { write(o.Controller, o.objects, web, lastSync) },
		"fight/field": func(o *operator) {
			o.objects.Deliver(o.objects.Put(web, replicas(2, 5)))
			write(o.Controller, o.objects, web, replicas(5, 2))
		},
	} {
		o := newOperator("Widget", "")
		for range 600 {
			o.Sleep(time.Second) // other writers are unknown in the first minute of a part
			lap(o)
		}
		parts := partsOf(t, o.Rec, 4)
		for i, part := range parts {
			if got := warned(rules.FindInPart(part)); len(parts) < 2 || !slices.Equal(got, []string{want}) {
				t.Errorf("part %d of %d: got %v, want %s", i+1, len(parts), got, want)
			}
		}
	}
}
