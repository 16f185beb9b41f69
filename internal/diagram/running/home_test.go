package running_test

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/screen/home/demo"
	"github.com/informerscope/informerscope/internal/text"
)

func TestEveryFrameOfTheHomePageIsTrue(t *testing.T) {
	all, limits := []demo.Settings{demo.Defaults}, [...]demo.Settings{demo.Min, demo.Max}
	for i := range 16 {
		all = append(all, demo.Settings{
			Changes: limits[i&1].Changes, Workers: limits[i>>1&1].Workers, Takes: limits[i>>2&1].Takes, Failing: limits[i>>3].Failing,
		})
	}
	names := [][]string{nil, running.HardNames["Chinese"], running.HardNames["similar"]}
	for seed, settings := range all {
		random := rand.New(rand.NewPCG(uint64(seed), 0))
		for i, size := range demo.Sizes {
			d, err := demo.New(names[(seed+i)%len(names)], settings)
			if err != nil {
				t.Fatal(err)
			}
			var faults []string
			for range 150 {
				if random.IntN(12) == 0 {
					d.Change(d.Keys()[random.IntN(2)])
				}
				d.AdvanceTo(d.Now() + time.Duration(random.IntN(300))*time.Millisecond)
				f := d.Graph().Frame(running.View{W: size.W, H: size.H, Lang: "en", Text: text.For("en").Text})
				if fault := running.FrameFault(f.Shapes); fault != "" {
					faults = append(faults, fmt.Sprint(d.Now(), ": ", fault))
				}
			}
			if faults != nil {
				t.Errorf("seed %d, %s, %+v: %d wrong frames, first at %s", seed, size.Name, settings, len(faults), faults[0])
			}
		}
	}
}
