package tour

import (
	"time"

	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/figure/clipfile"
	"github.com/informerscope/informerscope/internal/screen/home"
	"github.com/informerscope/informerscope/internal/screen/home/demo"
	"github.com/informerscope/informerscope/internal/screen/tour/trial"
	"github.com/informerscope/informerscope/internal/text"
)

// wholeClip is the length of the last stop's clip.
const wholeClip = 20 * time.Second

// Name returns the id of the stop.
func (p *Page) Name() string { return p.stop().id }

// Picture returns the stop as an SVG file, and its size. It shows the moment at which the two runs differ.
func (p *Page) Picture(theme string) (svg string, w, h float64) {
	isOn := p.model != nil && p.model.isOn
	return p.stop().picture(isOn, demo.Medium, p.Lang(), theme)
}

// Clip returns the stop as an animation: its changes without the part, and then with it.
func (p *Page) Clip() clipfile.Film { return p.stop().film(p.Lang()) }

// Previews returns by id the picture of each stop as it opens. The page shows it while the program loads.
func Previews(size demo.Size, lang string) map[string]string {
	all := map[string]string{}
	for i := range stops {
		all[stops[i].id], _, _ = stops[i].picture(false, size, lang, "auto")
	}
	return all
}

func plainText(lang string) Text {
	return func(id string, args ...string) string { return text.Plain(text.In(lang, id, args...)) }
}

func (s *stop) picture(isOn bool, size demo.Size, lang, theme string) (svg string, w, h float64) {
	o := clipfile.Options{Lang: lang, Theme: theme, Size: s.clipSize(size)}
	title := s.say(plainText(lang), "question")
	if s.part == 0 {
		return clipfile.Picture(home.Camera(demo.Link{}, o.Size, lang)(0), title, o)
	}
	m := newModel(s, running.None)
	return clipfile.Picture(m.camera(isOn, o.Size, lang)(m.script.Telling), title, o)
}

// film leaves out the reader's own changes, so that its length has a limit.
func (s *stop) film(lang string) clipfile.Film {
	film := clipfile.Film{
		Title: s.say(plainText(lang), "question"),
		Wide:  s.clipSize(demo.Medium), Low: s.clipSize(demo.Compact), Phone: s.clipSize(demo.Tall),
	}
	if s.part == 0 {
		film.Length = wholeClip
		film.Start = func(size clipfile.Size) clipfile.Camera { return home.Camera(demo.Link{}, size, lang) }
		return film
	}
	const lingers = running.Lag + time.Second
	m := newModel(s, running.Full)
	half := m.without.Length + lingers
	film.Length = half + m.with.Length + lingers
	film.Still = m.script.Telling + running.Lag
	film.Start = m.bothRuns(half, film.Length, lang)
	return film
}

// bothRuns films the run without the part for some time, and then the run with it. Each run stands still from the time
// until on.
func (m *model) bothRuns(half, until time.Duration, lang string) func(clipfile.Size) clipfile.Camera {
	return func(size clipfile.Size) clipfile.Camera {
		without, with := m.camera(false, size, lang), m.camera(true, size, lang)
		return func(at time.Duration) clipfile.Shot {
			if at < half {
				return without(min(at, until))
			}
			return with(min(at-half, until))
		}
	}
}

func (s *stop) clipSize(size demo.Size) clipfile.Size {
	size = GraphSize(s.part, size)
	return clipfile.Size{W: size.W, H: size.H}
}

// camera shows one run, with its sentence, its numbers and its notice.
func (m *model) camera(isOn bool, size clipfile.Size, lang string) clipfile.Camera {
	run, t := trial.Show(m.script, isOn, m.motion), plainText(lang)
	shot := clipfile.Shot{Lead: m.say(t, "question"), Rest: m.sentence(t, isOn), Footer: [2]string{m.result(t, isOn), m.notice(t, isOn)}}
	labels := text.For(lang).Text
	return func(at time.Duration) clipfile.Shot {
		run.AdvanceTo(at)
		shot.Frame = frameOf(run, demo.Size{W: size.W, H: size.H}, lang, labels)
		return shot
	}
}
