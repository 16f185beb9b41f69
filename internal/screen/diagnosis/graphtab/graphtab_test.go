package graphtab

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/replay"
	"github.com/informerscope/informerscope/internal/figure/clipfile"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

var sheet = Sheet{W: 1200, H: 500, TimelineW: 800, TimelineH: 50, Lang: "en", Palette: draw.Light()}

func recordingOf(rec *trace.Recorder) Recording {
	return Recording{Source: replay.Source{Analysis: analysis.Of(rec), System: state.NewSystem(rec)}}
}

// payroll records one reconcile a second.
func payroll(seconds int) Recording {
	p := synthetic.New()
	salaries, c := p.Informer("Salary", ""), p.Controller("payroll")
	c.Watch("For", salaries)
	for range seconds {
		salaries.Deliver(salaries.Put("acme/carol"))
		c.Start("acme/carol").Succeed()
		p.Sleep(time.Second)
	}
	return recordingOf(p.Rec)
}

// page keeps frames as web/viewer/graph.js does.
type page struct {
	resting, looks, tokens []string
	moves                  bool
}

var lookPrefix = regexp.MustCompile(`g-look\d+`)

func (p *page) show(t *testing.T, encoded []byte) {
	t.Helper()
	var f struct {
		More, Forgets  bool
		Resting, Looks []json.RawMessage
		Passing        []int
	}
	if err := json.Unmarshal(encoded, &f); err != nil {
		t.Fatal(err)
	}
	if old := p.resting; f.Resting != nil {
		p.resting = make([]string, len(f.Resting))
		for i, group := range f.Resting {
			if p.resting[i] = string(group); p.resting[i] == "null" {
				p.resting[i] = old[i]
			}
		}
	}
	if f.Forgets {
		p.looks = nil
	}
	for _, look := range f.Looks {
		p.looks = append(p.looks, lookPrefix.ReplaceAllString(string(look), ""))
	}
	p.tokens, p.moves = nil, f.More
	for token := range slices.Chunk(f.Passing, 3) {
		p.tokens = append(p.tokens, fmt.Sprint(p.looks[token[0]], token[1:]))
	}
}

func TestChangesAddUpToTheWholePicture(t *testing.T) {
	const seed = 1
	rec, random := recordingOf(synthetic.Workload(6000)), rand.New(rand.NewPCG(seed, 0))
	patched, whole := New(rec, false), New(rec, false)
	var got page
	var sent, full int
	for i := range 400 {
		if i%100 == 99 {
			at, controller := fmt.Sprint(random.Float64()), strconv.Itoa(1+random.IntN(3))
			for _, m := range []*Model{patched, whole} {
				m.Update("graph-controller", controller)
				m.Update("graph-seek", at)
			}
		}
		change, _ := patched.Frame(Request{Sheet: sheet, Elapsed: 33})
		all, _ := whole.Frame(Request{Sheet: sheet, Elapsed: 33, IsBlank: true})
		var want page
		got.show(t, change)
		want.show(t, all)
		if !slices.Equal(got.resting, want.resting) || !slices.Equal(got.tokens, want.tokens) {
			t.Fatalf("seed %d: frame %d differs from a complete one", seed, i)
		}
		sent, full = sent+len(change), full+len(all)
	}
	t.Logf("%d bytes, and %d for complete frames", sent, full)
	if sent > full/10 {
		t.Error("want at most a tenth")
	}
}

func TestTheLooksAreBounded(t *testing.T) {
	var l layers
	var p page
	for i := range 3 * maxLooks {
		token := []draw.Shape{{Kind: draw.Circle, R: float64(i + 1), Fill: draw.Text}}
		p.show(t, append(l.appendPassing([]byte(`{"more":true`), []diagram.Passing{{Shapes: token}}, &sheet), '}'))
		if len(p.looks) > maxLooks+1 || !strings.Contains(p.tokens[0], `"`+strconv.Itoa(i+1)+`"`) {
			t.Fatalf("frame %d has %d looks and shows %s", i, len(p.looks), p.tokens)
		}
	}
}

func TestASelectionPlaysToItsEndAndChangesTheViewOnce(t *testing.T) {
	m := New(payroll(10), false)
	m.ShowTime(2 * time.Second)
	m.Update(m.Shortcut("["))
	m.ShowTime(4 * time.Second)
	m.Update(m.Shortcut("]"))
	m.Update("graph-play-selected", "")
	if now := m.player.Now(); now != 2*time.Second {
		t.Errorf("it starts at %v", now)
	}
	var p page
	views := 0
	for range 300 {
		encoded, changesView := m.Frame(Request{Sheet: sheet, Elapsed: 100})
		if p.show(t, encoded); changesView {
			views++
		}
	}
	if p.moves || views != 1 || m.player.Now() != 4*time.Second {
		t.Errorf("at %v after %d new views, moving: %t", m.player.Now(), views, p.moves)
	}
}

func TestReducedMotionWaitsForPlay(t *testing.T) {
	m := New(payroll(3), true)
	if m.player.NeedsFrames() {
		t.Error("it plays by itself")
	}
	if m.Update("graph-step", "1"); m.player.NeedsFrames() {
		t.Error("a step is animated")
	}
	if m.Update(m.Shortcut("Space")); !m.player.IsPlaying() {
		t.Error("Space does not play")
	}
}

func TestBadValuesStayWithinTheRecording(t *testing.T) {
	m := New(payroll(3), false)
	for _, action := range []string{"seek", "speed", "controller", "informer", "step", "brush", "from", "to"} {
		for _, value := range []string{"", "NaN", "-7", "99999", "1e300 -Inf"} {
			m.Update("graph-"+action, value)
			now, s := m.player.Now(), m.selected
			if now != m.span().clamp(now) || s.Length() < 0 || s.To > m.span().To {
				t.Errorf("%s %q: at %v, with the selection %v", action, value, now, s)
			}
		}
	}
}

func clipDialogFor(rec Recording, from, to string) *Model {
	m := New(rec, false)
	m.Update("clip-open", "")
	m.Update("clip-from", from)
	m.Update("clip-to", to)
	return m
}

var svgClip = clipfile.Options{Format: clipfile.SVG, Lang: "en"}

func TestTheDialogJudgesAClipBeforeItIsDrawn(t *testing.T) {
	for _, c := range []struct {
		from, to, want string
		starts         bool
	}{
		{"1", "3", "plays for about", true},
		{"500ms", "3s", "plays for about", true},
		{"95", "200", "so the clip stops there", true},
		{"0", "90", "of the recording fits", false},
		{"200", "300", "Nothing was recorded", false},
		{"3", "1", "Enter two times", false},
		{"", "1", "Enter two times", false},
	} {
		m, root := clipDialogFor(payroll(100), c.from, c.to), dom.New("div")
		m.Update("graph-speed", "1")
		m.Dialog(root, "en")
		if starts := m.StartClip(svgClip) != nil; starts != c.starts || !strings.Contains(root.TextContent(), c.want) {
			t.Errorf("%+v: starts is %t, and the dialog says %q", c, starts, root.TextContent())
		}
	}
}

func TestOnlyABareTimeIsFollowedByAUnit(t *testing.T) {
	root := dom.New("div")
	clipDialogFor(payroll(100), "500ms", "3").Dialog(root, "zh")
	if got := root.TextContent(); !strings.Contains(got, "从到秒") {
		t.Errorf("the dialog says %q, want a unit after the second field only", got)
	}
}

func TestAnAnonymisedClipHasNoNames(t *testing.T) {
	m := clipDialogFor(payroll(3), "0", "1.5")
	for _, wantsNames := range []bool{true, false} {
		m.StartClip(svgClip)
		job := m.ClipJob()
		file := job.File
		for content, _, _, ok := job.Next(); ok; content, _, _, ok = job.Next() {
			file += content
		}
		for _, name := range []string{"payroll", "Salary", "carol"} {
			if strings.Contains(file, name) != wantsNames || !strings.Contains(file, "Workqueue") {
				t.Errorf("want a graph, with %s: %t", name, wantsNames)
			}
		}
		if m.Update("clip-anonymise", ""); m.ClipJob() != nil {
			t.Error("the job goes on with its old options")
		}
	}
}
