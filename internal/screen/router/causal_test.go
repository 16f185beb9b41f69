package router_test

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/lesson"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
)

// animated returns a player with a painter, in a window of that size.
func animated(link string, size router.Resized) *router.Router {
	p := opened(link, size)
	p.Window.Painter = true
	return p
}

var (
	laptopWindow = router.Resized{W: 1366, H: 768, BoxW: 830, BoxH: 476}
	phoneWindow  = router.Resized{W: 390, H: 844, BoxW: 374, BoxH: 422}
)

// framesOf returns what the stage shows before a message, during its animations, and afterwards.
func framesOf(p *router.Router, m screen.Msg) [][]draw.Shape {
	const frameMs = 1000.0 / 60
	pic, _ := p.Canvas.Picture()
	frames := [][]draw.Shape{pic.Shapes}
	for m != nil {
		effects := p.Update(noon, m)
		m = nil
		for _, e := range effects {
			if move, ok := e.(effect.Move); ok {
				for ms := 0.0; ms < move.Ms; ms += frameMs {
					frames = append(frames, move.Frame(ms))
				}
				m = stage.Arrived{}
			}
		}
	}
	pic, _ = p.Canvas.Picture()
	return append(frames, pic.Shapes)
}

// drawnCard is an object with its resourceVersion, as a frame shows it.
type drawnCard struct {
	id, object string
	cached     bool
	version    int
	opaque     bool
	x, y       float64
}

var drawnVersion = regexp.MustCompile(`^\s*@(\d+)(?:  .*)?$`) // a note can follow

// cardsIn returns the objects in a frame. A card that fades out can lose its ID, so it is found by its
// position in the frame before.
func cardsIn(rec *trace.Recorder, frame []draw.Shape, before []drawnCard) (cards []drawnCard) {
	for _, s := range frame {
		for _, run := range s.Runs {
			match := drawnVersion.FindStringSubmatch(run.Text)
			if match == nil || s.Alpha > 0 && s.Alpha < .02 {
				continue
			}
			c := drawnCard{id: s.ID, opaque: s.Alpha == 0 || s.Alpha == 1, x: s.X, y: s.Y}
			c.version, _ = strconv.Atoi(match[1])
			for _, old := range before {
				if c.id == "" && s.Alpha > 0 && old.x == c.x && old.y == c.y {
					c.id = old.id
				}
			}
			fields := strings.SplitN(c.id, ":", 3)
			if fields[0] != "obj" {
				continue
			}
			c.object, c.cached = fields[2], fields[1] != "server"
			if n, err := strconv.Atoi(fields[1]); err == nil {
				owner := trace.ComponentID(n)
				c.cached = rec.Components()[n].Kind != trace.ResourceComponent
				if c.cached {
					owner = rec.ResourceOf(owner)
				}
				c.object = rec.Components()[owner].Name + " " + c.object
			} else if c.cached && fields[1] != "store" {
				continue
			}
			cards = append(cards, c)
		}
	}
	return cards
}

func cardsOf(p *router.Router, m screen.Msg) (frames [][]drawnCard) {
	var cards []drawnCard
	for _, frame := range framesOf(p, m) {
		cards = cardsIn(p.Head().Now.Recorder(), frame, cards)
		frames = append(frames, cards)
	}
	return frames
}

// restarts reports whether the step restarts the process, which empties its caches.
func restarts(p *router.Router) bool {
	return slices.ContainsFunc(p.Head().Events(), func(e trace.Event) bool { return e.Op == trace.Restart })
}

// deletes reports whether the step deletes a card's object. A card also leaves a full box to make room.
func deletes(p *router.Router, c drawnCard) bool {
	return slices.ContainsFunc(p.Head().Events(), func(e trace.Event) bool {
		return e.Op == trace.ServerDel && strings.HasSuffix(c.id, ":"+p.Head().Now.Text(e.Key))
	})
}

// cacheAhead describes the first frame in which a cache shows a version before the API server has shown
// it in full, or drops a deleted object that the API server still shows. It returns "" if there is none.
func cacheAhead(frames [][]drawnCard, p *router.Router) string {
	onServer := func(frame []drawnCard, c drawnCard) bool {
		return slices.ContainsFunc(frame, func(o drawnCard) bool { return !o.cached && o.object == c.object && o.version == c.version })
	}
	all, served := slices.Concat(frames...), map[string]int{}
	latest := 0 // before the step; a full box can bring an older object into view
	for _, c := range frames[0] {
		if !c.cached {
			latest = max(latest, c.version)
		}
	}
	for i, frame := range frames {
		for _, c := range frame {
			if !c.cached && c.opaque {
				served[c.object] = max(served[c.object], c.version)
			}
		}
		for _, c := range frame {
			if c.cached && c.version > max(served[c.object], latest) && onServer(all, c) { // a full box only counts some objects
				return fmt.Sprintf("frame %d has %s@%d in the cache before the API server", i, c.object, c.version)
			}
		}
		for _, c := range frames[max(i-1, 0)] {
			stays := slices.ContainsFunc(frame, func(o drawnCard) bool { return o.id == c.id && o.opaque })
			leavesServerLater := onServer(frame, c) && !onServer(frames[len(frames)-1], c)
			leavesCache := c.cached && c.opaque && !stays
			if leavesCache && leavesServerLater && deletes(p, c) && !restarts(p) {
				return fmt.Sprintf("frame %d takes %s@%d from the cache before the API server", i, c.object, c.version)
			}
		}
	}
	return ""
}

func TestNoFrameOfAnActionHasACacheAheadOfTheAPIServer(t *testing.T) {
	for _, l := range scenarios.InOrder() {
		for _, a := range corepath.Actions(l) {
			for _, size := range []router.Resized{laptopWindow, phoneWindow} {
				p := animated(fmt.Sprintf("#s=%s&step=%d", l.ID, a.Step()), size)
				frames := cardsOf(p, lesson.TakeTurn{ID: a.ID})
				if fault := cacheAhead(frames, p); fault != "" {
					t.Errorf("%s at %v px: %s", a.Label(), size.W, fault)
				}
			}
		}
	}
}

func TestNoFrameOfALessonHasACacheAheadOfTheAPIServer(t *testing.T) {
	lessons := scenarios.InOrder()
	if testing.Short() {
		lessons = corepath.Lessons()
	}
	for _, l := range lessons {
		for p := animated("#predict=0&s="+l.ID, laptopWindow); !p.Head().Last(); {
			frames := cardsOf(p, stage.Proceed{})
			if n := p.Head().Step; l.Items[n].View != l.Items[n-1].View {
				frames = frames[1:] // the first is of another view, which can lack the API server
			}
			if fault := cacheAhead(frames, p); fault != "" {
				t.Errorf("%s, step %d: %s", l.ID, p.Head().Step, fault)
			}
		}
	}
}

func TestDeletedPodsGoRoundTheLoopInOrder(t *testing.T) {
	p := animated("#s=owns&turn=delete", laptopWindow)
	p.Update(noon, stage.Proceed{})
	var got []string
	for _, frame := range framesOf(p, lesson.TakeTurn{ID: "delete"}) {
		pods := map[bool]int{}
		for _, c := range cardsIn(p.Head().Now.Recorder(), frame, nil) {
			if strings.HasPrefix(c.object, "Pod ") {
				pods[c.cached]++
			}
		}
		hasKey := slices.ContainsFunc(frame, func(s draw.Shape) bool { return strings.HasPrefix(s.ID, "key:") && s.Alpha == 0 })
		seen := fmt.Sprintf("server %d, cache %d", pods[false], pods[true])
		if hasKey && len(pods) == 0 {
			seen = "key"
		}
		got = append(got, seen)
	}
	want := []string{"server 2, cache 2", "server 0, cache 2", "server 0, cache 1", "server 0, cache 0", "key",
		"server 1, cache 0", "server 1, cache 1", "server 2, cache 1", "server 2, cache 2"}
	if got = slices.Compact(got); !slices.Equal(got, want) {
		t.Errorf("the diagram shows %q, want %q", got, want)
	}
}

func TestALinkAndReducedMotionShowTheResultOfAnActionAtOnce(t *testing.T) {
	linked, reduced := animated("#s=owns", laptopWindow), animated("#s=owns", laptopWindow)
	reduced.Window.Reduced = true
	for p, m := range map[*router.Router]screen.Msg{linked: screen.Opened{Hash: "#s=owns&step=12&turn=delete"}, reduced: lesson.TakeTurn{ID: "delete"}} {
		if n := len(framesOf(p, m)); n != 2 || !p.InTurn() {
			t.Errorf("%#v takes %d frames to %s", m, n, p.CurrentLink())
		}
	}
}

func TestTheCaptionWaitsForTheResultOfAnAction(t *testing.T) {
	for _, end := range []screen.Msg{stage.Arrived{}, router.NextTheme{}} {
		p := animated("#s=owns", laptopWindow)
		p.Update(noon, lesson.TakeTurn{ID: "delete"})
		_, _, during := p.Mode().Headline()
		p.Update(noon, end)
		_, _, after := p.Mode().Headline()
		if a := p.Detour.Action; !strings.Contains(during, a.Label()) || after != a.Caption() {
			t.Errorf("the caption is %q, and %q after %T", during, after, end)
		}
	}
}
