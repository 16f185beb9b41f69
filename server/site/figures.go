package site

import (
	"fmt"

	"github.com/informerscope/informerscope/internal/ui/figures"
	"github.com/informerscope/informerscope/internal/webapp/lessonfiles"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/wasm/player"
)

// figure is an illustration in the gallery. Its URLs are relative to the gallery's page.
type figure struct {
	ID, Title, Caption string
	Pic                panel
	Downloads          []download
	Play, Edit         string
	Lesson             link
}

type download struct{ Format, Href, SaveAs string }

// figures writes the figures of the selected lessons below a gallery's folder, and adds them to its page.
func (s *site) figures(gallery *shelf) error {
	if s.omitsLanguageOf(gallery.Name) {
		return nil
	}
	for _, f := range figures.All {
		if !hasLesson(s.lessons, f.Lesson) {
			continue
		}
		written, err := s.figure(f, gallery.page)
		if err != nil {
			return fmt.Errorf("figure %s: %w", f.ID, err)
		}
		gallery.Figures = append(gallery.Figures, written)
		s.Progress(fmt.Sprintf("rendered figure %s (%s)", f.ID, gallery.Lang))
	}
	return nil
}

func (s *site) figure(f figures.Figure, p page) (figure, error) {
	source, err := f.Source(p.Lang)
	if err != nil {
		return figure{}, err
	}
	l, err := scenarios.Parse(f.ID+".iq", source)
	if err != nil {
		return figure{}, err
	}
	steps, err := lessonfiles.Record(l)
	if err != nil {
		return figure{}, err
	}
	folder, packed := langFolder(p.Lang)+"gallery/"+f.ID+"/", lessonfiles.Pack(source)
	fonts := <-s.fonts
	defer func() { s.fonts <- fonts }()
	for name, render := range lessonfiles.FigureImages(steps, p.Lang) {
		data, err := render(fonts, s.Scale)
		if err != nil {
			return figure{}, err
		}
		s.tree.Put(folder+name, data)
	}
	s.tree.Put(folder+f.ID+".iq", []byte(source))
	s.standalone(folder, lessonfiles.Standalone(steps, figures.FirstStep, steps.Last(), player.Hash{Lang: p.Lang, Packed: packed}, s.appURL()))

	cover := figures.Cover(l)
	pic, stem, html := steps.Frame(cover, lessonfiles.FigureLook(p.Lang)), f.ID+"/"+f.ID, f.ID+"/"+standaloneName
	return figure{
		ID: f.ID, Title: l.Title, Caption: steps.Run.Beat(cover, p.Lang),
		Pic: panel{SVG: stem + ".svg", Dark: stem + "-dark.svg", W: int(pic.W), H: int(pic.H), Alt: p.T("figures.play", "title", l.Title)},
		Downloads: []download{
			{"HTML", html, f.ID + ".html"},
			{"GIF", stem + ".gif", f.ID + ".gif"},
			{"PNG", stem + ".png", f.ID + ".png"},
			{p.T("figures.scenario"), stem + ".iq", f.ID + ".iq"},
		},
		Play:   html,
		Edit:   p.App(fmt.Sprintf("p=edit&step=%d&iq=%s", cover, packed)),
		Lesson: p.lessonLink(scenarios.Find(f.Lesson)),
	}, nil
}
