package film_test

import (
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/scenarios"
)

func TestAKeyKeepsItsColourAlongTheCorePath(t *testing.T) {
	inks, firstIn, repeats := map[string]draw.Ink{}, map[string]string{}, 0
	for _, stage := range scenarios.CorePath() {
		for _, l := range stage.Lessons {
			f, err := film.Record(l, l.Engines[len(l.Engines)-1])
			if err != nil {
				t.Fatal(err)
			}
			for _, s := range f.Frame(f.Last()/2, film.Look{}).Shapes {
				switch {
				case !diagram.IsBody(&s) || !s.Fill.IsToken() || firstIn[s.Key] == l.ID:
				case firstIn[s.Key] == "":
					inks[s.Key], firstIn[s.Key] = s.Fill, l.ID
				case inks[s.Key] != s.Fill:
					t.Errorf("%s is %v in %s, and %v in %s", s.Key, inks[s.Key], firstIn[s.Key], s.Fill, l.ID)
				default:
					repeats++
				}
			}
		}
	}
	if repeats < 10 {
		t.Errorf("only %d tokens repeat a key of an earlier lesson", repeats)
	}
}
