package scene_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/testing/goldentext"
	"github.com/informerscope/informerscope/internal/testing/picturetext"
	"github.com/informerscope/informerscope/internal/text"
)

// sessionVerbs are what readers do in a random session, what happens often more than once.
var sessionVerbs = strings.Split("Add a;Add a;Add b;Add b;Add c;Add d;W1 Get;W1 Get;W1 Get;W2 Get;W2 Get;W3 Get;W4 Get;W2 panic caught;W1 fail;W2 fail;W1 ok;W1 Done;W2 Done;W3 panic;AddAfter a 5s;AddAfter e 1m;AddAfter f 50ms;AddRateLimited b;AddRateLimited c;Forget a;"+
	"create p1 n1;create p2 n2;create p3;update p1;update p2;delete p1;delete p2;step;step;step;step;step;step;close;error(410);error(500);partition;heal;bookmark;resync;add-handler h2;hold controller;run until idle;auto on;ShutDown;ShutDownWithDrain;restart", ";")

// number matches the part of a label that would make it unique.
var number = regexp.MustCompile(`\d+(\.\d+)?`)

// Random sessions reach states that no lesson has. testdata/sessions has a file for each view, which counts
// how often each label appears in each zone and size. N stands for any number.
func TestPicturesOfRandomSessionsAreAsLastSeen(t *testing.T) {
	var columns []scene.Engine
	counts := map[string]map[string][scene.Live + 1]int{} // by view, label and layout
	seen := func(view string, layout scene.Layout, width, height float64, shapes []draw.Shape) {
		if counts[view] == nil {
			counts[view] = map[string][scene.Live + 1]int{}
		}
		lines := []string{fmt.Sprintf("(size) %v × %v", width, height)}
		for _, label := range picturetext.Labels(shapes) {
			lines = append(lines, label.Zone+": "+number.ReplaceAllString(label.Text, "N"))
		}
		for _, line := range lines {
			count := counts[view][line]
			count[layout]++
			counts[view][line] = count
		}
	}
	partsOf := func(l scene.Layout) []string {
		if l == scene.Live {
			return []string{pipeline.All}
		}
		return scene.Plans
	}
	for i := range 48 {
		dice := rand.New(rand.NewPCG(3, uint64(i)))
		cfg := sim.Config{Engine: sim.Engines()[i%len(sim.Engines())], Workers: []string{"W1", "W2", "W3", "W4"}[:1+dice.IntN(4)]}
		if i >= 30 { // with an API server, from which the informer has a list
			cfg.Cluster, cfg.Handlers, cfg.Indexes = true, []string{"h1", "slow=3s"}, []string{"byNode=.spec.nodeName"}
		}
		w, err := sim.New(cfg)
		if err != nil {
			t.Fatal(err)
		}
		s, shown := state.New(w.Recorder()), uint64(0)
		for _, name := range w.Config().Workers {
			s.AddWorker(name)
		}
		column, lots := scene.Engine{Name: w.Config().Engine, State: s.Clone()}, rand.New(rand.NewPCG(4, uint64(i)))
		for n := range 24 {
			verb := sessionVerbs[dice.IntN(len(sessionVerbs))]
			if cfg.Cluster && n < 3 {
				verb = []string{"create p4 n1", "create p5 n2", "start"}[n]
			}
			l, err := sim.ParseLine(verb)
			if err != nil {
				t.Fatal(err)
			}
			before, began := s.Clone(), w.Now()
			w.Advance(l.Wait)
			if w.Do(l.Command) != nil {
				continue
			}
			for _, e := range w.Recorder().Since(shown + 1) {
				s.Apply(e)
				shown = e.Seq
			}
			if n%8 != 7 {
				continue
			}
			if n == 7 {
				before = nil // as where a link leads
			}
			for _, it := range s.Server.Objects.Items {
				shapes, height := scene.Slope(scene.Holders(s, it.Key, text.For("en").Text), scene.Versions(s, it.Key), 320)
				seen("slopes", scene.Wide, 320, height, shapes)
			}
			column.Pops = append(column.Pops, anyPop(s, lots))
			column.Before, column.Prev, column.State = column.Pops[0].State, before, column.Pops[len(column.Pops)-1].State
			for layout := scene.Wide; layout <= scene.Live; layout++ {
				for _, part := range partsOf(layout) {
					v := scene.View{Layout: layout, Plan: part, Prev: before, Began: began, Now: w.Now(), Text: text.For("en").Text}
					width, height := v.Size()
					seen(part, layout, width, height, scene.Build(s, v))
				}
			}
		}
		if columns = append(columns, column); len(columns) == len(sim.Engines()) {
			for layout := scene.Wide; layout < scene.Live; layout++ {
				width, height := scene.CompareSize(layout, len(columns))
				seen("side-by-side", layout, width, height, scene.Compare(columns, scene.View{Layout: layout, Text: text.For("en").Text}))
			}
			columns = nil
		}
	}
	texts := map[string]string{}
	for view, labels := range counts {
		var b strings.Builder
		b.WriteString("# zone: label [count in wide, embed, phone, live]\n")
		for _, line := range slices.Sorted(maps.Keys(labels)) {
			fmt.Fprintln(&b, line, labels[line])
		}
		texts[view] = b.String()
	}
	for layout := scene.Wide; layout <= scene.Live; layout++ {
		for n := range 4 {
			width, height := scene.CompareSize(layout, n+1)
			texts["side-by-side-sizes"] += fmt.Sprintf("layout %d, %d engines: %v × %v px\n", layout, n+1, width, height)
		}
	}
	goldentext.Dir(t, "testdata/sessions", texts)
}

// anyPop is one that left the store so, told a handler up to a dozen things, of which some were handled.
func anyPop(s *state.State, dice *rand.Rand) scene.Pop {
	p := scene.Pop{State: s.Clone(), Open: dice.IntN(4) == 0}
	p.State.CallCount += dice.IntN(12)
	for range dice.IntN(13) {
		if n := len(s.Keys); n > 0 {
			p.Notes = append(p.Notes, state.Note{Kind: trace.NoteAdd + uint8(dice.IntN(3)), Key: s.Keys[dice.IntN(n)].ID, Flags: uint8(dice.IntN(2)) * trace.NoteUnknown})
		}
	}
	return p
}
