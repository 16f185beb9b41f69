package loop_test

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
	"github.com/informerscope/informerscope/internal/text"
)

// crowdedRecording has 30 controllers that each watch 20 kinds, and names of 70 characters.
func crowdedRecording() *trace.Recorder {
	long := func(stem string, n int) string {
		return fmt.Sprintf("%.34s%02d%.34s", strings.Repeat(stem, 20), n, strings.Repeat(stem, 20))
	}
	p := synthetic.New()
	var informers []*synthetic.Informer
	for i := range 20 {
		informers = append(informers, p.Informer(long("ClusterPolicy", i), ""))
	}
	var last *synthetic.Controller
	for i := range 30 {
		last = p.Controller(long("certificate-", i))
		last.Watch("For", informers[0])
		for _, inf := range informers[1:] {
			last.Watch("Watches", inf)
		}
	}
	for i := range 4 {
		key, inf := "shop/"+long("alertmanager-", i), informers[i%2*19]
		inf.Deliver(inf.Put(key))
		r := last.Start(key)
		r.Get(inf, key)
		inf.Deliver(r.Update(inf, key, synthetic.Field("status.conditions")))
		r.Reject(inf, synthetic.Request{Verb: trace.VerbUpdate, Key: key}, 409, "conflict")
		r.Fail("conflict")
	}
	return p.Rec
}

func TestACrowdedRecordingIsLegibleAndCounted(t *testing.T) {
	const stride = 37 // events in a step
	rec := crowdedRecording()
	at := loop.Moment{System: state.NewSystem(rec), Analysis: analysis.Of(rec), Run: &loop.Run{}}
	trips := 0
	for at.To = rec.Len() % stride; at.To <= rec.Len(); at.From, at.To = at.To, at.To+stride {
		for _, v := range rooms {
			d := loop.Build(at, v)
			m := motionOf(d)
			trips += len(m.Trips())
			if fault := cmp.Or(append(m.GeometryFaults(), problem(d.Shapes, d.W, d.H))...); fault != "" {
				t.Fatalf("event %d at %v px: %s", at.To, d.W, fault)
			}
			got := words(d.Shapes, "")
			kinds := regexp.MustCompile(`Cl[^ ]*…[^ ]*`).FindAllString(words(d.Shapes, "open:"), -1)
			if slices.Sort(kinds); len(slices.Compact(kinds)) < strings.Count(got, "| watch |") {
				t.Fatalf("event %d at %v px: kinds look alike: %q", at.To, d.W, kinds)
			}
			informers := text.In(v.Lang, "loop.more.informers", "n", strconv.Itoa(20-strings.Count(got, "| watch |")))
			if want := informers + " · " + text.In(v.Lang, "loop.more.controllers", "n", "28"); !strings.Contains(got, want) {
				t.Fatalf("event %d at %v px: want %q in %s", at.To, d.W, want, got)
			}
		}
	}
	if trips < 100 {
		t.Errorf("only %d tokens moved", trips)
	}
}

func TestARecordedWriteComesBackAsOneEvent(t *testing.T) {
	p := synthetic.New()
	pods, c := p.Informer("Pod", ""), p.Controller("web")
	c.Watch("For", pods)
	pods.Deliver(pods.Put("a"))
	r := c.Start("a")
	from := p.Rec.Len()
	written := r.Update(pods, "a", synthetic.Field("spec"))
	answered := p.Rec.Len()
	pods.Deliver(written)

	at := loop.Moment{System: state.NewSystem(p.Rec), Analysis: analysis.Of(p.Rec), From: from, To: p.Rec.Len()}
	const want = "a cache>read, a worker>request, a request>server, a server>watch, a watch>cache, a cache>gate, a handler>add, a worker>held"
	if got := stations(motionOf(loop.Build(at, loop.View{}))); got != want {
		t.Errorf("the trips are %s, want %s", got, want)
	}
	at.To = answered
	if got := words(loop.Build(at, loop.View{}).Shapes, "watch:"); got != "@102" {
		t.Errorf("before the event arrives, the watch has %q", got)
	}
}
