package clipfile

import (
	"math"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagram/replay"
	"github.com/informerscope/informerscope/internal/figure/animation"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

// shop returns a player, in real time, of a controller that gets a new object every second.
func shop(seconds int) *replay.Player {
	s := synthetic.NewShop()
	for i := range seconds {
		key := "shop/" + string(rune('a'+i%26))
		s.Create(key)
		s.Widget.Start(key).Succeed()
		s.Sleep(time.Second)
	}
	a := analysis.New(s.Rec)
	a.Update()
	p := replay.New(replay.Source{Analysis: a, System: state.NewSystem(s.Rec)}, 1)
	p.SetSpeed(1)
	return p
}

func wholeShop(t *testing.T, o Options) *Job {
	t.Helper()
	job, err := New(shop(5), 0, time.Hour, o)
	if err != nil {
		t.Fatal(err)
	}
	return job
}

func TestEveryFormatReportsProgressAndEnds(t *testing.T) {
	for _, format := range Formats {
		job := wholeShop(t, Options{Format: format, Lang: "en", Note: "</script><b>"})
		var percents []int
		var contents []string
		var length time.Duration
		for content, stays, percent, ok := job.Next(); ok; content, stays, percent, ok = job.Next() {
			percents = append(percents, percent)
			length += stays
			if content != "" {
				contents = append(contents, content)
			}
		}
		if len(percents) < 5 || !slices.IsSorted(percents) || slices.Index(percents, 100) != len(percents)-1 {
			t.Errorf("%s: the progress is %v", format, percents)
		}
		isFilm := format == GIF || format == WebM
		if isFilm && (length-hold-job.Clip.Length).Abs() > animation.FrameTime {
			t.Errorf("%s plays for %v, want %v and a pause", format, length, job.Clip.Length)
		}
		if !isFilm && len(contents) != 1 {
			t.Errorf("%s: got %d files", format, len(contents))
		}
		if strings.Contains(contents[0], "<b>") || !strings.Contains(contents[0], "&lt;/script&gt;&lt;b&gt;") {
			t.Errorf("%s does not show its note as text", format)
		}
		if got := job.Outcome(""); !strings.Contains(got, "widget-clip."+format) || !strings.Contains(got, "stops there") {
			t.Errorf("%s ends with %q", format, got)
		}
	}
}

func TestSpritesShowTheFramesAndKeepTheSceneryOnce(t *testing.T) {
	sampled, film := wholeShop(t, Options{Lang: "en"}).takes[0], wholeShop(t, Options{Lang: "en"}).takes[0]
	length := int(sampled.length.Milliseconds())
	for ms := 0; ms <= length; ms += animation.SampleMs {
		sampled.sample(ms)
	}
	clip := sampled.sampled(length)
	isAlike := func(a, b draw.Shape) bool {
		return a.Kind == b.Kind && a.Fill == b.Fill && slices.Equal(a.Runs, b.Runs)
	}
	for ms := 0; ms < length; ms += animation.SampleMs {
		var shown []draw.Shape
		for _, s := range clip.Sprites {
			if s.Keyframes[0].Ms <= ms && ms < s.EndMs {
				shown = append(shown, clip.Looks[s.Look]...)
			}
		}
		if want := film.frame(time.Duration(ms) * time.Millisecond).Shapes; !slices.EqualFunc(shown, want, isAlike) {
			t.Fatalf("at %d ms, the sprites' %d shapes differ from the frame's %d", ms, len(shown), len(want))
		}
	}
	titles := 0
	for _, s := range slices.Concat(clip.Looks...) {
		if len(s.Runs) > 0 && s.Runs[0].Text == "Workqueue" {
			titles++
		}
	}
	if titles != 1 {
		t.Errorf("the clip has the title of the workqueue %d times", titles)
	}
}

func TestABadStretchIsRefused(t *testing.T) {
	p := shop(100)
	for from, want := range map[time.Duration]string{0: "of the recording fits", 10 * time.Minute: "The recording runs from"} {
		if _, err := New(p, from, time.Hour, Options{}); err == nil || !strings.Contains(Problem(err, "en"), want) {
			t.Errorf("from %v: got %v, want %q", from, err, want)
		}
	}
}

func TestALongSentenceStaysAboveTheGraph(t *testing.T) {
	for _, size := range []Size{Wide, Embed, Phone} {
		for _, word := range []string{"failed ", "调谐失败，", "x"} {
			shown := wholeShop(t, Options{Lang: "en", Size: size}).takes[0]
			shown.label = "shop/a-very-long-name"
			shown.sentence = replay.Sentence{Lead: strings.Repeat(word, 9), Rest: strings.Repeat(word, 400)}
			shapes := shown.paintSentence()
			for _, s := range shapes {
				right := s.X + math.Max(s.W, draw.Width(s.Runs, s.Size))
				if right > size.W+margin || s.Y-s.Size < -shown.top-margin || s.Y > 0 {
					t.Errorf("%v: %v ends at %.0f, %.0f", size, s.Runs, right, s.Y)
				}
			}
			if runs := shapes[len(shapes)-1].Runs; runs[len(runs)-1].Text != "…" {
				t.Errorf("%v: the sentence is cut without an ellipsis", size)
			}
		}
	}
}

func TestReadTime(t *testing.T) {
	const want = 1500 * time.Millisecond
	for _, typed := range []string{"1.5", "1.500", "1,5", " 1.5 s", "1500ms", "0m1.5s", "1.5秒", "00:00:01.5"} {
		if got, err := ReadTime(typed); got != want || err != nil {
			t.Errorf("ReadTime(%q) = %v, %v", typed, got, err)
		}
	}
	if got, _ := ReadTime("1m"); got != time.Minute {
		t.Errorf("1m is read as %v", got)
	}
	for _, typed := range []string{"", "soon", "1:30", "1,500"} {
		if got, err := ReadTime(typed); err == nil {
			t.Errorf("%q is read as %v", typed, got)
		}
	}
}

func TestTheScriptIsCurrent(t *testing.T) {
	if original, err := os.ReadFile("../../../web/app/clip.js"); err != nil || string(original) != spriteScript {
		t.Errorf("clip.js differs from web/app/clip.js; run go generate ./internal/figure/clipfile (%v)", err)
	}
}
