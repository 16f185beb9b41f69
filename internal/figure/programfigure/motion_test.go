package programfigure

import (
	"cmp"
	"path/filepath"
	"slices"
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/motiontest"
	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/internal/figure/program"
	"github.com/informerscope/informerscope/scenarios/viewname"
)

func TestTokensKeepToTheirTracksAndSets(t *testing.T) {
	dirs, _ := filepath.Glob("../../cli/render/testdata/programs-v1/*")
	saved, _ := filepath.Glob("../../cli/render/testdata/saved-v1/*")
	dirs = append(dirs, saved...)
	trips := 0
	for _, dir := range dirs {
		recording, err := program.Read(dir)
		if err != nil {
			t.Fatal(err)
		}
		f, err := New(recording)
		if err != nil {
			t.Fatal(err)
		}
		for n := 1; n <= f.Film.Last(); n++ {
			view := cmp.Or(f.program.Steps[n].View, f.program.Steps[n].Scene.View)
			if hasNoTracks := slices.Contains([]string{viewname.Index, viewname.Replace, viewname.Limiter}, view); hasNoTracks {
				continue
			}
			for _, layout := range []string{"embed", "phone"} {
				picture := f.Film.Step(n, film.Look{Lang: "en", Layout: layout}).Draw()
				m := motiontest.Motion{Still: picture.Shapes, Moves: picture.Trips()}
				trips += len(m.Trips())
				faults := m.GeometryFaults()
				if view != viewname.Tree { // which shows the heap twice
					faults = append(faults, m.FrameFault(func(frame []draw.Shape) string { return motiontest.SetFault(frame, false) }))
				}
				if ends := motiontest.LooseEnds(m.Still); ends != nil {
					t.Errorf("%s, step %d, %s: tracks end at %v", dir, n, layout, ends)
				}
				if faults = slices.DeleteFunc(faults, func(s string) bool { return s == "" }); len(faults) > 0 {
					t.Errorf("%s, step %d, %s: %q", dir, n, layout, faults)
				}
			}
		}
	}
	if trips == 0 {
		t.Error("nothing moved")
	}
}
