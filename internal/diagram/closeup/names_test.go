package closeup_test

import (
	"fmt"
	"math/rand/v2"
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

func isSecondLine(first, next *draw.Shape) bool {
	return next.Kind == draw.Words && next.Key == first.Key && next.X == first.X && next.Y > first.Y
}

// tokenFault returns the first fault that a check finds in the tokens that have a text. A newline joins two lines.
func tokenFault(frame []draw.Shape, check func(body, text *draw.Shape) string) string {
	for i := 1; i < len(frame); i++ {
		if body, text := &frame[i-1], &frame[i]; diagram.IsBody(body) && text.Kind == draw.Words && text.Key == body.Key {
			if i+1 < len(frame) && isSecondLine(text, &frame[i+1]) {
				both := *text
				both.Runs = []draw.Run{draw.Bold(textOf(*text) + "\n" + textOf(frame[i+1]))}
				text = &both
			}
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
		isTooWide := func(line string) bool { return draw.TextWidth(line, text.Size, true, false) > body.W }
		switch other := keys[textOf(*text)]; {
		case other != "" && other != body.Key:
			return "stands for two keys"
		case slices.ContainsFunc(strings.Split(textOf(*text), "\n"), isTooWide):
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

// realNames returns three different names like those of Pods, nodes and Deployments.
func realNames(random *rand.Rand) (names [3]string) {
	workloads := []string{"db", "cart", "coredns", "storefront", "checkout-service", "kube-state-metrics", "notification-gateway"}
	for i := range names {
		names[i] = workloads[random.IntN(len(workloads))]
		switch suffix := fmt.Sprint("x2k", i, "p"); random.IntN(4) {
		case 0:
			names[i] += "-7d9f8b6c5-" + suffix
		case 1:
			names[i] += "-" + suffix
		case 2:
			names[i] = fmt.Sprintf("ip-10-0-%d-%d.ec2.internal", i, random.IntN(255))
		default:
			names[i] += fmt.Sprint("-", i)
		}
	}
	return names
}

func TestRealNamesAreWholeInEverySize(t *testing.T) {
	sizes := []struct {
		layout scene.Layout
		w      float64
	}{{scene.Wide, 880}, {scene.Embed, 624}, {scene.Phone, 374}, {scene.Phone, 330}}
	for seed := range uint64(8) {
		names := realNames(rand.New(rand.NewPCG(seed, 145)))
		isWhole := func(body, text *draw.Shape) string {
			if strings.ReplaceAll(textOf(*text), "\n", "") != path.Base(body.Key) {
				return "is not the name"
			}
			return ""
		}
		for _, view := range closeUps {
			f := filmWithNames(t, view, names)
			for n := range f.Last() + 1 {
				for _, size := range sweep.InTurn(sizes, n+int(seed)) {
					pic := postPicture(f, n, size.layout, size.w, []string{"en", "zh"}[seed%2])
					fault := tokenFault(pic.Shapes, isWhole) + crowdFault(pic.Shapes) + frameFault(pic.Shapes, pic.W, pic.H)
					words := strings.ReplaceAll(allText(pic.Shapes), "|", "")
					for _, s := range pic.Shapes {
						if diagram.IsBody(&s) && !strings.Contains(words, path.Base(s.Key)) {
							fault = s.Key + " is only a dot"
						}
					}
					if fault != "" || strings.Contains(words, "…") {
						t.Errorf("seed %d, %s, step %d at %v px: %s %s", seed, view, n, size.w, fault, words)
					}
				}
			}
		}
	}
}

func TestADeltaFIFOShowsEveryDeltaThatHasRoom(t *testing.T) {
	const pod = "shop/storefront-7d9f8b6c5-x2x9k"
	f := filmsOf(t, "x.iq", "structure: DeltaFIFO\n\nAdd "+pod+"\nAdd shop/storefront-7d9f8b6c5-m4q7z\nUpdate "+pod+"\nDelete "+pod)[0]
	for _, room := range film.Layouts[:len(rooms)] {
		words := allText(f.Panel(f.Last(), film.Look{Layout: room}).Shapes)
		if strings.Count(words, "Added") != 2 || strings.Contains(words, "+") {
			t.Errorf("%s: %s", room, words)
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
