package tour

import (
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/screen/home"
	"github.com/informerscope/informerscope/internal/screen/home/demo"
	"github.com/informerscope/informerscope/internal/screen/tour/trial"
	"github.com/informerscope/informerscope/internal/text"
)

const frameTime = time.Second / 60

func play(m *model, d time.Duration) {
	for range d / frameTime {
		m.tick(frameTime)
	}
}

func TestTheSwitchReplaysTheReadersClicks(t *testing.T) {
	m := newModel(&stops[2], running.Full)
	before := m.without
	play(m, 2*time.Second)
	m.click("db")
	if m.without.Reconciles != before.Reconciles+1 {
		t.Errorf("%d reconciles after a click, and %d before", m.without.Reconciles, before.Reconciles)
	}
	m.flip()
	if m.run.Now() != 0 {
		t.Errorf("the replay starts at %v", m.run.Now())
	}
	for !m.run.IsOver() {
		m.tick(frameTime)
	}
	if c := m.run.Graph.Counts(); c.Changes != len(m.script.Changes) || c.Reconciles != m.with.Reconciles {
		t.Errorf("the graph has shown %+v, but the table says %d changes and %+v", c, len(m.script.Changes), m.with)
	}
	if m.restart(); m.without != before || !m.isOn {
		t.Errorf("a restart measures %+v, want %+v and the switch on", m.without, before)
	}
}

func TestARunRepeatsUntilAMinuteWithoutInput(t *testing.T) {
	m := newModel(&stops[0], running.Full)
	play(m, 50*time.Second)
	if !m.isPlaying() || m.run.Now() > 30*time.Second {
		t.Fatalf("after 50 s, the run is at %v, and playing: %t", m.run.Now(), m.isPlaying())
	}
	m.keepAwake()
	if play(m, 50*time.Second); !m.isPlaying() {
		t.Fatal("input does not keep the graph running")
	}
	play(m, 11*time.Second)
	stoppedAt := m.run.Now()
	m.keepAwake()
	if play(m, time.Second); m.isPlaying() || m.run.Now() != stoppedAt {
		t.Error("the graph runs after a minute without input")
	}
}

func TestStillsCompareTheSameMoment(t *testing.T) {
	for i := range stops[:len(stops)-1] {
		m := newModel(&stops[i], running.None)
		m.flip()
		if m.isPlaying() || m.run.Now() != m.script.Telling {
			t.Errorf("%s is at %v, want %v", m.id, m.run.Now(), m.script.Telling)
		}
		for steps := 0; m.run.Now() > 0; steps++ {
			if m.step(); steps > 30 {
				t.Fatalf("%s: steps do not lead back to the start", m.id)
			}
		}
	}
}

func TestClicksStopAtTheLimit(t *testing.T) {
	m := newModel(&stops[2], running.Full)
	want := len(m.script.Changes) + trial.MaxClicks
	for range 1000 {
		m.click("web")
		m.tick(frameTime)
	}
	if m.without.Reconciles != want || m.run.Graph.Counts().Queued > want {
		t.Errorf("%d reconciles, want %d", m.without.Reconciles, want)
	}
}

func TestBothLookupsFindTheSamePodsWhateverTheReaderClicks(t *testing.T) {
	m, words := newModel(&stops[5], running.Full), text.For("en").Text
	for range 12 {
		m.click("web")
		play(m, time.Second)
		got := [...]string{visited.value(words, m.without), visited.value(words, m.with), found.value(words, m.without), found.value(words, m.with)}
		if got != [...]string{"8", "2", "2", "2"} {
			t.Fatalf("the table has %v", got)
		}
	}
}

func TestTheSlidersChangeWhatTheLastStopShows(t *testing.T) {
	watch := func(names []string, changes, failing float64) (merged, delayed int) {
		s := demo.Defaults
		s.Changes, s.Failing = changes, failing
		d, err := demo.New(names, s)
		if err != nil {
			t.Fatal(err)
		}
		d.Graph().Notify = func(h running.Happening) {
			if h.Kind == running.Merged {
				merged++
			}
		}
		for range 120 {
			d.AdvanceTo(d.Now() + time.Second)
			delayed += d.Graph().Counts().Delayed
		}
		return merged, delayed
	}
	// The home page has one seed, and other names give other runs.
	for _, names := range [][]string{nil, {"a-1", "b-1", "c-1", "d-1"}, {"a", "b"}, {"a", "b", "c", "d"}} {
		merged, delayed := watch(names, demo.Defaults.Changes, demo.Defaults.Failing)
		moreMerged, _ := watch(names, 2, demo.Defaults.Failing)
		_, moreDelayed := watch(names, demo.Defaults.Changes, 0.9)
		if moreMerged <= merged || moreDelayed <= delayed {
			t.Errorf("%v: merged Adds go from %d to %d, and delayed keys from %d to %d", names, merged, moreMerged, delayed, moreDelayed)
		}
	}
}

// BenchmarkFrameBesideHome reports the time of a frame, as a ratio to the home page's. The target is at most 1.
func BenchmarkFrameBesideHome(b *testing.B) {
	words := text.For("en").Text
	for i := range stops[:len(stops)-1] {
		for _, isOn := range []bool{false, true} {
			b.Run(stops[i].id+"/"+runName(words, isOn), func(b *testing.B) {
				m, front := newModel(&stops[i], running.Full), home.New(demo.Link{})
				if isOn {
					m.flip()
				}
				size, env := GraphSize(m.part, demo.Wide), home.Env{Lang: "en", Text: words, Size: demo.Wide}
				sides := [2]func(){
					func() { m.keepAwake(); m.tick(frameTime); frameOf(m.run, size, "en", words) },
					func() { front.KeepAwake(); front.Tick(frameTime); front.Frame(env) },
				}
				var took [2]time.Duration
				for b.Loop() {
					for side, frame := range sides {
						start := time.Now()
						for range 600 {
							frame()
						}
						took[side] += time.Since(start)
					}
				}
				b.ReportMetric(0, "ns/op")
				b.ReportMetric(float64(took[0])/float64(took[1]), "ratio")
			})
		}
	}
}
