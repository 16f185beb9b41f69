// Package stills pre-renders the files that the web app shows before its WebAssembly binary runs:
// every lesson step as LESSON/STEP.svg, the captions, "Start here", the home page's animation, and the diagrams
// of the site's front page and the playground. It also writes the teacher notes, which the app fetches on demand.
package stills

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/scenarios/notes"
)

// Write writes the files into dir and returns the number of steps that it rendered.
func Write(dir string) (n int, err error) {
	for _, l := range scenarios.List() {
		f, err := film.Record(l, l.Engines[len(l.Engines)-1])
		if err != nil {
			return n, err
		}
		folder := filepath.Join(dir, l.ID)
		if err := os.MkdirAll(folder, 0o755); err != nil {
			return n, err
		}
		for i := 0; i <= f.Last(); i++ {
			p := f.Panel(i, film.Look{Lang: "en"})
			svg := svgwriter.SVG(p.Shapes, svgwriter.Options{W: p.W, H: p.H, Margin: scene.Margin, Title: p.Title, Desc: p.Desc, Theme: "auto", Bg: true})
			if err := os.WriteFile(filepath.Join(folder, strconv.Itoa(i)+".svg"), []byte(svg), 0o644); err != nil {
				return n, err
			}
			n++
		}
		if err := writePreviews(folder, l); err != nil {
			return n, err
		}
	}
	if err := errors.Join(writeStart(dir), writeHome(dir), writeHero(dir), writeTour(dir)); err != nil {
		return n, err
	}
	return n, first(dir)
}

// first writes what the other pages show first.
func first(dir string) error {
	names := struct {
		Lessons map[string]string      `json:"lessons"` // number or place → id
		Course  map[string][][2]string `json:"course"`  // language → position on the core path and title, in order
	}{map[string]string{}, map[string][][2]string{}}
	branches := slices.DeleteFunc(scenarios.InOrder(), func(l *scenarios.Lesson) bool { return corepath.Position(l) > 0 })
	for _, l := range append(corepath.Lessons(), branches...) {
		names.Lessons[l.Number], names.Lessons[l.Place()] = l.ID, l.ID
		position := ""
		if n := corepath.Position(l); n > 0 {
			position = strconv.Itoa(n)
		}
		for _, lang := range scenarios.Languages {
			names.Course[lang] = append(names.Course[lang], [2]string{position, l.Text(lang, "title")})
		}
	}
	if err := save(filepath.Join(dir, "first.json"), names); err != nil {
		return err
	}
	for _, lang := range scenarios.Languages {
		all, bad := notes.All(lang)
		if len(bad) > 0 {
			return errors.New(bad[0])
		}
		if err := save(filepath.Join(dir, "notes."+lang+".json"), all); err != nil {
			return err
		}
	}
	p := router.New(screen.Env{Text: text.In})
	for _, m := range []screen.Msg{router.Preferred{Prefs: screen.Prefs{Lang: "en"}}, router.Resized{W: 1280, H: 800, BoxW: 880, BoxH: 496}, router.Started{}, screen.Opened{Hash: "#p=play"}} {
		p.Update(time.Time{}, m)
	}
	play, ok := p.Canvas.Picture()
	if !ok {
		return fmt.Errorf("the playground has no picture")
	}
	return savePicture(filepath.Join(dir, "play.svg"), play)
}

func savePicture(name string, pic stage.Picture) error {
	svg := svgwriter.SVG(pic.Shapes, svgwriter.Options{W: pic.W, H: pic.H, Margin: scene.Margin, Title: pic.Title, Theme: "auto", Bg: true})
	return os.WriteFile(name, []byte(svg), 0o644)
}

func save(name string, v any) error {
	var b bytes.Buffer
	out := json.NewEncoder(&b)
	out.SetEscapeHTML(false) // Escaping would inflate the inline SVG.
	if err := out.Encode(v); err != nil {
		return err
	}
	return os.WriteFile(name, b.Bytes(), 0o644)
}
