package live

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/anonymise"
	"github.com/informerscope/informerscope/internal/diagram/replay"
	"github.com/informerscope/informerscope/internal/figure/clipfile"
	"github.com/informerscope/informerscope/internal/kube/health"
	"github.com/informerscope/informerscope/internal/screen/live/follow"
	"github.com/informerscope/informerscope/internal/text"
)

// rolledOut returns a watch in which a workload was rolled out half a minute ago, beside one that fails. The rollout
// took from one time to the other.
func rolledOut(tb testing.TB, name string, link Link) (s *shop, from, to time.Duration) {
	failing := crashing
	failing.Since = time.Date(2026, 11, 28, 11, 48, 0, 0, time.UTC).Unix()
	broken := pod("zzqpay-66d47686b4-x2k4p", failing)
	s = (&shop{items: slices.Concat(workload(name, 3), workload("zzqpay", 1), []item{broken})}).connect(tb, link)
	from = time.Duration(s.clock())
	for i := range 3 {
		fresh := pod(fmt.Sprint(name, "-d448759d4-c", i), pending)
		status := rolling(3, i+1, "2")
		status.Wanted = 3
		s.put(replicaSet(name+"-d448759d4", replicated(i, i+1, "2")), deployment(name, status), fresh)
		s.elapse(2 * time.Second)
		fresh.Status = ready
		s.put(fresh, replicaSet(name+"-66d47686b4", replicated(2-i, 2-i, "1")))
		s.tell("DELETED", pod(fmt.Sprintf("%s-66d47686b4-b%04d", name, i), ready))
	}
	s.put(replicaSet(name+"-d448759d4", replicated(3, 3, "2")), deployment(name, replicated(3, 3, "2")))
	to = time.Duration(s.clock())
	s.elapse(20 * time.Second)
	s.put(broken) // neither this nor the Pods of a Job are a burst
	for i := range 9 {
		s.put(item{resource: "pods", name: fmt.Sprint("report-", i), owner: "Job/report", Status: ready})
	}
	s.elapse(10 * time.Second)
	return s, from, to
}

func (s *session) savedTrace() []byte {
	s.tb.Helper()
	var file bytes.Buffer
	if err := s.WriteTrace(&file); err != nil {
		s.tb.Fatal(err)
	}
	return file.Bytes()
}

func (s *session) savedPlayer() *replay.Player {
	s.tb.Helper()
	rec, err := trace.ReadJSON(bytes.NewReader(s.savedTrace()))
	if err != nil {
		s.tb.Fatal(err)
	}
	src, err := replay.Saved(rec)
	if src == nil || rec.FormatVersion() != trace.Version {
		s.tb.Fatalf("the trace has format %d, and its attachments give %v", rec.FormatVersion(), err)
	}
	return replay.New(*src, replay.Opening(src.Analysis, nil))
}

// players returns the playback of the history and that of its file, both at the end.
func (s *session) players() map[string]*replay.Player {
	s.send(Toggle{})
	s.send(openPlayback{})
	saved := s.savedPlayer()
	saved.Seek(time.Hour)
	return map[string]*replay.Player{"the playback": s.playback.player, "the file": saved}
}

func headlineOf(p *replay.Player, at time.Duration, lang string) string {
	p.Seek(at)
	return text.Plain(new(replay.Narrator).Sentence(p, lang).Markup)
}

// clipOfBurst returns the SVG of the stretch that the clip's form offers.
func clipOfBurst(tb testing.TB, p *replay.Player) string {
	from, to, _ := p.Burst()
	job, err := clipfile.New(p, from, to, clipfile.Options{Format: clipfile.HTML, Lang: "en"})
	if err != nil {
		tb.Fatal(err)
	}
	for {
		if file, _, _, _ := job.Next(); file != "" {
			return file
		}
	}
}

func TestAClipOpensOnTheLastBurstAndKeepsTheHeadline(t *testing.T) {
	s, began, ended := rolledOut(t, "web", Link{})
	for name, p := range s.players() {
		from, to, _ := p.Burst()
		if isTight := began-from < time.Second && to-ended < 3*time.Second; from > began || to < ended || !isTight {
			t.Errorf("%s offers %v to %v for a rollout from %v to %v", name, from, to, began, ended)
		}
		clip := clipOfBurst(t, p)
		for _, want := range []string{"1 of 3 Pods are new", "2 of 3 Pods are new", "has rolled out"} {
			if !strings.Contains(clip, want) {
				t.Errorf("the clip of %s lacks %q", name, want)
			}
		}
		if strings.Contains(clip, "was enqueued") {
			t.Errorf("the clip of %s has the sentences of a recording", name)
		}
	}
}

func TestTheHeadlineOfAPlaybackKeepsUpWithItsCaches(t *testing.T) {
	s, _, _ := rolledOut(t, "web", Link{})
	const tick, mostLag = 50 * time.Millisecond, 600 * time.Millisecond
	for name, p := range s.players() {
		from, _, _ := p.Burst()
		p.Seek(from)
		p.Play()
		var narrator replay.Narrator
		var lag time.Duration
		hasRolled := false
		for ; p.IsPlaying(); p.Tick(tick) {
			says := strings.Contains(narrator.Sentence(p, "en").Lead, "web is rolling out")
			web, _ := drawnAs(p.Frame(replay.View{W: usualW, H: usualH, Lang: "en"}).Shapes, "shop/web")
			hasRolled = hasRolled || web.isDashed
			if says != web.isDashed {
				lag += tick
			}
		}
		if !hasRolled || lag > 2*mostLag {
			t.Errorf("%s draws the rollout (%t), and its headline disagrees for %v", name, hasRolled, lag)
		}
	}
}

func TestEveryMomentHasTheHeadlineOfThePausedViewWithoutItsHint(t *testing.T) {
	for _, lang := range text.Langs() {
		s, _, _ := rolledOut(t, "web", Link{})
		s.lang = lang
		s.elapse(time.Minute)
		s.put(pod("web-d448759d4-c0", ready))
		s.elapse(time.Second)
		players := s.players()
		_, end := players["the file"].Span()
		for at := time.Second; at < end; at += 700 * time.Millisecond {
			for name, p := range players {
				if got := headlineOf(p, at, lang); got == "" || strings.Contains(got, "kubectl") || strings.Contains(got, "informerscope") {
					t.Fatalf("at %v, %s says %q", at, name, got)
				}
			}
		}
		for _, at := range s.newsMoments() {
			step := stepAt(s.line, int64(at))
			if s.line.Step(step).At != int64(at) || at < time.Second {
				continue
			}
			s.send(Seek{step})
			_, _, line := s.Headline()
			want, _, _ := strings.Cut(strings.TrimPrefix(line, "**"), "**")
			for name, p := range players {
				if got := headlineOf(p, at, lang); !strings.HasPrefix(got, text.Plain(want)) {
					t.Errorf("at %v, %s says %q, and the view %q", at, name, got, want)
				}
			}
		}
	}
}

func TestASavedTraceIsDrawnLikeTheHistory(t *testing.T) {
	for _, resource := range []string{deploymentChain, "pods", "apps/v1/replicasets"} {
		for _, idle := range []time.Duration{0, 12 * time.Minute} {
			s, _, _ := rolledOut(t, "web", Link{Resource: resource})
			for i := range int(idle / time.Second) { // the history drops its start
				s.put(deployment("web", replicated(3, 3, "2")), replicaSet("web-d448759d4", replicated(3, 3, "2")), pod(fmt.Sprint("web-d448759d4-c", i%3), ready))
				s.elapse(time.Second)
			}
			if isShortened := s.world.Recorder().Oldest() > 1; isShortened != (idle > 0) {
				t.Fatalf("%s: after %v, the history is shortened: %t", resource, idle, isShortened)
			}
			s.elapse(10 * time.Second)
			live := slices.Clone(s.shapes())
			players := s.players()
			saved, view := players["the file"], replay.View{W: usualW, H: usualH, Lang: "en"}
			shapes := saved.Frame(view).Shapes
			drawnObjects := 0
			for _, o := range s.items {
				want, isDrawn := drawnAs(live, s.token(o))
				got, _ := drawnAs(shapes, s.token(o))
				if s.isChain() { // a revision's colour depends on what was drawn before
					got.ink = want.ink
				}
				if got != want {
					t.Errorf("%s after %v: the file draws %s as %+v, and the view as %+v", resource, idle, o.name, got, want)
				}
				if isDrawn {
					drawnObjects++
				}
			}
			if drawnObjects < 2 {
				t.Errorf("%s: the view draws %d objects", resource, drawnObjects)
			}
			if got, want := saved.Source().Start, s.began; !got.Equal(want) || saved.Source().Workers != s.Workers {
				t.Errorf("the file starts at %v with %d workers, want %v", got, saved.Source().Workers, want)
			}
		}
	}
}

func TestAnAnonymisedClipKeepsTheHeadlineWithoutItsNames(t *testing.T) {
	for _, name := range []string{"zzqweb", "zzq" + strings.Repeat("long", 14) + "zzq"} {
		for _, resource := range []string{deploymentChain, "pods"} {
			s, began, _ := rolledOut(t, name, Link{Resource: resource})
			for from, p := range s.players() {
				for _, rename := range []func(role, text string) string{follow.NewPseudonyms("Deployment").Text, anonymise.New().Text} {
					copied := p.Renamed(p.Source().Analysis.Rec.Rewrite(rename), rename)
					if clip := clipOfBurst(t, copied); strings.Contains(clip, "zzq") || strings.Contains(clip, "d448759d4") {
						t.Errorf("the anonymised clip of %s has a real name", from)
					}
					_, pseudonym, _ := strings.Cut(rename("key", "shop/"+name), "/")
					want := "Deployment " + pseudonym + " is rolling out"
					if got := headlineOf(copied, began+time.Second, "en"); resource == deploymentChain && !strings.Contains(got, want) {
						t.Errorf("%s says %q, want %q", from, got, want)
					}
				}
			}
		}
	}
}

// BenchmarkSavingABusyHistory measures the wait for a trace of five busy minutes.
func BenchmarkSavingABusyHistory(b *testing.B) {
	var items []item
	for i := range 500 {
		items = append(items, workload(fmt.Sprint("web", i), 10)...)
	}
	s := (&shop{items: items}).connect(b, Link{})
	for i := range 2000 {
		s.put(pod(fmt.Sprint("web", i%500, "-66d47686b4-b0000"), health.Status{State: health.NotReady, Since: int64(i)}))
		s.elapse(tickMoving)
	}
	for b.Loop() {
		b.ReportMetric(float64(len(s.savedTrace()))/1e6, "MB")
	}
}
