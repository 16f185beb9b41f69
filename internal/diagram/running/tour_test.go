package running_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/motiontest"
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/screen/home/demo"
	"github.com/informerscope/informerscope/internal/screen/tour"
	"github.com/informerscope/informerscope/internal/screen/tour/trial"
	"github.com/informerscope/informerscope/internal/text"
)

func eachTour(t *testing.T, check func(t *testing.T, part running.Part, isOn bool)) {
	for part := running.InformerPart; part <= running.IndexPart; part++ {
		for _, isOn := range []bool{false, true} {
			t.Run(fmt.Sprintf("part %d on %t", part, isOn), func(t *testing.T) { check(t, part, isOn) })
		}
	}
}

func tourView(part running.Part, size demo.Size, lang string) running.View {
	size = tour.GraphSize(part, size)
	return running.View{W: size.W, H: size.H, Lang: lang, Text: text.For(lang).Text, Source: "8 Pods"}
}

func TestEveryFrameOfTheTourIsTrue(t *testing.T) {
	eachTour(t, func(t *testing.T, part running.Part, isOn bool) {
		for seed := range uint64(8) {
			random, script := rand.New(rand.NewPCG(seed, 0)), trial.NewScript(part, seed)
			run, v := trial.Show(script, isOn, running.Motion(seed%3)), tourView(part, demo.Sizes[seed%4], "en")
			for !run.IsOver() {
				if isClicking := seed >= 4; isClicking && random.IntN(4) == 0 {
					script.Click(trial.Change{At: run.Now(), Key: script.Pods[random.IntN(len(script.Pods))]})
				}
				run.AdvanceTo(run.Now() + time.Duration(random.IntN(300))*time.Millisecond)
				f := run.Graph.Frame(v)
				if fault := running.TourFault(run.Graph, f.Shapes); fault != "" {
					t.Fatalf("seed %d at %v: %s", seed, run.Now(), fault)
				}
			}
			if c, want := run.Graph.Counts(), trial.Measure(script, isOn); c.Queued+c.Processing+c.Delayed > 0 || c.Reconciles != want.Reconciles {
				t.Errorf("seed %d ends with %+v, want %d reconciles", seed, c, want.Reconciles)
			}
		}
	})
}

func TestTheTourIsLegibleAtEverySize(t *testing.T) {
	eachTour(t, func(t *testing.T, part running.Part, isOn bool) {
		run := trial.Show(trial.NewScript(part, 1), isOn, running.None)
		for at, ok := run.Next(); ok; at, ok = run.Next() {
			run.AdvanceTo(at)
			for _, size := range demo.Sizes {
				for _, lang := range text.Langs() {
					v := tourView(part, size, lang)
					f := run.Graph.Frame(v)
					if running.CheckLabels(t, fmt.Sprint(at, size.Name, lang), f, v); t.Failed() {
						return
					}
					if ends := motiontest.LooseEnds(f.Shapes); ends != nil {
						t.Fatalf("%s: tracks end in the air at %v", size.Name, ends)
					}
					for i := range f.Shapes {
						s := &f.Shapes[i]
						if diagram.IsBody(s) && s.ID != "" && s.H < diagram.SmallToken {
							t.Fatalf("%s: %s has no name", size.Name, s.ID)
						}
						if s.Kind == draw.Words && strings.Contains(s.Runs[0].Text, "…") {
							t.Fatalf("%s: %q is cut", size.Name, s.Runs[0].Text)
						}
					}
				}
			}
		}
	})
}

func TestTheTellingMomentShowsWhatEachPartPrevents(t *testing.T) {
	want := map[running.Part][2]string{
		running.InformerPart:   {`^\w+ has changed, but the controller does not know yet$`, `^The watch sent \w+ as soon as it changed$`},
		running.QueuePart:      {`^3 notifications wait behind the slow db$`, `^db is slow, but the handler is free$`},
		running.DirtyPart:      {`^cart has 7 keys ahead$`, `^\d Adds of web share one reconcile$`},
		running.ProcessingPart: {`^W1 and W2 both have web$`, `^web changed, but waits for W1 to finish$`},
		running.HeapPart:       {`^db: 8 failures$`, `^db: 3 failures$`},
		running.IndexPart:      {`^Pods on node-\d: visited 8, found 2$`, `^Pods on node-\d: visited 2, found 2$`},
	}
	for part, remarks := range want {
		for i, remark := range remarks {
			script := trial.NewScript(part, tour.Seed)
			run := trial.Show(script, i == 1, running.None)
			run.AdvanceTo(script.Telling)
			run.Graph.Frame(tourView(part, demo.Wide, "en"))
			if got := run.Graph.Remark(); !regexp.MustCompile(remark).MatchString(got) {
				t.Errorf("part %d says %q, want %s", part, got, remark)
			}
		}
	}
}

func TestTheWorkerIsShownAsBusyAsItWas(t *testing.T) {
	for _, motion := range []running.Motion{running.Full, running.None} {
		for _, isOn := range []bool{false, true} {
			script := trial.NewScript(running.HeapPart, tour.Seed)
			run, totals := trial.Show(script, isOn, motion), trial.Measure(script, isOn)
			end := totals.Length - time.Millisecond
			if motion == running.Full {
				end += running.Lag
			}
			run.AdvanceTo(end)
			want := fmt.Sprintf("busy %.0f%%", 100*float64(totals.Busy)/float64(totals.Length-script.Changes[0].At))
			says := func(s draw.Shape) bool { return s.Kind == draw.Words && s.Runs[0].Text == want }
			if !slices.ContainsFunc(run.Graph.Frame(tourView(running.HeapPart, demo.Wide, "en")).Shapes, says) {
				t.Errorf("motion %d, on %t: the last frame does not say %q", motion, isOn, want)
			}
		}
	}
}

func TestAWorkerWithoutTheHeapIsNeverDrawnIdle(t *testing.T) {
	for seed := range uint64(4) {
		script := trial.NewScript(running.HeapPart, seed)
		run, v := trial.Show(script, false, running.Full), tourView(running.HeapPart, demo.Wide, "en")
		from, to := script.Changes[0].At+running.Lag, trial.Measure(script, false).Length+running.Lag
		for at := from; at < to; at += 50 * time.Millisecond {
			run.AdvanceTo(at)
			if len(wordsIn(run.Graph.Frame(v), "W1: ")) != 1 {
				t.Fatalf("seed %d: at %v, the card has no key", seed, at)
			}
		}
	}
}

func wordsIn(f diagram.Frame, prefix string) []draw.Shape {
	return slices.DeleteFunc(slices.Clone(f.Shapes), func(s draw.Shape) bool {
		return s.Kind != draw.Words || !strings.HasPrefix(s.Runs[0].Text, prefix)
	})
}

func TestTheOverlapFirstAppearsWithTheProcessingSet(t *testing.T) {
	eachTour(t, func(t *testing.T, part running.Part, isOn bool) {
		run := trial.Show(trial.NewScript(part, tour.Seed), isOn, running.None)
		run.AdvanceTo(time.Minute)
		isDrawn := len(wordsIn(run.Graph.Frame(tourView(part, demo.Wide, "en")), "both")) > 0
		if want := part > running.ProcessingPart || part == running.ProcessingPart && isOn; isDrawn != want {
			t.Errorf("the overlap is drawn: %t", isDrawn)
		}
	})
}

func TestTheFirstStopDrawsEachRequestAndEachChangeThatIsNotSeen(t *testing.T) {
	for seed := range uint64(4) {
		for _, isOn := range []bool{false, true} {
			script := trial.NewScript(running.InformerPart, seed)
			run, v := trial.Show(script, isOn, running.Full), tourView(running.InformerPart, demo.Compact, "en")
			for _, c := range script.Changes {
				run.AdvanceTo(c.At + time.Second)
				run.Graph.Frame(v)
				if got := run.Graph.Remark(); !strings.Contains(got, c.Key) || strings.Contains(got, "does not know") == isOn {
					t.Errorf("seed %d, on %t: after %+v, the remark is %q", seed, isOn, c, got)
				}
			}
			run.AdvanceTo(time.Minute)
			f := run.Graph.Frame(v)
			if got, want := len(wordsIn(f, "LIST"))+len(wordsIn(f, "WATCH")), trial.Measure(script, isOn).Requests; got != want {
				t.Errorf("seed %d, on %t: %d requests are drawn, but the table has %d", seed, isOn, got, want)
			}
		}
	}
}

func TestTheChangesOfTheTourDoNotCoverEachOther(t *testing.T) {
	for _, size := range []demo.Size{demo.Compact, demo.Tall} {
		run, v := trial.Show(trial.NewScript(running.DirtyPart, tour.Seed), false, running.Full), tourView(running.DirtyPart, size, "en")
		for range 200 {
			run.AdvanceTo(run.Now() + 50*time.Millisecond)
			var objects []layout.Rect
			for _, p := range run.Graph.Frame(v).Passing {
				if body := &p.Shapes[0]; diagram.IsBody(body) && body.R < body.H/2 {
					at := layout.Rect{X: body.X + p.DX, Y: body.Y + p.DY, W: body.W, H: body.H}.Inset(layout.Even(2, 2))
					if slices.ContainsFunc(objects, at.Overlaps) {
						t.Fatalf("%s at %v: two objects are at %v", size.Name, run.Now(), at)
					}
					objects = append(objects, at)
				}
			}
		}
	}
}
