package home

import (
	"time"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/figure/clipfile"
	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/screen/home/demo"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/text"
)

// This file shows the running graph in a post.

// postClip is how long the graph plays in a post. In that time, the first keys go all the way round.
const postClip = 12 * time.Second

// Narrowed returns a size with the width of a post's column on a phone, where its text must not shrink.
func Narrowed(size demo.Size) demo.Size {
	size.W = min(size.W, diagram.PhoneW)
	return size
}

// Preview returns the figure that a post shows until its reader starts the app.
func Preview(link demo.Link, lang string) *standalone.Doc {
	t := text.For(lang).Text
	figure := func(size demo.Size) standalone.Figure {
		m, env := New(link), Env{Lang: lang, Text: t, Size: size, NoSentence: true}
		f := standalone.Sampled(size.W, size.H, postClip, func(at time.Duration) diagram.Frame {
			m.AdvanceTo(at)
			return m.Frame(env)
		})
		m.SetMotion(running.None) // tokens that stopped on their tracks could hide each other
		f.Shapes = m.Frame(env).Shapes
		return f
	}
	app := route.Hash{Page: PageName, Embed: true, Lang: lang, Home: link}
	step := standalone.NewPreview("", t("front.alt"), app.String(), figure(demo.Compact.For(link)), figure(Narrowed(demo.Tall.For(link))))
	step.Number = 1
	screen := &standalone.Screen{Height: "calc(" + string(fluidHeight(standalone.WideFrom, link)) + " + 32px)"} // in a post, the graph has no margins and is larger
	for i, s := range demo.Sliders {
		if !link.Hidden[i] {
			screen.Sliders = append(screen.Sliders, previewSlider(s, link.Settings(), t))
		}
	}
	return &standalone.Doc{Lang: lang, Title: t("front.title"), Last: 1, Steps: []standalone.Step{step}, Screen: screen}
}

func previewSlider(s demo.Slider, current demo.Settings, t Text) standalone.Slider {
	slider := standalone.Slider{Parameter: s.Name, Label: sliderLabel(s, t)}
	for i, stop := range s.Stops(current) {
		slider.Values = append(slider.Values, s.Number(stop))
		slider.Texts = append(slider.Texts, sliderValue(s, stop, t))
		if s.Number(stop) == s.Number(current) {
			slider.At = i
		}
	}
	return slider
}

// Film returns the running graph as a short clip.
func Film(link demo.Link, lang string) clipfile.Film {
	sizeOf := func(size demo.Size) clipfile.Size { return clipfile.Size{W: size.W, H: size.For(link).H} }
	return clipfile.Film{
		Title: text.In(lang, "front.title"), Length: postClip, Still: postClip,
		Wide: sizeOf(demo.Medium), Low: sizeOf(demo.Compact), Phone: sizeOf(demo.Tall),
		Start: func(size clipfile.Size) clipfile.Camera { return Camera(link, size, lang) },
	}
}

// Camera films the running graph with its sentences.
func Camera(link demo.Link, size clipfile.Size, lang string) clipfile.Camera {
	m, env := New(link), Env{Lang: lang, Text: text.For(lang).Text, Size: demo.Size{W: size.W, H: size.H}}
	plain := func(id string, args ...string) string { return text.Plain(env.Text(id, args...)) }
	return func(at time.Duration) clipfile.Shot {
		m.AdvanceTo(at)
		return clipfile.Shot{Frame: m.Frame(env), Rest: m.Narration(plain)}
	}
}
