package tour_test

import (
	"html"
	"io"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/figure/clipfile"
	"github.com/informerscope/informerscope/internal/listing/extract"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/home"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/share"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/screen/tour"
	"github.com/informerscope/informerscope/internal/screen/tour/trial"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/domtest"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

var withSwitch = []string{"informer", "queue", "dirty", "processing", "heap", "index"}

type app struct{ *router.Router }

func open(link string) app {
	a := app{router.New(screen.Env{Text: text.In, Base: "https://here/"})}
	a.Home.Figure = (*home.Model).Figure
	a.send(router.Preferred{Prefs: screen.Prefs{Lang: "en"}}, router.Resized{W: 1400, H: 900, BoxW: 1000, BoxH: 600}, screen.Opened{Hash: link})
	return a
}

func (a app) send(messages ...screen.Msg) {
	for _, m := range messages {
		a.Update(time.Time{}, m)
	}
}

func (a app) body() []*dom.Node { return a.Current().View().Body }

func (a app) find(attribute, value string) *dom.Node {
	return domtest.Find(attribute, value, a.body()...)
}

func (a app) href(act string) string { return a.find("data-act", act).Get("href") }

func TestNextShowsEachStopWithoutAndThenWithItsPart(t *testing.T) {
	for _, lang := range text.Langs() {
		a := open("#p=tour&lang=" + lang)
		for _, id := range withSwitch {
			say := func(what string) string { return text.In(lang, "tour."+id+"."+what) }
			if got := domtest.Text(a.body()...); !strings.Contains(got, say("question")) || strings.Contains(got, "tour.") {
				t.Fatalf("%s shows %s", id, got)
			}
			notice, numbers := domtest.Text(a.find("id", "tour-notice")), domtest.Text(a.find("class", "tour-numbers"))
			if a.find("role", "switch").Get("aria-checked") != "false" || notice != say("standin") || strings.Count(numbers, "?") != 2 {
				t.Errorf("%s opens with %q and %q", id, notice, numbers)
			}
			if !strings.Contains(notice, "client-go") {
				t.Errorf("%s does not say how client-go works: %q", id, notice)
			}
			a.send(domtest.Click(t, "data-act", "next", a.body()...))
			if isLast := id == "index"; a.Course.Completed(corepath.Tour) != isLast {
				t.Errorf("the tour is completed at %s: %v", id, !isLast)
			}
			notice, numbers = domtest.Text(a.find("id", "tour-notice")), domtest.Text(a.find("class", "tour-numbers"))
			if a.find("role", "switch").Get("aria-checked") != "true" || notice == say("standin") || strings.Contains(numbers, "?") {
				t.Errorf("%s is switched on with %q and %q", id, notice, numbers)
			}
			a.send(domtest.Click(t, "data-act", "next", a.body()...))
		}
		if a.find("name", "workers") == nil || !a.Course.Completed(corepath.Tour) {
			t.Error("the last stop has no sliders, or does not complete the tour")
		}
	}
}

func TestNoSentenceHasANumberOfItsOwn(t *testing.T) {
	for _, lang := range text.Langs() {
		for _, id := range append(withSwitch, "all") {
			if a := open("#p=tour&step=" + id + "&lang=" + lang); regexp.MustCompile("[0-9`]").MatchString(a.Tour.Title() + a.Tour.About()) {
				t.Errorf("%s says %s", id, a.Tour.About())
			}
		}
	}
}

func TestTheLinkNamesTheStop(t *testing.T) {
	for link, want := range map[string]string{
		"#p=tour&step=informer": "#p=tour", "#p=tour&step=queue": "#p=tour&step=queue", "#p=tour&step=heap": "#p=tour&step=heap",
		// These keep the stops that they have in the releases.
		"#p=tour&step=0": "#p=tour&step=queue", "#p=tour&step=1": "#p=tour&step=dirty", "#p=tour&step=5": "#p=tour&step=all",
		"#embed&p=tour": "#embed&p=tour&step=queue", "#embed&p=tour&step=informer": "#embed&p=tour&step=informer",
		"#p=tour&step=99": "#p=tour&step=all", "#p=tour&step=hep": "#p=tour",
	} {
		a := open(link)
		if got := a.CurrentLink(); got != want || strings.Contains(a.Notice(), "heap, index") != strings.HasSuffix(link, "hep") {
			t.Errorf("%s opens %s with the notice %q, want %s", link, got, a.Notice(), want)
		}
	}
	a := open("#p=tour&step=dirty")
	a.send(tour.Flip{}, screen.Opened{Hash: "#p=tour&step=dirty&theme=dark"})
	if a.find("role", "switch").Get("aria-checked") != "true" {
		t.Error("another theme restarts the stop")
	}
	if a.send(screen.Key{Name: "ArrowRight"}); a.CurrentLink() != "#p=tour&step=processing&theme=dark" {
		t.Errorf("the right arrow leads to %s", a.CurrentLink())
	}
}

func TestEachStopLeadsToItsLessonAndItsLinesInClientGo(t *testing.T) {
	if runtime.GOOS == "js" {
		t.Skip("reading the module cache needs the go command")
	}
	listings := effect.Got{What: stage.ListingsWhat, Code: 200, Body: []byte(extract.File(t.Context(), nil, io.Discard))}
	for id, line := range map[string]string{
		"informer": "r.watchWithResync(", "queue": "p.handler.OnUpdate", "dirty": "q.dirty.Has(item)", "processing": "q.processing.Has(item)",
		"heap": "waitingForAddCh", "index": "getKeysByIndex", "all": "",
	} {
		a := open("#p=tour&step=" + id)
		lesson, source := a.href("lesson"), a.href("source")
		if a.send(screen.Opened{Hash: lesson}); a.LessonShown() == nil || a.Notice() != "" {
			t.Errorf("%s opens no lesson: %s", lesson, a.Notice())
		}
		a.send(screen.Opened{Hash: source}, listings)
		if shown := domtest.Text(a.Source.SourcePanel().View("en")); a.Notice() != "" || !strings.Contains(shown, line) {
			t.Errorf("%s does not show %q: %s %s", source, line, a.Notice(), shown)
		}
	}
}

func TestEachStopIsAnEmbedAndAClip(t *testing.T) {
	for _, id := range append(withSwitch, "all") {
		a := open("#p=tour&step=" + id)
		a.send(screen.OpenShare{})
		for _, way := range share.Ways {
			snippet := a.Share.Excerpt().Fill(way.Text)
			namesStop := strings.Contains(snippet, "step="+id) && (!way.Runs || strings.Contains(snippet, `p="tour" step="`+id+`"`))
			if !a.Share.Leads(way) || !namesStop {
				t.Errorf("%s as %s is %s", id, way.Name, snippet)
			}
		}
	}
	for _, id := range withSwitch {
		a := open("#p=tour&step=" + id)
		film, standIn := a.Tour.Clip(), text.In("en", "tour."+id+".standin")
		camera := film.Start(film.Wide)
		first, last := camera(0).Footer, camera(film.Length).Footer
		if first[1] != standIn || last[1] == standIn || first[0] == last[0] || film.Length > time.Minute {
			t.Errorf("%s goes from %q to %q in %v", id, first, last, film.Length)
		}
		if svg, _, _ := a.Tour.Picture("light"); !strings.Contains(html.UnescapeString(svg), standIn[:20]) {
			t.Errorf("the picture of %s does not say that it shows a stand-in", id)
		}
	}
}

func TestNoWordsOfAClipAreCut(t *testing.T) {
	for _, lang := range text.Langs() {
		for _, id := range withSwitch {
			film := open("#p=tour&step=" + id + "&lang=" + lang).Tour.Clip()
			for _, size := range []clipfile.Size{film.Wide, film.Low, film.Phone} {
				camera := film.Start(size)
				for _, at := range []time.Duration{0, film.Length} {
					if svg, _, _ := clipfile.Picture(camera(at), "", clipfile.Options{Lang: lang, Size: size}); strings.Contains(svg, "…") {
						t.Errorf("%s in %s at %v is cut at %v", id, lang, size, at)
					}
				}
			}
		}
	}
}

func TestTheCourseStatesHowLongTheTourTakes(t *testing.T) {
	var texts []string
	for _, id := range append(withSwitch, "all") {
		a := open("#p=tour&step=" + id)
		texts = append(texts, a.Tour.Title(), a.Tour.About())
	}
	// Each stop has two pictures and one action.
	if got := corepath.Estimate(texts, 2*len(withSwitch)+1, len(withSwitch)+1); got != corepath.TourMinutes {
		t.Errorf("the tour takes %d minutes, but TourMinutes is %d", got, corepath.TourMinutes)
	}
}

func TestLinksOfAPresentedTourStayPresented(t *testing.T) {
	a := open("#p=tour&present=1")
	for _, act := range []string{"lesson", "source"} {
		if !strings.Contains(a.href(act), "present=1") {
			t.Errorf("%s leads to %s", act, a.href(act))
		}
	}
	for range 2*len(withSwitch) + 1 {
		if a.send(domtest.Click(t, "data-act", "next", a.body()...)); !strings.Contains(a.CurrentLink(), "present=1") {
			t.Fatalf("Next leads to %s", a.CurrentLink())
		}
	}
}

func TestBackRetracesNext(t *testing.T) {
	a := open("#p=tour")
	place := func() string { return a.Tour.Title() + a.find("role", "switch").Get("aria-checked") }
	var places []string
	for range 2 * len(withSwitch) {
		places = append(places, place())
		a.send(screen.Key{Name: "ArrowRight"})
	}
	for _, want := range slices.Backward(places) {
		if a.send(domtest.Click(t, "data-act", "back", a.body()...)); place() != want {
			t.Fatalf("Back leads to %q, want %q", place(), want)
		}
	}
}

func TestTheIndexStopShowsItsRegistrationAndLeadsToTheError(t *testing.T) {
	a := open("#p=tour&step=index&tour.on=1")
	if notice := domtest.Text(a.find("id", "tour-notice")); notice != trial.RegisterIndex {
		t.Errorf("the notice is %q", notice)
	}
	if a.send(screen.Opened{Hash: a.href("missing")}); !strings.Contains(a.LessonShown().Said("en", route.StepID(a.LessonShown(), a.Hash.Step), ""), "field:spec.nodeName does not exist") {
		t.Errorf("%s does not show the error: %s", a.CurrentLink(), a.Notice())
	}
}

func TestEveryPartOfTheLastStopIsInAnEarlierOneAndExplainsItself(t *testing.T) {
	partsOf := func(a app) (parts []string) {
		for _, button := range a.find("class", "front-parts").Children() {
			parts = append(parts, button.Get("data-part"))
		}
		return parts
	}
	var introduced []string
	for _, id := range withSwitch {
		a := open("#p=tour&tour.on=1&step=" + id)
		for _, part := range partsOf(a) {
			a.send(domtest.Click(t, "data-part", part, a.body()...))
			if a.find("class", "front-explained") == nil {
				t.Errorf("%s at %s has no explanation", part, id)
			}
			if a.send(screen.Key{Name: "Escape"}); a.find("class", "front-explained") != nil {
				t.Errorf("Escape does not close %s", part)
			}
			introduced = append(introduced, part)
		}
	}
	for _, part := range partsOf(open("#p=tour&step=all")) {
		if !slices.Contains(introduced, part) {
			t.Errorf("%s first appears at the last stop", part)
		}
	}
}

func TestAReloadKeepsTheSwitch(t *testing.T) {
	for _, id := range withSwitch {
		a := open("#p=tour&step=" + id)
		for _, want := range []string{"true", "false"} {
			a.send(tour.Flip{})
			if a = open(a.URL); a.find("data-act", "switch").Get("aria-checked") != want {
				t.Errorf("%s opens with the switch not %s", a.URL, want)
			}
		}
	}
}

func TestAPartsExplanationPromisesNothingThatIsSwitchedOff(t *testing.T) {
	promises := map[string][]string{"dirty": {"queued only"}, "processing": {"so Get never gives", "never on the same key"}}
	for id, words := range promises {
		for _, isOn := range []bool{false, true} {
			a, all := open("#p=tour&step="+id), ""
			if isOn {
				a.send(tour.Flip{})
			}
			for _, part := range []string{"workqueue", "queue", "workers"} {
				a.send(home.Explain{Part: part})
				all += domtest.Text(a.body()...)
			}
			for _, promise := range words {
				if strings.Contains(all, promise) != isOn {
					t.Errorf("%s, on: %v: %q is said: %v", id, isOn, promise, !isOn)
				}
			}
		}
	}
}
