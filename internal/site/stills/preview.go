package stills

import (
	"fmt"
	"path/filepath"
	"strconv"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/link"
	"github.com/informerscope/informerscope/scenarios"
)

// preview is what web/app/preview.js needs to step through a lesson in one layout and language.
type preview struct {
	Engine string            `json:"engine"`
	Queue  string            `json:"queue"`
	Steps  []previewStep     `json:"steps"`
	Labels map[string]string `json:"labels"`

	CaptionWidth float64 `json:"captionWidth"` // see stage.Figure.CaptionWidth
}

type previewStep struct {
	ID      string      `json:"id,omitempty"`
	Caption []text.Span `json:"caption"`
	Asks    bool        `json:"asks,omitempty"` // a question comes before the next step
	SVG     string      `json:"svg,omitempty"`
}

// frame is the size of an embed, in px.
type frame struct{ w, h float64 }

// The frames for which previews are drawn.
var (
	laptopFrame = frame{stage.LaptopColumn, 360}
	phoneFrame  = frame{stage.PhoneColumn, link.NarrowHeight}
)

// embedPreview plays a lesson in an embed and records what the app shows. The diagrams are
// inline, so a step needs no request while the WebAssembly download fills the connection.
func embedPreview(l *scenarios.Lesson, lang string, in frame) (preview, error) {
	p := router.New(screen.Env{Text: text.In})
	for _, m := range []screen.Msg{
		router.Preferred{Prefs: screen.Prefs{Lang: lang}},
		screen.Opened{Hash: "#embed&motion=none&s=" + l.ID},
	} {
		p.Update(time.Time{}, m)
	}
	if p.Head() == nil {
		return preview{}, fmt.Errorf("open lesson %s: %s", l.ID, p.Notice())
	}
	figure := p.Figure
	in.h = min(in.h, float64(figure.HeightAt(in.w))) // the snippet's frame must not shrink the text
	p.Update(time.Time{}, router.Resized{W: in.w, H: in.h, BoxW: in.w, BoxH: in.h - figure.Around(in.w)})
	out := preview{CaptionWidth: figure.CaptionWidth(), Engine: p.Head().Engine, Queue: p.Head().Queue(), Labels: map[string]string{
		"back":     p.T("page.back"),
		"next":     p.T("page.step"),
		"position": p.T("bio.step", "n", "{n}", "m", strconv.Itoa(len(l.Items)-1)),
		"question": p.T("preview.question"),
	}}
	for n, item := range l.Items {
		p.Update(time.Time{}, stage.Seek{N: n})
		_, _, caption := p.Mode().Headline()
		pic, _ := p.Canvas.Picture()
		svg := svgwriter.SVG(pic.Shapes, svgwriter.Options{W: pic.W, H: pic.H, Margin: scene.Margin, Title: pic.Title, Theme: "auto", Bg: true})
		out.Steps = append(out.Steps, previewStep{ID: item.Beat, Caption: text.Spans(caption), Asks: p.Gate() != nil, SVG: svg})
	}
	return out, nil
}

// writePreviews writes phone.LANG.json, embed.LANG.json and page.LANG.json for a lesson. The full page shows the
// STEP.svg files, so its preview has no diagrams.
func writePreviews(folder string, l *scenarios.Lesson) error {
	for _, lang := range scenarios.Languages {
		v, err := embedPreview(l, lang, phoneFrame)
		if err != nil {
			return err
		}
		if err := save(filepath.Join(folder, "phone."+lang+".json"), v); err != nil {
			return err
		}
		v, err = embedPreview(l, lang, laptopFrame)
		if err != nil {
			return err
		}
		if err := save(filepath.Join(folder, "embed."+lang+".json"), v); err != nil {
			return err
		}
		for i := range v.Steps {
			v.Steps[i].SVG = ""
		}
		if err := save(filepath.Join(folder, "page."+lang+".json"), v); err != nil {
			return err
		}
	}
	return nil
}
