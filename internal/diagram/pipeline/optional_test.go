package pipeline

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/text"
)

// savedStep runs commands and returns them as one step of a trace that was saved and read again.
func savedStep(t *testing.T, config sim.Config, commands string) Step {
	t.Helper()
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	w, err := sim.New(config)
	check(err)
	lines, err := sim.ParseInline(commands)
	check(err)
	for _, line := range lines {
		w.Advance(line.Wait)
		check(w.Do(line.Command))
	}
	var file strings.Builder
	check(w.Recorder().WriteJSON(&file))
	rec, err := trace.ReadJSON(strings.NewReader(file.String()))
	check(err)
	step := Step{State: state.New(rec), Prev: state.New(rec)}
	for _, e := range rec.Since(1) {
		step.State.Apply(e)
	}
	return step
}

func TestASavedTraceShowsTheOptionalParts(t *testing.T) {
	queue := sim.Config{Channels: true}
	informer := sim.Config{Channels: true, Engine: sim.Newest(), Cluster: true, Handlers: []string{"slow=5s"}}
	fastSlow := sim.Config{FastSlow: state.FastSlow{Fast: time.Second, Slow: 9 * time.Second, Attempts: 2}}
	for _, c := range []struct {
		config               sim.Config
		plan, part, commands string
		want                 string // matches the labels of the part, in order
	}{
		{queue, Workqueue, ChannelPart, "AddAfter web 5s", `web.*in 5`},
		{queue, Tree, ChannelPart, "hold delay; AddAfter web 5s; AddAfter db 1s; +2s delay wake", `web.*→ heap.*db.*→ queue`},
		{queue, Heap, LoopPart, "run until t=10s", `nextReadyAt not set.*heartbeat woke it`},
		{queue, Workqueue, footerPart, "AddRateLimited web; run until idle", `^this step +AddRateLimited\(web\): 5.ms $`},
		{informer, FIFO, factoryPart, "InformerFor Pod a; InformerFor Pod b; start-factory; run until idle; InformerFor Node b",
			`a, b →.*Pod informer.*1 LIST, 1 WATCH.*b →.*Node informer.*not started`},
		{fastSlow, Heap, HeapPart, "AddRateLimited web x3", `3 9.s.*1–2 1.s.*up to failure 2.*ItemFastSlowRateLimiter`},
	} {
		view := View{Plan: c.plan, TextSize: 13, Text: text.For("en").Text, Options: Options{W: 1200, H: 800}}
		diagram := Draw(savedStep(t, c.config, c.commands), view)
		var labels strings.Builder
		for _, shape := range diagram.Shapes {
			if label(shape) != "" && contains(diagram.Parts[c.part], boundsOf(shape)) {
				fmt.Fprint(&labels, label(shape), " ")
			}
		}
		if !regexp.MustCompile(c.want).MatchString(labels.String()) {
			t.Errorf("%s: %s shows %q, want %s", c.commands, c.part, labels.String(), c.want)
		}
	}
}

func TestCrowdedOptionalPartsAreDrawnWhole(t *testing.T) {
	config := sim.Config{Channels: true, Engine: sim.Newest(), Cluster: true, Handlers: []string{"one=5s", "two=9s"}}
	for style, name := range nameStyles {
		for _, n := range []int{1, 4, 90} {
			commands := "hold delay; InformerFor Pod job; start-factory; run until idle"
			for i := range n {
				commands += fmt.Sprintf("; create %s; AddAfter %[1]s 5s; InformerFor Kind%d %[1]s", name(i), i%9)
			}
			step := savedStep(t, config, commands+"; run until idle")
			for _, plan := range []string{All, FIFO, Store, Workqueue, Heap, Tree} {
				for _, width := range []float64{360, 700, 1366} {
					d := Draw(step, viewAt(plan, "en", width))
					faults := slices.Concat(labelFaults(d), countFaults(d, step.State), labelFaults(Draw(step, viewAt(plan, "zh", width))))
					if len(faults) > 0 {
						t.Errorf("%d names of style %d, %s at %v px: %s", n, style, plan, width, faults[0])
					}
				}
			}
		}
	}
}
