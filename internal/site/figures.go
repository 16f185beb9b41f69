package site

import (
	"fmt"

	"github.com/informerscope/informerscope/internal/figure/catalog"
	"github.com/informerscope/informerscope/internal/screen/export"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/site/lessonfiles"
	"github.com/informerscope/informerscope/scenarios"
)

// figure is an illustration in the gallery. Its URLs are relative to the gallery's page.
type figure struct {
	ID, Title, Caption string
	CodeBlock          string
	Pic, PhonePic      panel
	Downloads          []download
	Play, Edit         string
	Lesson             link
}

// figureGroup is the figures of one structure.
type figureGroup struct {
	ID, Title string
	Figures   []figure
}

type download struct{ Format, Href, SaveAs string }

// figures writes the figures of the selected lessons below a gallery's folder, and adds them to its page.
func (s *site) figures(gallery *shelf) error {
	if s.omitsLanguageOf(gallery.Name) {
		return nil
	}
	for _, of := range catalog.Groups {
		group := figureGroup{ID: "figures-" + of.ID, Title: gallery.T(of.TitleKey())}
		for _, f := range of.Figures {
			if !hasLesson(s.lessons, f.Lesson) {
				continue
			}
			written, err := s.figure(f, gallery.page)
			if err != nil {
				return fmt.Errorf("figure %s: %w", f.ID, err)
			}
			group.Figures = append(group.Figures, written)
			s.Progress(fmt.Sprintf("rendered figure %s (%s)", f.ID, gallery.Lang))
		}
		if len(group.Figures) > 0 {
			gallery.Groups = append(gallery.Groups, group)
		}
	}
	return nil
}

func (s *site) figure(of catalog.Figure, p page) (figure, error) {
	f, err := export.RunFigure(of, p.Lang)
	if err != nil {
		return figure{}, err
	}
	folder, packed := langFolder(p.Lang)+"gallery/"+f.ID+"/", route.Pack(f.Source)
	fonts := <-s.fonts
	defer func() { s.fonts <- fonts }()
	for name, render := range lessonfiles.FigureImages(f) {
		data, err := render(fonts, s.Scale)
		if err != nil {
			return figure{}, err
		}
		s.tree.Put(folder+name, data)
	}
	s.tree.Put(folder+f.ID+".iq", []byte(f.Source))
	doc := f.Standalone(packed, s.appURL(), s.listings)
	doc.Play.Shallow = true // a site has dozens of these files
	s.standalone(folder, doc)

	pic, stem, html := f.Still(), f.ID+"/"+f.ID, f.ID+"/"+standaloneName
	phone := f.PhoneStill()
	return figure{
		ID: f.ID, Title: f.Title, Caption: f.Caption, CodeBlock: f.CodeBlock(),
		Pic:      panel{SVG: stem + ".svg", Dark: stem + "-dark.svg", W: int(pic.W), H: int(pic.H), Alt: p.T("figures.play", "title", f.Title)},
		PhonePic: panel{SVG: stem + "-phone.svg", Dark: stem + "-phone-dark.svg", W: int(phone.W), H: int(phone.H)},
		Downloads: []download{
			{"HTML", html, f.ID + ".html"},
			{"GIF", stem + ".gif", f.ID + ".gif"},
			{"PNG", stem + ".png", f.ID + ".png"},
			{p.T("figures.scenario"), stem + ".iq", f.ID + ".iq"},
		},
		Play:   html,
		Edit:   p.App(fmt.Sprintf("p=edit&step=%d&iq=%s", f.Cover, packed)),
		Lesson: p.lessonLink(scenarios.Find(f.Lesson)),
	}, nil
}
