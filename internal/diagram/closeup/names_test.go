package closeup_test

import (
	"fmt"
	"os"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/internal/testing/sweep"
)

var closeUps = []string{"tree", "limiter", "index", "replace", "listener", "factory", "listwatch"}

// filmWithNames plays a close-up's scenario with three names.
func filmWithNames(t testing.TB, view string, names [3]string) *film.Film {
	t.Helper()
	source, err := os.ReadFile("testdata/names-" + view + ".iq")
	if err != nil {
		t.Fatal(err)
	}
	rename := strings.NewReplacer("web", names[0], "invoice", names[1], "payment-gateway", names[2])
	return filmsOf(t, "x.iq", rename.Replace(string(source)))[0]
}

// tokenFault returns the first fault that a check finds in the tokens that have a text.
func tokenFault(frame []draw.Shape, check func(body, text *draw.Shape) string) string {
	for i := 1; i < len(frame); i++ {
		if body, text := &frame[i-1], &frame[i]; diagram.IsBody(body) && text.Kind == draw.Words && text.Key == body.Key {
			if fault := check(body, text); fault != "" {
				return fmt.Sprintf("%q (%.20s) %s", textOf(*text), body.ID, fault)
			}
		}
	}
	return ""
}

func TestTokensShowWholeNamesAtRestAndOnTheirWay(t *testing.T) {
	for _, view := range closeUps {
		f, moving := filmWithNames(t, view, [3]string{"web", "invoice", "gateway"}), 0
		isWhole := func(body, text *draw.Shape) string {
			if body.ID == "" {
				moving++
			}
			if path.Base(textOf(*text)) != path.Base(body.Key) {
				return "is shortened"
			}
			return ""
		}
		for n := range f.Last() + 1 {
			m := motionOf(pictureAt(f, n, view, scene.Wide, "en"))
			if fault := m.FrameFault(func(frame []draw.Shape) string { return tokenFault(frame, isWhole) }); fault != "" {
				t.Errorf("%s, step %d: %s", view, n, fault)
			}
		}
		if moving == 0 {
			t.Errorf("%s: no token with a name travels", view)
		}
	}
}

// crowdFault reports a text that is wider than its token or stands for two keys, and resting tokens that overlap.
func crowdFault(frame []draw.Shape) string {
	keys := map[string]string{}
	var resting []layout.Rect
	return tokenFault(frame, func(body, text *draw.Shape) string {
		place := diagram.Bounds(body).Inset(layout.Even(1, 1))
		switch other := keys[textOf(*text)]; {
		case other != "" && other != body.Key:
			return "stands for two keys"
		case inkOf(*text).W > body.W:
			return "is wider than its token"
		case body.ID != "" && slices.ContainsFunc(resting, place.Overlaps):
			return "overlaps a token"
		}
		keys[textOf(*text)] = body.Key
		resting = append(resting, place)
		return ""
	})
}

func TestAwkwardNamesStayDistinctAndInPlace(t *testing.T) {
	half := strings.Repeat("checkout-", 14)
	for i, names := range [][3]string{
		{half + "a" + half, half + "b" + half, half + half + "c"},
		{"payment-eu-gateway", "payment-us-gateway", "payment-eu-gateways"},
		{"订单服务甲", "订单服务乙", "华东地区支付网关订单服务"},
	} {
		for _, view := range closeUps {
			if hasObjects := view != "tree" && view != "limiter"; hasObjects && !strings.Contains(names[0], "-") {
				continue // only a workqueue's key can be Chinese
			}
			f := filmWithNames(t, view, names)
			for n := range f.Last() + 1 {
				for _, room := range sweep.InTurn(rooms, n+i) {
					pic := pictureAt(f, n, view, room, "en")
					check := func(frame []draw.Shape) string { return crowdFault(frame) + frameFault(frame, pic.W, pic.H) }
					if fault := motionOf(pic).FrameFault(check); fault != "" {
						t.Errorf("names %d, %s, step %d, layout %d: %s", i, view, n, room, strings.ReplaceAll(fault, half, "…"))
					}
				}
			}
		}
	}
}

func TestAnExportedImageHasEveryTokenOfTheStage(t *testing.T) {
	for _, view := range closeUps {
		f := filmWithNames(t, view, [3]string{"web", "invoice", "payment-gateway"})
		for i, room := range rooms {
			image := f.Panel(f.Last(), film.Look{Layout: film.Layouts[i]})
			got, want := solidTokens(image.Shapes, ""), solidTokens(pictureAt(f, f.Last(), view, room, "en").Shapes, "")
			if fault := frameFault(image.Shapes, image.W, image.H); fault != "" || len(got) < len(want) {
				t.Errorf("%s, layout %d: got the tokens %q, want %q. %s", view, room, got, want, fault)
			}
		}
	}
}

// postPicture draws a step as high as a figure in a post is, at some width.
func postPicture(f *film.Film, n int, room scene.Layout, w float64, lang string) diagram.Picture {
	step := f.Step(n, film.Look{Layout: film.Layouts[room], Lang: lang})
	v := &step.View
	v.Options.W, v.Options.Crop = w, 0
	v.Options.H = f.Line.FullHeight(*v)
	return step.Draw()
}

func TestEverydayNamesAreWholeInAPost(t *testing.T) {
	rooms := []struct {
		layout scene.Layout
		w      float64
	}{{scene.Embed, 624}, {scene.Phone, 374}, {scene.Phone, 330}}
	for _, view := range closeUps {
		f := filmWithNames(t, view, [3]string{"soup", "invoice", "pod-b"})
		if view == "tree" { // its own scenario has a fourth key, which fills the array of the narrowest room
			f = filmsOf(t, "x.iq", "view: tree\n\nAddAfter soup 5s\nAddAfter invoice 2s\nAddAfter pod-b 8s\nAddAfter pod-b 3s\n+2s")[0]
		}
		for n := range f.Last() + 1 {
			for _, room := range rooms {
				for _, lang := range []string{"en", "zh"} {
					pic := postPicture(f, n, room.layout, room.w, lang)
					check := func(frame []draw.Shape) string { return crowdFault(frame) + frameFault(frame, pic.W, pic.H) }
					words := allText(pic.Shapes)
					if fault := motionOf(pic).FrameFault(check); fault != "" || strings.Contains(words, "…") {
						t.Errorf("%s, step %d at %v px: %s %s", view, n, room.w, fault, words)
					}
				}
			}
		}
	}
}

func TestTheSlotsOfARingDoNotTouch(t *testing.T) {
	for _, other := range []string{"b", "invoice"} {
		f := filmsOf(t, "x.iq", "view: listener\nhandlers: slow=5s\n\ncreate "+other+"\ncreate a\nupdate a x6")[0]
		for _, room := range rooms {
			var slots []layout.Rect
			for _, s := range f.Panel(f.Last(), film.Look{Layout: film.Layouts[room]}).Shapes {
				if !diagram.IsBody(&s) || !strings.HasPrefix(s.ID, "slot:") {
					continue
				}
				const halfGap = 1.9 // px
				slot := layout.Rect{X: s.X, Y: s.Y, W: s.W, H: s.H}.Inset(layout.Even(-halfGap, -halfGap))
				if slices.ContainsFunc(slots, slot.Overlaps) {
					t.Errorf("%s, layout %d: %s touches its neighbour", other, room, s.ID)
				}
				slots = append(slots, slot)
			}
			if len(slots) < 6 {
				t.Errorf("%s, layout %d: only %d slots are filled", other, room, len(slots))
			}
		}
	}
}
