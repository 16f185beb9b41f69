package replay

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/rules"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

// playFrames plays to the end, and passes on the English sentence of each frame. It checks the Chinese one's form.
func playFrames(t *testing.T, p *Player, frame func(said string)) {
	t.Helper()
	var english, chinese Narrator
	for p.Play(); p.IsPlaying(); p.Tick(time.Second / 20) {
		checkNarratedForm(t, chinese.Sentence(p, "zh"))
		sentence := english.Sentence(p, "en")
		checkNarratedForm(t, sentence)
		frame(narratedText(sentence))
	}
}

// sentencesOf returns how long each sentence was visible.
func sentencesOf(t *testing.T, p *Player) map[string]time.Duration {
	t.Helper()
	shown := map[string]time.Duration{}
	playFrames(t, p, func(said string) { shown[said] += time.Second / 20 })
	return shown
}

func playerWithFindings(s *synthetic.Shop) *Player {
	src := sourceOf(s.Rec)
	src.Findings = Telling(rules.Find(src.Analysis))
	return New(src, 1)
}

// amidFailures does something while another key keeps failing, which would otherwise take every sentence.
func amidFailures(s *synthetic.Shop, do func()) {
	s.Create("shop/broken")
	for i := range 8 {
		if s.Widget.Start("shop/broken").Fail("no route"); i == 3 {
			do()
		}
		s.Widget.Fire("shop/broken")
	}
}

func TestPlayingTellsWhatMatters(t *testing.T) {
	const web = narratedKey
	type shop = *synthetic.Shop
	takePlain := func(s shop) *synthetic.Reconcile {
		s.Widget.Plain = true
		s.Create(web)
		return s.Widget.Take(web)
	}
	settle := func(s shop) { s.Create(web); s.Widget.Start(web).Succeed() }
	for want, play := range map[string]func(shop){
		"web failed, with a backoff of 5 ms. reported before Done": func(s shop) {
			r := takePlain(s)
			r.HandleError("reported before Done")
			r.Fail("")
		},
		"web failed, with a backoff of 5 ms. reported after Done": func(s shop) {
			r := takePlain(s)
			r.Fail("")
			r.HandleError("reported after Done")
		},
		`web failed 2 times in a row; backoff 10 ms. Deployment "web" exists already, and the Widget with that name does not own it`: func(s shop) {
			s.Create(web)
			s.Widget.Start(web).Fail("no route")
			s.Widget.Fire(web)
			s.Widget.Start(web).Fail(`Deployment "web" exists already, and the Widget with that name does not own it`)
		},
		"web reported an error, and asked for no retry. no name": func(s shop) {
			r := takePlain(s)
			r.Succeed()
			r.HandleError("no name")
		},
		"Widget web was deleted. The handler enqueued no key.": func(s shop) {
			settle(s)
			amidFailures(s, func() {
				s.Handler.Map = func(string) string { return "" }
				s.Widgets.Deliver(s.Widgets.Remove(web))
			})
		},
		"Widget web was marked for deletion. A handler enqueued a key for it.": func(s shop) {
			settle(s)
			amidFailures(s, func() { s.Edit(web, func(v *synthetic.Version) { v.Deleting = true }) })
		},
		"Pod web-1 was deleted, or left the informer's selector. A handler enqueued a key for it.": func(s shop) {
			pods := s.Informer("Pod", "app=web")
			s.Widget.Watch("Owns", pods)
			pods.Deliver(pods.Put(web + "-1"))
			amidFailures(s, func() { pods.Deliver(pods.Remove(web + "-1")) })
		},
		"Secret login was deleted.": func(s shop) {
			secrets := s.Informer("Secret", "")
			secrets.Deliver(secrets.Put("shop/login"))
			s.Create(web)
			r := s.Widget.Start(web)
			r.Get(secrets, "shop/login")
			r.Succeed()
			amidFailures(s, func() { secrets.Deliver(secrets.Remove("shop/login")) })
		},
		"web read a stale Widget cache. The controller's own Update of web had not reached it.": func(s shop) {
			amidFailures(s, func() {
				s.Create(web)
				r := s.Widget.Start(web)
				r.Update(s.Widgets, web, synthetic.Field("status.phase"))
				r.Succeed()
				s.Widget.Add(web)
				r = s.Widget.Start(web)
				r.Get(s.Widgets, web)
				r.Succeed()
			})
		},
		"web reconciles itself in a loop. Warning: Hot loop.": func(s shop) {
			s.Create(web)
			for range 60 {
				narratedLoop(s, 1)
				s.Sleep(100 * time.Millisecond)
			}
		},
	} {
		s := synthetic.NewShop()
		play(s)
		for range 3 { // time to read, before the sentence about the end
			s.Sleep(time.Minute)
			s.Widgets.Deliver(s.Widgets.Put("shop/other"))
		}
		if shown := sentencesOf(t, playerWithFindings(s)); shown[want] < 2*time.Second {
			t.Errorf("%q was visible for %v, among %v", want, shown[want], shown)
		}
	}
}

func TestAHealthyControllerGetsNoAlert(t *testing.T) {
	s := synthetic.NewShop()
	for range 10 {
		s.Create(narratedKey)
		r := s.Widget.Start(narratedKey)
		r.Get(s.Widgets, narratedKey)
		r.Succeed()
		s.Sleep(time.Second)
	}
	for said := range sentencesOf(t, playerWithFindings(s)) {
		if regexp.MustCompile(`Warning|stale|deleted|error`).MatchString(said) {
			t.Errorf("it said %q", said)
		}
	}
}

func TestTheStretchOfEveryFindingSaysWhatIsWrong(t *testing.T) {
	src := sampleSource(t)
	if src.Findings = Telling(rules.Find(src.Analysis)); len(src.Findings.All) == 0 {
		t.Fatal("the sample has no finding")
	}
	for _, f := range src.Findings.All {
		example := ExampleOf(src.Analysis, f)
		p := New(src, example.Controller)
		p.Focus(example)
		clip, err := p.Clip(example.From, example.To)
		if err != nil {
			t.Fatal(err)
		}
		headline, isTold := strings.Fields(explain.New(src.Analysis, "en").Summary(f).Headline), false
		for said := range sentencesOf(t, clip.Start()) {
			isTold = isTold || strings.Contains(said, strings.Join(headline[len(headline)-2:], " "))
		}
		if !isTold {
			t.Errorf("no sentence says %q", headline)
		}
	}
}

func TestTheBackoffInASentenceIsThatOfTheToken(t *testing.T) {
	const web = narratedKey
	s := synthetic.NewShop()
	s.Create(web)
	for i := range 18 {
		if s.Widget.Start(web).Fail("no route"); i%5 == 4 {
			s.Create(web) // the next backoff is ignored, because the key is due sooner
		} else {
			s.Widget.Fire(web)
		}
	}
	nth, backoff := regexp.MustCompile(`(\d+)(?:st|nd|rd|th) time`), regexp.MustCompile(`backoff of (.*?s)\.`)
	for _, speed := range []Speed{Auto, 1, 60} {
		p, compared := New(sourceOf(s.Rec), 1), 0
		p.SetSpeed(speed)
		a, seq, failures, delay := p.src.Analysis, analysis.Seq(0), 0, ""
		playFrames(t, p, func(said string) {
			for ; seq < p.passedSeq(); seq++ {
				switch e := a.Event(seq + 1); {
				case e.Op == trace.Enqueue && e.Before == trace.CallAddRateLimited:
					failures++
				case e.Op == trace.HeapAdd:
					delay = explain.Duration(a.Event(seq).A) // the limiter's answer
				}
			}
			if p.Counts().Delayed == 0 {
				return
			}
			if m := backoff.FindStringSubmatch(said); m != nil {
				if compared++; m[1] != delay {
					t.Fatalf("speed %v: %q beside a delay of %s", speed, said, delay)
				}
			}
			if m := nth.FindStringSubmatch(said); m != nil && m[1] != strconv.Itoa(failures) {
				t.Fatalf("speed %v: %q after %d failures", speed, said, failures)
			}
		})
		if compared == 0 {
			t.Errorf("speed %v: no sentence had a backoff", speed)
		}
	}
}

func TestACountdownGoesOnWhileFollowing(t *testing.T) {
	s := synthetic.NewShop()
	s.Create(narratedKey)
	s.Widget.Start(narratedKey).RequeueAfter(10 * time.Minute)
	src := sourceOf(s.Rec)
	p := New(src, 1)
	p.Follow()
	p.Tick(time.Minute)
	for left := 599; left > 590; left-- {
		s.Sleep(time.Second)
		src.Analysis.Update()
		p.Grow(true, false)
		want := fmt.Sprintf("%d:%02d", left/60, left%60)
		if words := strings.Split(paintedWords(p, views[0]), "|"); !slices.Contains(words, want) || p.NeedsFrames() {
			t.Fatalf("want %s and no more frames: %q, %v", want, words, p.NeedsFrames())
		}
	}
}

func TestARunningProgramCanStillGetAKey(t *testing.T) {
	process := synthetic.New()
	pods := process.Informer("Pod", "")
	pods.Deliver(pods.Put(narratedKey))
	p := New(sourceOf(process.Rec), 0)
	p.Follow()
	shown := narratedText(new(Narrator).Sentence(p, "en")) + paintedWords(p, views[0]) + timelineLabels(p)
	if !strings.HasPrefix(shown, "No key has reached a workqueue yet.") || strings.Contains(shown, "recorded") {
		t.Errorf("it shows %q", shown)
	}
}

func TestARejectedDeleteIsAnError(t *testing.T) {
	s := synthetic.NewShop()
	s.Create(narratedKey)
	r := s.Widget.Start(narratedKey)
	r.Reject(s.Widgets, synthetic.Request{Verb: trace.VerbDelete, Key: narratedKey}, 404, "not found")
	r.Succeed()
	p, painted := New(sourceOf(s.Rec), 1), ""
	playFrames(t, p, func(string) { painted += paintedWords(p, views[0]) })
	if !strings.Contains(painted, "error 404") || strings.Contains(painted, "no change") {
		t.Errorf("error 404: %v, no change: %v", strings.Contains(painted, "error 404"), strings.Contains(painted, "no change"))
	}
}

func TestAFollowerRestsOnlyAfterItsLastSentence(t *testing.T) {
	s := synthetic.NewShop()
	src := sourceOf(s.Rec)
	p, said := New(src, 1), ""
	var n Narrator
	p.Follow()
	s.Create(narratedKey)
	s.Widget.Start(narratedKey).Succeed()
	s.Handler.Map = func(string) string { return "" }
	s.Widgets.Deliver(s.Widgets.Remove(narratedKey))
	s.Widgets.Deliver(s.Widgets.Put("shop/db"))
	s.Widget.Add("shop/db")
	s.Widget.Start("shop/db").Fail("no route")
	src.Analysis.Update()
	for p.Grow(true, false); p.NeedsFrames() && p.played < time.Minute; {
		p.Tick(time.Second / 20)
		said = narratedText(n.Sentence(p, "en"))
	}
	if want := "db failed, with a backoff of 5 ms. no route"; said != want || p.NeedsFrames() {
		t.Errorf("after %v it says %q, want %q and no more frames", p.played, said, want)
	}
}
