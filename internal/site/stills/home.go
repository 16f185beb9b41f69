package stills

import (
	"bytes"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"strconv"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/figure/animation"
	"github.com/informerscope/informerscope/internal/screen/home"
	"github.com/informerscope/informerscope/internal/screen/home/demo"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/control"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/scenarios"
)

// homeMs is the length of the home page's preview. The app downloads in that time at 1.6 Mbit/s.
const homeMs = 20_000

// homePreview is what web/app/home-preview.js needs to play the home page in one size and language.
// That file describes the fields.
type homePreview struct {
	Page      json.RawMessage   `json:"page"`
	Embed     json.RawMessage   `json:"embed"`
	Palettes  map[string]string `json:"palettes"`
	Labels    map[string]string `json:"labels"`
	Play      json.RawMessage   `json:"play"`
	Pause     json.RawMessage   `json:"pause"`
	Sentences []timedNode       `json:"sentences"`
	Counters  []timedNode       `json:"counters"`
	Width     float64           `json:"width"`
	Height    float64           `json:"height"`
	Ms        int               `json:"ms"`
	Looks     []homeLook        `json:"looks"`
	Sprites   [][]float64       `json:"sprites"`
}

type timedNode struct {
	Ms   int             `json:"ms"`
	Node json.RawMessage `json:"node"`
}

type homeLook struct {
	SVG      json.RawMessage `json:"svg"`
	Contrast json.RawMessage `json:"contrast,omitempty"`
	Extent   string          `json:"extent,omitempty"`
	Suffix   string          `json:"suffix,omitempty"`
}

// writeHome writes home/SIZE.LANG.json, and home/SIZE.LANG.still.json for reduced motion.
func writeHome(dir string) error {
	dir = filepath.Join(dir, home.PageName)
	err := os.MkdirAll(dir, 0o755)
	for _, lang := range scenarios.Languages {
		for _, size := range demo.Sizes {
			name, env := filepath.Join(dir, size.Name+"."+lang), homeEnv(size, lang)
			err = errors.Join(err,
				save(name+".json", recordHome(env, running.Full, homeMs)),
				save(name+".still.json", recordHome(env, running.None, 0)))
		}
	}
	return err
}

// writeHero writes the graph's first state for the site's front page, as home.svg and home.LANG.svg.
func writeHero(dir string) (err error) {
	for _, lang := range scenarios.Languages {
		name := "home.svg"
		if lang != scenarios.Languages[0] {
			name = "home." + lang + ".svg"
		}
		m, env := home.New(demo.Link{}), homeEnv(demo.Medium, lang)
		m.SetMotion(running.None)
		pic := stage.Picture{Shapes: m.Frame(env).Shapes, W: env.Size.W, H: env.Size.H, Title: env.Text("front.title")}
		err = errors.Join(err, savePicture(filepath.Join(dir, name), pic))
	}
	return err
}

func homeEnv(size demo.Size, lang string) home.Env {
	href := func(page, lesson string) string { return route.Hash{Page: page, Lesson: lesson}.String() }
	return home.Env{Lang: lang, Text: text.For(lang).Text, Palette: draw.Light(), Size: size, Href: href}
}

// recordHome runs the app's own model and view for some time.
func recordHome(env home.Env, motion running.Motion, ms int) homePreview {
	m := home.New(demo.Link{})
	m.SetMotion(motion)
	env.Still = motion == running.None
	embed := env
	embed.Embed = true
	v := homePreview{
		Page:     home.Screen(env, m.Figure(env)).AppendJSON(nil),
		Embed:    home.Screen(embed, m.Figure(embed)).AppendJSON(nil),
		Palettes: palettes(),
		Labels:   map[string]string{"kept": env.Text("narration.kept")},
		Play:     control.Play(env.Text, false).AppendJSON(nil),
		Pause:    control.Play(env.Text, true).AppendJSON(nil),
		Width:    env.Size.W, Height: env.Size.H, Ms: ms,
	}
	var shown home.Summary
	clip := animation.Sample(ms, func(ms int) diagram.Frame {
		m.AdvanceTo(time.Duration(ms) * time.Millisecond)
		if m.Summary() != shown {
			shown = m.Summary()
			figure := m.Figure(env)
			v.Sentences = appendChanged(v.Sentences, ms, find(figure, "front-sentence"))
			v.Counters = appendChanged(v.Counters, ms, find(figure, "front-counter"))
		}
		return m.Frame(env)
	})
	for i, look := range clip.Looks {
		v.Looks = append(v.Looks, encodeLook(look, "boot"+strconv.Itoa(i)))
	}
	for _, sprite := range clip.Sprites {
		v.Sprites = append(v.Sprites, sprite.Numbers())
	}
	return v
}

func appendChanged(all []timedNode, ms int, n *dom.Node) []timedNode {
	encoded := n.AppendJSON(nil)
	if len(all) > 0 && bytes.Equal(all[len(all)-1].Node, encoded) {
		return all
	}
	return append(all, timedNode{ms, encoded})
}

// find returns the first element with a class, or nil.
func find(n *dom.Node, class string) *dom.Node {
	if n.Get("class") == class {
		return n
	}
	for _, child := range n.Children() {
		if found := find(child, class); found != nil {
			return found
		}
	}
	return nil
}

func encodeLook(look animation.Look, prefix string) homeLook {
	group := func(theme string) []byte {
		return dom.Drawing(&svgwriter.Node{Name: "g", Children: look.Elements(svgwriter.Options{Theme: theme, Prefix: prefix})}).AppendJSON(nil)
	}
	encoded := homeLook{SVG: group("light")}
	encoded.Extent, encoded.Suffix = look.ExtentAttribute()
	if contrast := group("hc"); !bytes.Equal(contrast, encoded.SVG) {
		encoded.Contrast = contrast
	}
	return encoded
}

// palettes returns the CSS variables of each theme.
func palettes() map[string]string {
	return map[string]string{
		"light": svgwriter.Vars(draw.Light()), "hc-light": svgwriter.Vars(draw.HighContrast(false)),
		"dark": svgwriter.Vars(draw.Dark()), "hc-dark": svgwriter.Vars(draw.HighContrast(true)),
	}
}
