package running

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/text"
)

const ms = time.Millisecond

// run is a simulated cluster and controller with their graph.
type run struct {
	*Graph
	t     testing.TB
	world *sim.World
	pods  []string
	made  int
}

func newRun(t testing.TB, seed uint64, indexes ...string) *run {
	world, err := sim.New(sim.Config{
		Engine: sim.Newest(), Cluster: true, Handlers: []string{"h1=enqueue"}, Seed: seed, Base: time.Second, Max: 8 * time.Second,
		Indexes: append([]string{"byNode=.spec.nodeName"}, indexes...),
	})
	if err != nil {
		t.Fatal(err)
	}
	r := &run{Graph: New(world.Recorder()), t: t, world: world}
	r.do("auto on")
	r.set(2, 500*ms, 0)
	return r
}

func (r *run) do(format string, args ...any) {
	r.t.Helper()
	c, err := sim.ParseCommand(fmt.Sprintf(format, args...))
	if err == nil {
		err = r.world.Do(c)
	}
	if err != nil {
		r.t.Fatal(err)
	}
}

// write changes a Pod. Unlike a scenario, it takes any name.
func (r *run) write(verb, key string) {
	r.t.Helper()
	if err := r.world.Do(sim.Command{Verb: verb, NS: "shop", Name: strings.TrimPrefix(key, "shop/")}); err != nil {
		r.t.Fatal(err)
	}
}

func (r *run) set(workers int, takes time.Duration, failing float64) {
	r.do("set workers %d", workers)
	r.do("set duration %v", takes)
	r.do("set failure %v", failing)
	r.SetWorkers(r.now, workers, takes)
}

// create makes Pods with generated names.
func (r *run) create(owner string, n int) {
	const alphabet = "bcdfghjklmnpqrstvwxz2456789"
	for range n {
		r.made++
		key := "shop/" + owner + "-"
		for i, rest := 0, r.made*7919; i < 5; i, rest = i+1, rest/len(alphabet) {
			key += string(alphabet[rest%len(alphabet)])
		}
		r.Own(key, owner)
		r.do("create %s node-%d", key, 1+r.made%4)
		r.pods = append(r.pods, key)
	}
}

func (r *run) delete(i int) {
	r.write("delete", r.pods[i])
	r.pods = slices.Delete(r.pods, i, i+1)
}

func (r *run) wait(d time.Duration) {
	for r.world.Now() < int64(r.now+d) {
		r.world.AdvanceTo(int64(r.now + d))
	}
	r.Advance(r.now + d)
}

// start lists the Pods, and waits until all are reconciled.
func (r *run) start() {
	r.set(2, 0, 0)
	r.do("start")
	r.wait(20 * time.Second)
	r.set(2, 500*ms, 0)
	r.wait(2 * Lag)
}

// stir does something random, and sometimes a burst.
func (r *run) stir(random *rand.Rand) {
	switch n := random.IntN(200); {
	case n < 25:
		r.write("update", r.pods[random.IntN(len(r.pods))])
	case n < 28:
		r.create("web-5f7c9d8b6", 1+random.IntN(3))
	case n < 34 && len(r.pods) > 1:
		r.delete(random.IntN(len(r.pods)))
	case n == 34:
		for range random.IntN(70) {
			r.write("update", r.pods[random.IntN(len(r.pods))])
		}
	case n == 35:
		r.do("error(410)")
	case n == 36 || n == 37:
		r.set(1+random.IntN(10), time.Duration(random.IntN(5))*300*ms, float64(random.IntN(5))/4)
	}
}

func view(w, h float64, lang string, isLive bool) View {
	v := View{W: w, H: h, Lang: lang, Live: isLive, Source: "12 Pods"}
	v.Text = func(key string, args ...string) string { return text.In(lang, key, args...) }
	if isLive {
		v.Source = "demo cluster"
	}
	return v
}

var laptop = view(1318, 500, "en", true)

func (r *run) resting() []draw.Shape {
	f := r.Frame(laptop)
	return f.Resting()
}

// passing returns the things of a frame that have a role.
func passing(f diagram.Frame, r role) (found []diagram.Passing) {
	for _, p := range f.Passing {
		if role(p.ID)%roles == r {
			found = append(found, p)
		}
	}
	return found
}

// bodies returns the tokens and dots whose middle is in an area.
func bodies(shapes []draw.Shape, area rect) (found []draw.Shape) {
	for _, s := range shapes {
		if diagram.IsBody(&s) && area.Contains(diagram.Bounds(&s).Centre()) {
			found = append(found, s)
		}
	}
	return found
}

func wordsOf(shapes ...draw.Shape) string {
	var all strings.Builder
	for _, s := range shapes {
		for _, r := range s.Runs {
			all.WriteString(r.Text)
		}
		if s.Runs != nil {
			all.WriteString("|")
		}
	}
	return strings.ReplaceAll(all.String(), "\u00a0", " ")
}
