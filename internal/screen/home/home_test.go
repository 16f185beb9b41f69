package home

import (
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/motiontest"
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/screen/home/demo"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/domtest"
)

var english = text.For("en").Text

func envOf(m *Model, size demo.Size) Env {
	href := func(page, lesson string) string { return "#" + page + "/" + lesson }
	return Env{Lang: "en", Text: english, Palette: draw.Light(), Size: size, Href: href, Send: m.Update}
}

func figure(m *Model) *dom.Node { return m.Figure(envOf(m, demo.Wide)) }

func status(m *Model) string { return domtest.Text(domtest.Find("role", "status", figure(m))) }

func run(m *Model, d time.Duration) {
	for range d / maxTick {
		m.Tick(maxTick)
	}
}

func parse(query string) (l demo.Link, problems string) {
	values := map[string]string{}
	all, _ := url.ParseQuery(query)
	for name := range all {
		values[name] = all.Get(name)
	}
	l = demo.ParseLink(values, func(id, _, _, _ string) { problems += id })
	return l, problems
}

func format(l demo.Link) string {
	var parts []string
	l.Each(func(name, value string) {
		if value != "" {
			parts = append(parts, name+"="+value)
		}
	})
	return strings.Join(parts, "&")
}

func TestLinksAreClampedAndReported(t *testing.T) {
	for _, c := range []struct{ query, want, problem string }{
		{"names=&sliders=&workers=", "", ""},
		{"names=web, shop/db-0&sliders=fail,workers", "names=web,shop/db-0&sliders=workers,fail", ""},
		{"sliders=none&changes=0.7&takes=1.5s&fail=57", "sliders=none&changes=0.7&takes=1500ms&fail=57", ""},
		{"changes=3/s&fail=50%25", "changes=3&fail=50", ""},
		{"takes=800", "takes=800ms", ""},
		{"workers=1e30", "workers=6", "front.link.clamped"},
		{"changes=-3", "changes=0", "front.link.clamped"},
		{"fail=0.3", "fail=0", "front.link.clamped"},
		{"fail=NaN&workers=3", "workers=3", "link.other"},
		{"takes=long", "", "link.other"},
		{"sliders=speed", "", "link.other"},
		{"names=a/b/c", "", "front.link.names"},
	} {
		l, problem := parse(c.query)
		if format(l) != c.want || problem != c.problem {
			t.Errorf("%s: got %q and %q, want %q and %q", c.query, format(l), problem, c.want, c.problem)
		}
		if problem != "" && !text.For("en").Has(problem) {
			t.Errorf("%s: there is no message %q", c.query, problem)
		}
		if again, problem := parse(format(l)); again != l || problem != "" {
			t.Errorf("%s does not survive a round trip", c.query)
		}
	}
}

func TestStopsAfterAMinuteWithoutInput(t *testing.T) {
	m := New(demo.Link{})
	run(m, idleLimit/2)
	m.KeepAwake()
	run(m, 2*idleLimit)
	m.KeepAwake()
	if m.NeedsFrames() || m.Now() != idleLimit*3/2 {
		t.Fatalf("at %v, NeedsFrames is %v", m.Now(), m.NeedsFrames())
	}
	if said := status(m); said != "" {
		t.Errorf("without input, a screen reader hears %q", said)
	}
	domtest.Click(t, "data-act", "resume", figure(m))
	if !m.NeedsFrames() || domtest.Find("data-act", "resume", figure(m)) != nil {
		t.Error("Resume does not resume")
	}
}

func TestAnAnimatedStepEndsWhereAnInstantStepDoes(t *testing.T) {
	instant, animated, hurried := New(demo.Link{}), New(demo.Link{}), New(demo.Link{})
	for range 20 {
		instant.Update(Step{AtOnce: true})
		animated.Update(Step{})
		run(animated, stepMotion)
		hurried.Update(Step{})
		hurried.Update(Step{})
		for _, m := range []*Model{animated, hurried} {
			if m.NeedsFrames() || m.Now() != instant.Now() || status(m) != instant.Narration(english) {
				t.Fatalf("got %q at %v, want a stop with %q at %v", status(m), m.Now(), status(instant), instant.Now())
			}
		}
	}
}

func TestReducedMotionAnswersAClickAndAStep(t *testing.T) {
	m := New(demo.Link{})
	m.SetMotion(running.None)
	before, start := m.Summary().changes, m.Now()
	domtest.Click(t, "data-key", "db", figure(m))
	if m.Summary().changes != before+1 || !strings.HasPrefix(status(m), "db ") {
		t.Errorf("after a click: %d changes, %d before, and the status %q", m.Summary().changes, before, status(m))
	}
	domtest.Click(t, "data-act", "step", figure(m))
	if m.Now() == start || m.NeedsFrames() {
		t.Errorf("after a step, the time is %v and NeedsFrames is %v", m.Now(), m.NeedsFrames())
	}
}

func TestTheSentenceStaysWhileItsLinkHasTheFocus(t *testing.T) {
	m := New(demo.Link{})
	first := m.Narration(english)
	why := domtest.Find("data-act", "why", figure(m))
	why.Handler("focus")(dom.Event{})
	run(m, 20*time.Second)
	held := m.Narration(english)
	why.Handler("blur")(dom.Event{})
	if held != first || m.Narration(english) == first {
		t.Errorf("first %q, with the focus %q, afterwards %q", first, held, m.Narration(english))
	}
}

func TestEveryPodHasItsOwnButtonAtEverySize(t *testing.T) {
	m := New(demo.Link{})
	for _, size := range demo.Sizes {
		places := map[string]bool{}
		for _, pod := range m.pods(envOf(m, size)).Children() {
			places[pod.Get("style")] = true
		}
		if len(places) != len(m.demo.Keys()) {
			t.Errorf("%s: %d Pods have %d places", size.Name, len(m.demo.Keys()), len(places))
		}
	}
}

func TestWhereabouts(t *testing.T) {
	for want, place := range map[string]running.Place{
		"a is in the cache, but not in the workqueue.":       {Cached: true},
		"a is number 2 in the queue, and in the delay heap.": {Dirty: true, Position: 2, Delayed: true},
		"a is being reconciled by W1, and dirty again.":      {Dirty: true, Worker: 1},
	} {
		if got := whereabouts("a", place, english); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestOnlyOtherNamesRestartTheRun(t *testing.T) {
	m := New(demo.Link{})
	run(m, time.Second)
	l, _ := parse("workers=5")
	m.Open(l)
	if m.Now() != time.Second || m.demo.Settings().Workers != 5 {
		t.Errorf("new settings: %+v at %v", m.demo.Settings(), m.Now())
	}
	l, _ = parse("names=db-0")
	m.Open(l)
	if m.Now() != 0 || len(m.demo.Keys()) != 1 {
		t.Errorf("new names: %v at %v", m.demo.Keys(), m.Now())
	}
}

func TestOnlyTheKeyOfTheSentenceIsRinged(t *testing.T) {
	for _, size := range demo.Sizes {
		m := New(demo.Link{})
		for range 120 {
			m.Tick(maxTick)
			shapes, ringed := m.Frame(envOf(m, size)).Shapes, 0
			for _, ring := range shapes {
				if ring.Stroke != draw.Text || ring.Kind != draw.Rect {
					continue
				}
				ringed++
				if !slices.Contains(motiontest.KeysIn(shapes, diagram.Bounds(&ring)), m.sentence().Key) {
					t.Fatalf("%s at %v: a ring is not around %s", size.Name, m.Now(), m.sentence().Key)
				}
			}
			if ringed == 0 {
				t.Fatalf("%s at %v: %s has no ring", size.Name, m.Now(), m.sentence().Key)
			}
		}
	}
}

func TestAClipShowsNoMessageID(t *testing.T) {
	messageID := regexp.MustCompile(`^\w+(\.\w+)+$`)
	var link demo.Link
	shot := Camera(link, Film(link, "en").Wide, "en")(time.Second)
	for _, line := range []string{shot.Rest, shot.Footer[0], shot.Footer[1]} {
		if messageID.MatchString(line) {
			t.Errorf("the clip shows %q", line)
		}
	}
}
