package replay

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/motiontest"
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

const tickTime = 20 * time.Millisecond

// operator is a controller with one informer.
type operator struct {
	*synthetic.Process
	sites *synthetic.Informer
	c     *synthetic.Controller
}

func newOperator() *operator {
	o := &operator{Process: synthetic.New()}
	o.sites, o.c = o.Informer("Website", ""), o.Controller("website")
	o.c.Watch("For", o.sites)
	o.Emit(trace.Event{Op: trace.Heartbeat}, 0, 0)
	return o
}

// apply changes an object. The reconciles write it some times, and the last one writes nothing.
func (o *operator) apply(key string, writes int) {
	o.sites.Deliver(o.sites.Put(key, synthetic.Field("spec.image")))
	for range writes {
		o.loop(key)
	}
	o.c.Start(key).Succeed()
}

func (o *operator) loop(key string) {
	r := o.c.Start(key)
	o.Sleep(10 * time.Millisecond)
	v := r.Update(o.sites, key, synthetic.Field("status.seen"))
	r.Succeed()
	o.sites.Deliver(v)
}

func paintedWords(p *Player, v View) (all string) {
	for _, s := range p.Frame(v).Shapes {
		for _, run := range s.Runs {
			all += run.Text
		}
		all += "|"
	}
	return all
}

// placeOfToken names the parts that have a token in the upper layer.
func placeOfToken(p *Player) (places []string) {
	f := p.Frame(views[0])
	moving := f.Shapes[len(f.Resting()):]
	for _, zone := range []string{"zone:server", fmt.Sprint(running.InformerID, p.Informers()[0]), "zone:queue", diagram.ProcessingZone} {
		if len(motiontest.KeysIn(moving, motiontest.Zone(f.Shapes, zone))) > 0 {
			places = append(places, strings.Split(zone, ":")[1])
		}
	}
	return places
}

func TestAWriteComesBackAsAnEvent(t *testing.T) {
	o := newOperator()
	o.apply("shop/web", 1)
	p := New(sourceOf(o.Rec), 1)
	var entered, before []string
	for p.Play(); p.NeedsFrames(); p.Tick(tickTime) {
		now := placeOfToken(p)
		for _, place := range now {
			if !slices.Contains(before, place) {
				entered = append(entered, place)
			}
		}
		before = now
	}
	if got, want := strings.Join(entered, " "), "server informer queue processing server informer queue processing"; got != want {
		t.Errorf("the token entered %s, want %s", got, want)
	}
}

func TestOnlyIdleTimeIsCalledIdle(t *testing.T) {
	for name, wait := range map[string]func(*operator){
		"idle": func(o *operator) { o.Sleep(time.Hour) },
		"busy": func(o *operator) {
			o.c.Add("shop/slow")
			r := o.c.Start("shop/slow")
			o.Sleep(time.Hour)
			r.Succeed()
		},
		"gap": func(o *operator) {
			o.Rec.Append(trace.Event{Op: trace.Gap, A: 7, At: o.Rec.Event(o.Rec.Len()).At + int64(time.Hour)})
			o.Sleep(time.Hour)
		},
	} {
		o := newOperator()
		o.apply("shop/web", 0)
		wait(o)
		o.apply("shop/blog", 0)
		p := New(sourceOf(o.Rec), 1)
		var played, skipped time.Duration
		for p.Play(); p.NeedsFrames(); played += tickTime {
			p.Tick(tickTime)
			skipped = max(skipped, p.Pace().Skipped)
		}
		if played > 20*time.Second || (skipped >= time.Hour) != (name == "idle") {
			t.Errorf("%s: it played for %v, and called %v idle", name, played, skipped)
		}
		p.Seek(30 * time.Minute)
		if says := strings.Contains(paintedWords(p, views[0]), "events are missing"); says != (name == "gap") {
			t.Errorf("%s: the frame says that events are missing: %v", name, says)
		}
	}
}

func TestTheFrameNamesWhatIsMissing(t *testing.T) {
	o := newOperator()
	o.apply("shop/web", 0)
	o.Emit(trace.Event{Op: trace.QueueShut, Part: o.c.Queue}, 0, 0)
	o.Sleep(time.Second)
	o.sites, o.c = o.Informer("Website", ""), o.Controller("website")
	o.c.Watch("For", o.sites)
	o.apply("shop/blog", 1)
	src := sourceOf(o.Rec)
	src.IsCutOff = true
	p := New(src, 1)
	var seen []string
	for p.Play(); p.NeedsFrames(); p.Tick(5 * tickTime) {
		for _, notice := range []string{"stopped", "restarted", "the file is cut off here"} {
			if strings.Contains(paintedWords(p, views[2]), notice) {
				seen = slices.Compact(append(seen, notice))
			}
		}
	}
	if got := strings.Join(seen, ", "); got != "stopped, restarted, the file is cut off here" || p.Controller() != 2 {
		t.Errorf("the frames said %q, and ended with controller %d", got, p.Controller())
	}
	if words := paintedWords(New(src, 0), views[0]); !strings.Contains(words, "No workqueue was recorded") || strings.Contains(words, "idle") {
		t.Errorf("without a queue, the frame says %s", words)
	}
}

func TestTheFrameNamesAPause(t *testing.T) {
	o := newOperator()
	o.apply("shop/web", 0)
	o.c.Pause()
	o.sites.Deliver(o.sites.Put("shop/blog"))
	o.Sleep(time.Minute)
	o.c.Resume()
	o.c.Start("shop/blog").Succeed()
	p := New(sourceOf(o.Rec), 1)
	var seen []bool
	for p.Play(); p.NeedsFrames(); p.Tick(5 * tickTime) {
		isNamed := strings.Contains(paintedWords(p, views[2]), "queue paused")
		if isNamed && p.Now() > time.Second && p.Counts().Processing > 0 {
			t.Fatal("a worker takes a key while the frame says that the queue is paused")
		}
		seen = slices.Compact(append(seen, isNamed))
	}
	if !slices.Equal(seen, []bool{false, true, false}) {
		t.Errorf("the frames named the pause: %v", seen)
	}
}

func TestStepsGoBothWays(t *testing.T) {
	p := New(sampleSource(t), 1)
	p.Seek(5 * time.Second)
	var forwards []analysis.Seq
	for range 30 {
		p.Step(1)
		forwards = append(forwards, p.Seq())
	}
	if len(slices.Compact(slices.Clone(forwards))) != 30 || !slices.IsSorted(forwards) {
		t.Fatalf("the steps are %v", forwards)
	}
	for _, want := range slices.Backward(forwards[:29]) {
		if p.Step(-1); p.Seq() != want || p.NeedsFrames() {
			t.Fatalf("a step back is at event %d, want %d at rest", p.Seq(), want)
		}
	}
}

func TestFollowing(t *testing.T) {
	const poll = 200 * time.Millisecond
	o := newOperator()
	src := sourceOf(o.Rec)
	p := New(src, 1)
	p.Follow()
	grow := func() {
		src.Analysis.Update()
		p.Grow(true, false)
	}
	o.Sleep(time.Minute)
	if grow(); p.NeedsFrames() || p.Pace().Behind != 0 {
		t.Fatalf("a quiet controller needs frames, or is %v behind", p.Pace().Behind)
	}
	o.Sleep(time.Minute)
	o.sites.Deliver(o.sites.Put("shop/web"))
	grow()
	if p.Tick(tickTime); len(placeOfToken(p)) == 0 {
		t.Error("a new event is not on its way in the next frame")
	}
	var sampled []bool
	for range 30 * time.Second / poll {
		for until := src.Analysis.End() + int64(poll); src.Analysis.End() < until; src.Analysis.Update() {
			o.loop("shop/web")
		}
		grow()
		if p.Tick(poll); p.Pace().Behind > 10*time.Second {
			t.Fatalf("it is %v behind", p.Pace().Behind)
		}
		sampled = slices.Compact(append(sampled, p.Pace().Sampled))
	}
	if len(sampled) < 4 {
		t.Errorf("in a hot loop, slow motion and sampling do not take turns: %v", sampled)
	}
	o.apply("shop/mine", 0)
	grow()
	if p.Tick(newsWait); !strings.Contains(paintedWords(p, views[0]), "mine") {
		t.Error("a change from outside waits behind the loop")
	}
	if p.Tick(running.WatchTime); new(Narrator).Sentence(p, "en").Name != "mine" {
		t.Error("the sentence is not about that change")
	}
	o.c.Start("shop/web").Succeed()
	grow()
	if p.Tick(12 * time.Second); p.NeedsFrames() || !p.IsFollowing() || uint64(p.Seq()) != o.Rec.Len() {
		t.Errorf("after the loop, it has not come to rest at the end: event %d of %d", p.Seq(), o.Rec.Len())
	}
}

func TestAClipPlaysForItsLength(t *testing.T) {
	src := sampleSource(t)
	p := New(src, Opening(src.Analysis, nil))
	for _, speed := range []Speed{Auto, 0.01, 0.1, 10} {
		p.SetSpeed(speed)
		clip, err := p.Clip(2*time.Second, time.Hour)
		tooLong, isRefused := errors.AsType[*TooLongError](err)
		if isRefused {
			clip, err = p.Clip(2*time.Second, 2*time.Second+tooLong.Fits)
		}
		if err != nil || isRefused != (speed > 0 && speed < 1) || clip.EndsEarly == isRefused {
			t.Fatalf("speed %v: refused %v, then %v", speed, isRefused, err)
		}
		if isRefused && clip.Length < MaxClip*9/10 {
			t.Errorf("speed %v: the length that fits plays for only %v", speed, clip.Length)
		}
		playing, played := clip.Start(), time.Duration(0)
		for ; playing.NeedsFrames(); played += tickTime {
			playing.Tick(tickTime)
		}
		if (played-clip.Length).Abs() > tickTime || playing.Now() != clip.To {
			t.Errorf("speed %v: it played to %v in %v, want %v in %v", speed, playing.Now(), played, clip.To, clip.Length)
		}
	}
}

func TestALargeControllerStaysLegible(t *testing.T) {
	o := newOperator()
	for i := range 12 {
		o.c.Watch("Owns", o.Informer(fmt.Sprint("ValidatingWebhookConfiguration", i), ""))
	}
	for i := range 900 {
		key := fmt.Sprint("payments/invoice-renderer-", i)
		if o.sites.Deliver(o.sites.Put(key)); i < 40 {
			o.c.Start(key).Fail("timeout")
		} else if i < 240 {
			o.c.Start(key)
		}
	}
	p := New(sourceOf(o.Rec), 1)
	p.Seek(time.Hour)
	for _, v := range append(views, View{W: 960, H: 400, Lang: "zh"}, View{W: 1872, H: 800, Lang: "en"}) {
		shapes := p.Frame(v).Shapes
		labels := diagram.Labels(shapes)
		for i, label := range labels {
			isOutside := label.X < 0 || label.Right() > v.W || label.Bottom() > v.H
			if isOutside || slices.ContainsFunc(labels[:i], label.Inset(layout.Even(1, 2)).Overlaps) {
				t.Errorf("%v: the label at %v is outside or covers another", v, label)
			}
		}
		if slices.ContainsFunc(shapes, func(s draw.Shape) bool { return s.Kind == draw.Words && s.Size < diagram.LabelSize }) {
			t.Errorf("%v: some text is too small", v)
		}
		if ends := motiontest.LooseEnds(shapes); len(ends) > 0 {
			t.Errorf("%v: tracks end at %v", v, ends)
		}
	}
	for _, count := range []string{"9 more informers", "900 cached", "660 keys", "40 keys", "191/191 busy"} {
		if !strings.Contains(paintedWords(p, views[0]), count) {
			t.Errorf("the frame lacks %q", count)
		}
	}
}

func TestClicks(t *testing.T) {
	o := newOperator()
	o.c.Add("shop/web")
	p := New(sourceOf(o.Rec), 1)
	p.Seek(time.Hour)
	click := func(is func(draw.Shape) bool) Target {
		shapes := p.Frame(views[0]).Shapes
		at := diagram.Bounds(&shapes[slices.IndexFunc(shapes, is)]).Centre()
		return p.TargetAt(at.X, at.Y)
	}
	if got := click(func(s draw.Shape) bool { return s.Key == "shop/web" }); got != (Target{Key: 1}) {
		t.Errorf("a key is %+v", got)
	}
	p.Open(click(func(s draw.Shape) bool { return strings.HasPrefix(s.ID, running.InformerID) }).Informer)
	if !strings.Contains(paintedWords(p, views[0]), "Reflector") || !click(func(s draw.Shape) bool { return s.ID == running.CloseID }).Closes {
		t.Error("an informer does not open and close")
	}
}

func TestASnapshotRepairsAGap(t *testing.T) {
	o := newOperator()
	o.c.Add("shop/lost")
	o.Emit(trace.Event{Op: trace.Gap}, 0, 0)
	o.Sleep(time.Second)
	for part := range o.Rec.Parts()[1:] {
		o.Emit(trace.Event{Op: trace.Snapshot, Part: uint16(part + 1)}, 0, 0)
	}
	o.Emit(trace.Event{Op: trace.QueueAdd, Flag: trace.Restated, Part: o.c.Queue, Key: o.Rec.Intern("shop/found"), After: trace.Queued | trace.Dirty}, 0, 0)
	o.c.Add("shop/web")
	o.Sleep(2 * time.Hour)
	src := sourceOf(o.Rec)
	playThrough(t, src, 1, Auto, 1)
	p := New(src, 1)
	if p.Seek(time.Second / 2); p.Condition() != Gap {
		t.Errorf("before the snapshot, the condition is %d", p.Condition())
	}
	if p.Seek(time.Hour); p.Condition() != Exact || fmt.Sprint(p.Contents().Queued) != "[shop/found shop/web]" {
		t.Errorf("after it, the condition is %d and the queue %v", p.Condition(), p.Contents().Queued)
	}
}

func TestTheFrameShowsResults(t *testing.T) {
	reflector := func(o *operator) uint16 {
		return uint16(slices.IndexFunc(o.Rec.Parts(), func(p trace.Part) bool { return p.Kind == "reflector" }))
	}
	cases := map[string]func(*operator, *synthetic.Reconcile){
		"W1 ok":      func(_ *operator, r *synthetic.Reconcile) { r.Succeed() },
		"W1 done":    func(_ *operator, r *synthetic.Reconcile) { r.Done() },
		"W1 error":   func(_ *operator, r *synthetic.Reconcile) { r.Fail("timeout") },
		"W1 requeue": func(_ *operator, r *synthetic.Reconcile) { r.RequeueAfter(time.Minute) },
		"own write": func(o *operator, r *synthetic.Reconcile) {
			o.sites.Deliver(r.Update(o.sites, "shop/web", synthetic.Field("status.seen")))
		},
		"no change": func(o *operator, r *synthetic.Reconcile) { r.Update(o.sites, "shop/web") },
		"error 409": func(o *operator, r *synthetic.Reconcile) {
			r.Reject(o.sites, synthetic.Request{Verb: trace.VerbUpdate, Key: "shop/web"}, 409, "conflict")
		},
		"Website cut off": func(o *operator, _ *synthetic.Reconcile) {
			o.Emit(trace.Event{Op: trace.ReflError, Part: reflector(o), A: 403, Val: o.Rec.Intern("forbidden")}, 0, 0)
		},
	}
	for want, reconcile := range cases {
		o := newOperator()
		o.sites.Deliver(o.sites.Put("shop/web"))
		reconcile(o, o.c.Start("shop/web"))
		p, painted := New(sourceOf(o.Rec), 1), ""
		for p.Play(); p.NeedsFrames(); p.Tick(10 * tickTime) {
			painted += paintedWords(p, views[0])
		}
		for words := range cases {
			if says := strings.Contains(painted, words); says != (words == want) {
				t.Errorf("%s: the frames say %q: %v", want, words, says)
			}
		}
	}
}

func TestNoEventIsSeenBeforeItsWrite(t *testing.T) {
	o := newOperator()
	pods := o.Informer("Pod", "")
	o.c.Watch("Owns", pods)
	o.Sleep(30 * time.Second)
	o.c.Add("shop/web")
	r := o.c.Start("shop/web")
	pods.Deliver(r.Create(pods, "shop/web-"))
	r.Succeed()
	src := sourceOf(o.Rec)
	write := src.Analysis.Writes[1]
	isPod := func(s draw.Shape) bool { return s.Key == o.Rec.Text(write.Object) }
	for _, speed := range []Speed{Auto, 1, 10} {
		p := New(src, 1)
		p.SetSpeed(speed)
		for p.Play(); p.NeedsFrames(); p.Tick(tickTime) {
			if isDrawn := slices.ContainsFunc(p.Frame(views[0]).Shapes, isPod); isDrawn != (p.Seq() >= write.Sent) {
				t.Fatalf("speed %v, event %d: the Pod of event %d is drawn: %v", speed, p.Seq(), write.Sent, isDrawn)
			}
		}
	}
}

func TestAProcessThatJustEndsIsNotCalm(t *testing.T) {
	o := newOperator()
	o.apply("shop/web", 0)
	p := New(sourceOf(o.Rec), 1)
	p.Seek(time.Hour)
	if lead := new(Narrator).Sentence(p, "en").Lead; !strings.Contains(lead, "without a shutdown") || !strings.Contains(paintedWords(p, views[0]), "without a shutdown") {
		t.Errorf("the sentence is %q, in condition %d", lead, p.Condition())
	}
	if p.Grow(true, false); p.Condition() != Exact {
		t.Errorf("a running program has the condition %d", p.Condition())
	}
}

func TestAFinalPanicIsNamed(t *testing.T) {
	const key = "shop/web"
	inReconcile := func(o *operator) {
		r := o.c.Start(key)
		r.Emit(trace.Event{Op: trace.ReconcileEnd, After: trace.ResultError | trace.ResultPanic, Val: o.Rec.Intern("nil map")}, 0)
		r.Done()
	}
	for want, end := range map[string]func(*operator){
		"The events end with a panic in the reconcile of web. nil map": inReconcile,
		"The events end with a panic in a handler, on an event of Website web.": func(o *operator) {
			handler, web := o.Rec.Edges()[0].Listener, o.Rec.Intern(key)
			o.sites.Store(o.sites.Put(key), 0)
			o.Emit(trace.Event{Op: trace.NoteTake, Part: handler, Key: web}, 0, 0)
			o.Emit(trace.Event{Op: trace.NoteDone, Part: handler, Key: web, After: 1}, 0, 0)
		},
		"The events end here, without a shutdown.": func(o *operator) { // it has survived
			inReconcile(o)
			o.Sleep(time.Minute)
		},
	} {
		o := newOperator()
		o.sites.Deliver(o.sites.Put(key))
		end(o)
		p := New(sourceOf(o.Rec), 1)
		p.Seek(time.Hour)
		said, isDrawn := narratedText(new(Narrator).Sentence(p, "en")), strings.Contains(paintedWords(p, views[0]), "ends with a panic")
		if !strings.HasPrefix(said, want) || isDrawn != strings.Contains(want, "panic") {
			t.Errorf("the sentence is %q, want %q; the frame shows a panic: %v", said, want, isDrawn)
		}
	}
}

func TestAKeyOutlastsALongWaitForItsCue(t *testing.T) {
	o := newOperator()
	o.Sleep(10 * time.Second)
	o.c.Add("shop/web")
	o.Sleep(time.Second)
	o.c.Start("shop/web")
	p := New(sourceOf(o.Rec), 1)
	p.SetSpeed(0.01)
	for p.Play(); p.NeedsFrames(); p.Tick(time.Second) {
		if queued := p.Contents().Queued; len(queued) > 0 && !p.graph.Where(queued[0]).Dirty {
			t.Fatalf("at %v, the graph has forgotten %s", p.Now(), queued[0])
		}
	}
}
