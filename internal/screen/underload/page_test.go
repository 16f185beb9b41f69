package underload

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/load"
	"github.com/informerscope/informerscope/core/load/loadfile"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/figure/loadfigure"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/domtest"
)

func opened(link string) *Page {
	hash, _ := route.Parse(link)
	app := &screen.Context{Env: screen.Env{Text: text.In}, Hash: hash, Prefs: screen.Prefs{Lang: "en"}}
	p := New(app, dom.Div)
	app.Screens = map[string]screen.Screen{route.LoadPage: p}
	p.player.dispatch = func(func() bool) {}
	p.Update(screen.Open{})
	return p
}

func (p *Page) finish() *Page {
	for p.app.HasTimer(computeTimer) {
		p.app.FireTimer(computeTimer)
	}
	return p
}

func (p *Page) enter(name, value string) { p.Update(setField{load.FieldOf(name), value}) }

func (p *Page) sentence() string { return domtest.Text(domtest.Find("id", answerID, p.body())) }

func TestANewValueCancelsTheRun(t *testing.T) {
	p := opened("p=load&load.workers=100&load.duration=10h")
	cancelled := p.study
	if got := p.sentence(); got != "Simulating…" {
		t.Fatalf("before the run has ended: %s", got)
	}
	p.enter("poll", "off")
	if got := p.finish().sentence(); !strings.HasPrefix(got, "A new object waits 20 s.") || cancelled.Base != nil {
		t.Errorf("got %q, and the first run's result %v", got, cancelled.Base)
	}
	p.enter("poll", "1m")
	if got := domtest.Text(p.body()); strings.Contains(got, "20 s") || p.IsReady() {
		t.Errorf("the page keeps the earlier answer: %s", got)
	}
	p.Update(screen.Leave{})
	if p.app.HasTimer(computeTimer) {
		t.Error("the run continues on another page")
	}
}

func TestBadInputIsRefusedAndKept(t *testing.T) {
	for pair, want := range map[string]string{
		"workers=0":     `Workers must be a whole number from 1 to 1000, not "0".`,
		"reconcile=-1s": "Reconcile time must be a time from 0s to 1h",
		"queue=fifo":    "Queue must be one of client-go, priority",
		"duration=100h": "Duration is too large",
	} {
		p := opened("p=load&load.workers=100&load." + pair)
		if got := p.sentence(); !strings.HasPrefix(got, want) || p.app.HasTimer(computeTimer) {
			t.Errorf("%s: %s", pair, got)
		}
		name, value, _ := strings.Cut(pair, "=")
		field := domtest.Find("aria-invalid", "true", p.body())
		if field.Get("id") != "load-"+name || field.Get("value") != value || !strings.Contains(p.app.CurrentLink(), pair) {
			t.Errorf("%s: the field is %s, and the link %s", pair, field.HTML(), p.app.CurrentLink())
		}
	}
}

func TestLinkAndFileRestoreTheRun(t *testing.T) {
	p := opened("p=load&load.question=restart")
	p.enter("objects", "1,200")
	p.finish().Update(chooseFix{load.UsePriority})
	p.finish().Update(seek{30 * time.Second})
	p.Update(setSpeed{1000})
	link := p.app.CurrentLink()
	if link != "#p=load&t=30s&load.question=restart&load.objects=1200&load.try=priority&load.speed=1000" {
		t.Errorf("the link is %s", link)
	}
	again := opened(link).finish()
	if again.Describe() != p.Describe() || !strings.Contains(again.Describe(), "The priority queue") || again.player.NeedsFrames() {
		t.Errorf("the link shows %q, want %q", again.Describe(), p.Describe())
	}
	if file, problem := loadfile.Read("a.iq", p.Scenario()); problem != nil || file.Settings != p.form.settings {
		t.Errorf("the file has %+v, %v", file.Settings, problem)
	}
}

func TestPlaybackKeepsItsSpeedAndStops(t *testing.T) {
	p := opened("p=load&load.question=restart&load.speed=1000").finish()
	p.player.Tick(100 * time.Millisecond)
	if p.Now() != 100*time.Second {
		t.Errorf("a tenth of a second played %v", p.Now())
	}
	p.player.Tick(200 * time.Millisecond)
	if p.player.NeedsFrames() {
		t.Errorf("the graph still needs frames at %v", p.Now())
	}
	for link, plays := range map[string]bool{"embed": false, "embed&autoplay=1": true, "motion=none": false} {
		if got := opened("p=load&load.objects=10&" + link).finish().player.isPlaying; got != plays {
			t.Errorf("%s: playing is %v", link, got)
		}
	}
}

func TestEveryQuestionHasItsTextsAndSliders(t *testing.T) {
	for _, q := range load.Questions {
		for _, lang := range text.Langs() {
			p := opened(fmt.Sprintf("p=load&load.objects=50&load.try=workers&load.question=%s&lang=%s", q.Name, lang)).finish()
			p.Update(toggleSettings{})
			all := domtest.Text(p.body(), p.transport(), p.charts())
			if strings.Contains(strings.ReplaceAll(all, " load.", ""), "load.") {
				t.Errorf("%s, %s: a text is missing: %s", q.Name, lang, all)
			}
		}
		s := q.Settings()
		for _, name := range q.Controls {
			field, values := load.FieldOf(name), strings.Fields(stops[name])
			if field.Kind() != load.Choice && values[nearest(field, values, s)] != field.Get(&s) {
				t.Errorf("%s: the slider %s cannot return to %s", q.Name, name, field.Get(&s))
			}
		}
	}
}

func TestChartsCompareBothRuns(t *testing.T) {
	charts := opened("p=load&load.question=restart&load.try=workers").finish().charts().Children()
	for i, want := range []string{
		"Queue depth (workqueue_depth) peaks at 4,998 before the fix, and at 4,990 after it.",
		"Wait in the queue (workqueue_queue_duration_seconds) peaks at 4.2 min before the fix, and at 50 s after it.",
		"Busy workers (controller_runtime_active_workers) peaks at 2 before the fix, and at 10 after it.",
	} {
		if got := charts[i].Get("aria-label"); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestAnimationPlaysTheWholeRun(t *testing.T) {
	figure := opened("p=load&load.question=slow-keys&load.try=workers").finish().Animation()
	var last []draw.Shape
	for shapes, _, ok := figure.Next(); ok; shapes, _, ok = figure.Next() {
		last = shapes
	}
	for _, want := range []string{"0:03:00 / 0:03:00", "A new object waits 2.3 min", "10 workers"} {
		if !strings.Contains(draw.Lines(last), want) || figure.Drawn() != loadfigure.Frames {
			t.Errorf("frame %d lacks %q", figure.Drawn(), want)
		}
	}
}

func TestNoticesFollowTheFormAndItsLink(t *testing.T) {
	p := opened("p=load&load.question=client-limit&load.objects=20")
	if got := domtest.Text(p.finish().notices()); got != "" {
		t.Errorf("the example has a notice: %s", got)
	}
	p.enter("qps", "0")
	for _, page := range []*Page{p, opened(p.app.CurrentLink()), opened(p.app.CurrentLink() + "&embed")} {
		got := domtest.Text(page.finish().body())
		if !strings.Contains(got, "0 means 5") || !strings.Contains(got, `"Calls per reconcile" has no effect`) {
			t.Errorf("%s lacks a notice: %s", page.app.CurrentLink(), got)
		}
	}
	p.enter("qps", "5/s")
	if got := domtest.Text(p.finish().notices()); got != "" {
		t.Errorf("a notice stays after the correction: %s", got)
	}
}

// choose follows the link to a question.
func (p *Page) choose(question string) {
	link := domtest.Find("data-act", "question-"+question, p.body()).Get("href")
	p.Update(screen.Leave{})
	p.app.Hash, _ = route.Parse(link)
	p.Update(screen.Open{})
}

func TestEveryQuestionKeepsTheUsersController(t *testing.T) {
	mine := map[string]string{"objects": "80", "workers": "3", "qps": "20", "max-delay": "1m"}
	for _, from := range load.Questions {
		for _, to := range load.Questions {
			p := opened("p=load&load.question=" + from.Name)
			for name, value := range mine {
				p.enter(name, value)
			}
			before := p.form.settings
			p.choose(to.Name)
			got, example := p.form.settings, to.Settings()
			for name, want := range mine {
				if value := load.FieldOf(name).Get(&got); value != want {
					t.Errorf("from %s to %s, %s is %s, want %s", from.Name, to.Name, name, value, want)
				}
			}
			if got.Work != before.Work || got.Start != example.Start || got.Outage != example.Outage {
				t.Errorf("from %s to %s, the settings are %+v", from.Name, to.Name, got)
			}
			if p.choose(from.Name); p.form.settings != before {
				t.Errorf("back from %s, the settings are %+v, want %+v", to.Name, p.form.settings, before)
			}
		}
	}
}

func TestAQuestionKeepsItsOwnOutageAndQueue(t *testing.T) {
	p := opened("p=load&load.question=outage&load.objects=50&load.outage=5m&load.queue=client-go")
	before := p.form.settings
	if p.choose("restart"); p.form.settings.Outage != 0 {
		t.Errorf("the restart has an outage of %v", p.form.settings.Outage)
	}
	if p.choose("outage"); p.form.settings != before {
		t.Errorf("the settings are %+v, want %+v", p.form.settings, before)
	}
}

func TestAnExampleIsNotCalledTheUsersSettings(t *testing.T) {
	p := opened("p=load&load.question=outage")
	p.choose("slow-keys")
	if got := domtest.Text(p.finish().body()); p.form.isEdited() || strings.Contains(got, "Your settings") {
		t.Errorf("without an edit, the page says %s", got)
	}
	p.enter("workers", "3")
	if got := domtest.Text(p.finish().body()); !strings.Contains(got, "Your settings") || strings.Contains(got, "Example settings") {
		t.Errorf("after an edit, the page says %s", got)
	}
}
