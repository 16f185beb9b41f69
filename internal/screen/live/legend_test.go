package live

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/screen/live/follow"
)

// exported returns the shapes of a replay's stills and moves in both sizes.
func (s *session) exported(k follow.Look) (all []draw.Shape) {
	for _, step := range s.following.replay.Doc(k).Steps {
		all = slices.Concat(all, step.Wide.Shapes, step.Narrow.Shapes)
		for _, m := range slices.Concat(step.Wide.Moves, step.Narrow.Moves) {
			all = append(all, m.Shapes...)
		}
	}
	return all
}

// looksOf returns the colours of a key's tokens. Their text depends on their room.
func looksOf(shapes []draw.Shape, key string) (looks []draw.Ink) {
	for _, s := range shapes {
		if diagram.IsBody(&s) && s.Key == key && s.Fill.IsToken() && s.W >= diagram.SmallToken {
			looks = append(looks, s.Fill)
		}
	}
	return slices.Compact(looks)
}

func TestAKeyKeepsItsLookInTheWatchItsReplayAndItsFile(t *testing.T) {
	s := (&session{objects: replicas("web-old", 1)}).connect(t, Link{Namespace: "shop"})
	s.shapes() // web-old-0 gets the first colour
	pod := object{name: "web-new-0"}
	s.event("ADDED", pod)
	s.event("DELETED", object{name: "web-old-0"})
	s.elapse(time.Second)
	want := looksOf(s.shapes(), "shop/web-new-0")
	s.elapse(time.Minute)
	s.event("MODIFIED", pod, "spec.a=1")
	s.elapse(time.Second)
	later := s.shapes()
	s.send(Follow{})
	for name, shapes := range map[string][]draw.Shape{"later": later, "in the replay": s.shapes(), "in the file": s.exported(s.look())} {
		if got := looksOf(shapes, "shop/web-new-0"); len(got) != 1 || !slices.Equal(got, want) {
			t.Errorf("%s, the key looks like %v, want %v", name, got, want)
		}
		if !strings.Contains(draw.Lines(shapes), "fill=bg *web-new-0*") {
			t.Errorf("%s, no token has the name", name)
		}
	}
}

func TestAFollowedChangeTravelsToItsWorker(t *testing.T) {
	s := bound(t)
	var visited []string
	for n := range s.captions() {
		s.send(Seek{n + 1})
		for _, m := range scene.Trips(s.Before(), s.State(), s.FollowedStep().Events, s.view()) {
			if m.To != "" && m.Shapes[0].Key == "shop/web-new-0" {
				visited = append(visited, strings.Fields(m.To)[0])
			}
		}
	}
	if got, want := strings.Join(visited, " "), "reflector fifo store index handler gate queue processing"; got != want {
		t.Errorf("the change visits %q, want %q", got, want)
	}
}

// No label and no pseudonym has the letter ж, so even a tag of one letter would show a leak.
func TestAnonymisedTokensHaveNoPartOfAName(t *testing.T) {
	for _, pods := range []int{3, 90} { // tokens and dots
		s := (&session{objects: replicas("жж", pods)}).connect(t, Link{})
		s.event("MODIFIED", s.objects[1], "spec.a=1")
		s.elapse(time.Minute)
		s.send(Follow{})
		leaks := func(shape draw.Shape) bool {
			shown := shape.Key + wordsOf([]draw.Shape{shape})
			return strings.Contains(shown, "ж") || strings.Contains(shown, "shop")
		}
		k := s.look()
		if !slices.ContainsFunc(s.exported(k), leaks) {
			t.Fatal("the real names are not drawn")
		}
		k.Names = s.following.pseudonyms
		shapes := s.exported(k)
		if i := slices.IndexFunc(shapes, leaks); i >= 0 {
			t.Errorf("%d Pods: an anonymised file has %v with the key %q", pods, shapes[i], shapes[i].Key)
		}
	}
}
