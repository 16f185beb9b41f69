package replay_test

import (
	"fmt"
	"runtime"
	"sort"
	"sync"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/diagram/replay"
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/screen/home/demo"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
	"github.com/informerscope/informerscope/internal/text"
)

const benchTick = 16 * time.Millisecond

var benchMillion = sync.OnceValue(func() *analysis.Analysis { return analysis.Of(synthetic.Workload(1_000_000)) })

// benchControllers names the first controllers of the workload.
var benchControllers = []string{"hot loop", "many keys"}

// benchScreen is what a host keeps.
type benchScreen struct {
	*replay.Player
	narrator replay.Narrator
	timeline replay.Timeline
}

func newBenchScreen(a *analysis.Analysis, c int) *benchScreen {
	return &benchScreen{Player: replay.New(replay.Source{Analysis: a, System: state.NewSystem(a.Rec)}, analysis.ControllerID(c))}
}

func (s *benchScreen) draw() []draw.Shape {
	s.narrator.Sentence(s.Player, "en")
	replay.Footer(s.Player, "en")
	s.timeline.Shapes(s.Player, 860, 60, "en")
	return s.Frame(replay.View{W: demo.Wide.W, H: demo.Wide.H, Lang: "en"}).Shapes
}

// benchBeside alternates between batches of two operations, and reports the ratio of their times.
func benchBeside(b *testing.B, batch int, ours, base func(i int)) {
	var took [2]time.Duration
	done := 0
	for ; b.Loop(); done += batch {
		for side, run := range []func(int){ours, base} {
			start := time.Now()
			for i := range batch {
				run(done + i)
			}
			took[side] += time.Since(start)
		}
	}
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(float64(took[0].Microseconds())/float64(done), "µs/player")
	b.ReportMetric(float64(took[1].Microseconds())/float64(done), "µs/base")
	b.ReportMetric(float64(took[0])/float64(took[1]), "ratio")
}

// BenchmarkFrameBesideHome plays the second half of one million events. The target is a ratio of at most 2.
func BenchmarkFrameBesideHome(b *testing.B) {
	for i, name := range benchControllers {
		for _, speed := range []replay.Speed{replay.Auto, 1} {
			b.Run(fmt.Sprintf("%s/speed=%g", name, speed), func(b *testing.B) {
				home, err := demo.New(nil, demo.Defaults)
				if err != nil {
					b.Fatal(err)
				}
				view := running.View{W: demo.Wide.W, H: demo.Wide.H, Lang: "en", Text: text.For("en").Text}
				s := newBenchScreen(benchMillion(), i+1)
				s.SetSpeed(speed)
				play := func(int) {
					if _, end := s.Span(); !s.IsPlaying() {
						s.Seek(end / 2)
						s.Play()
					}
					s.Tick(benchTick)
					s.draw()
				}
				play(0)
				benchBeside(b, 60, play, func(int) {
					home.AdvanceTo(home.Now() + benchTick)
					home.Graph().Frame(view)
				})
			})
		}
	}
}

// BenchmarkSeekBesideStepView jumps in one million events, up to the SVG elements of the picture. The target is a
// ratio of at most 1.
func BenchmarkSeekBesideStepView(b *testing.B) {
	const positions = 1000
	a := benchMillion()
	timeOf := func(i int) int64 { return a.End() * int64(positions-i*617%positions) / positions }
	for i, name := range benchControllers {
		b.Run(name, func(b *testing.B) {
			s, c := newBenchScreen(a, i+1), &a.Controllers[i+1]
			graph := func(i int) {
				s.Seek(time.Duration(timeOf(i)))
				svgwriter.Tree(s.draw(), svgwriter.Options{})
			}
			m := loop.Moment{System: state.NewSystem(a.Rec), Analysis: a, Run: &loop.Run{}}
			stepView := func(i int) {
				m.Now = timeOf(i)
				n := sort.Search(len(c.Reconciles)-1, func(n int) bool { return a.At(a.Reconciles[c.Reconciles[n]].Start) >= m.Now })
				r := &a.Reconciles[c.Reconciles[n]]
				m.From, m.To = uint64(r.Start-1), uint64(r.Start)
				steps := explain.New(a, "en").Cause(a.FirstCause(c.Reconciles[n]))
				d := loop.Build(m, loop.View{Layout: scene.Wide, Lang: "en", Controller: c.Component, Only: true, Key: a.KeyName(r.Key), Steps: steps})
				loop.Caption(m, "en")
				svgwriter.Tree(d.Shapes, svgwriter.Options{})
			}
			// The first seek goes to the end, and builds the checkpoints.
			graph(0)
			stepView(0)
			benchBeside(b, 10, graph, stepView)
		})
	}
}

// BenchmarkFollowingMemory compares the heap of a player after 2, 10 and 20 minutes.
func BenchmarkFollowingMemory(b *testing.B) {
	benchFollow(time.Second) // loads the messages
	for b.Loop() {
		early, _ := benchFollow(2 * time.Minute)
		middle, _ := benchFollow(10 * time.Minute)
		late, recording := benchFollow(20 * time.Minute)
		b.ReportMetric(early/1e3, "kB/2min")
		b.ReportMetric(middle/1e3, "kB/10min")
		b.ReportMetric(late/1e3, "kB/20min")
		b.ReportMetric(late/early, "ratio")
		b.ReportMetric(recording/1e6, "MB/recording")
	}
}

// benchFollow follows ten reconciles a second, each of which replaces a Pod. It returns the bytes that are freed by
// dropping the player, and then the recording with its analysis and its state.System.
func benchFollow(length time.Duration) (player, recording float64) {
	const period, keys = 100 * time.Millisecond, 50
	heap := func() float64 {
		var stats runtime.MemStats
		runtime.GC()
		runtime.GC()
		runtime.ReadMemStats(&stats)
		return float64(stats.HeapAlloc)
	}
	shop := synthetic.NewShop()
	pods := shop.Informer("Pod", "")
	shop.Widget.Watch("Owns", pods)
	a := analysis.Of(shop.Rec)
	s := newBenchScreen(a, 1)
	s.Grow(true, false)
	s.Follow()
	var podOf [keys]string
	for i := range int(length / period) {
		key := fmt.Sprint("shop/web", i%keys)
		shop.Create(key)
		if old := podOf[i%keys]; old != "" {
			pods.Deliver(pods.Remove(old))
		}
		r := shop.Widget.Start(key)
		pod := r.Create(pods, key+"-")
		r.Succeed()
		pods.Deliver(pod)
		podOf[i%keys] = pod.Key
		shop.Sleep(period)
		a.Update()
		s.Grow(true, false)
		s.Tick(period)
		s.draw()
	}
	source, withPlayer := s.Source(), heap()
	runtime.KeepAlive(s)
	withRecording := heap()
	runtime.KeepAlive(source)
	return withPlayer - withRecording, withRecording - heap()
}
