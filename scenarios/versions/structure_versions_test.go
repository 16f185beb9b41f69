//go:build versions

package versions

import (
	"testing"

	"github.com/informerscope/informerscope/internal/figure/catalog"
)

func TestDirectCallsMatchOtherVersions(t *testing.T) {
	for _, v := range []Version{"v0.32.13", "v0.33.13"} {
		t.Run(string(v), func(t *testing.T) {
			o, err := Start(t.Context(), v)
			if err != nil {
				t.Fatal(err)
			}
			defer o.Close()
			compareRandomCalls(t, o, 20)
			checkRemovedCalls(t, o)
			for _, f := range catalog.All {
				if l := f.Scenario(); l.Structure() != "" && v.MissingCall(l) == "" {
					text, _ := f.Source("en") // Scenario has read it
					if sameOnClientGo(t, o, text).Compared() == 0 {
						t.Errorf("%s: nothing was compared", f.ID)
					}
				}
			}
		})
	}
}
