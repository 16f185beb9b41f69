package stills

import (
	"encoding/json"
	"path/filepath"

	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/start"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

// startPreview is what web/app/preview.js needs to step through "Start here" in one language.
type startPreview struct {
	Title    string            `json:"title"`
	Steps    []json.RawMessage `json:"steps"`
	Palettes map[string]string `json:"palettes"`
}

// writeStart writes start.LANG.json.
func writeStart(dir string) error {
	for _, lang := range scenarios.Languages {
		say := text.For(lang).Text
		v := startPreview{Title: say("start.title"), Palettes: palettes()}
		for n := range start.Steps() {
			card := start.Open(n).View(start.Env{Lang: lang, Text: say, Onward: "#p=" + corepath.TourPage})
			v.Steps = append(v.Steps, card.AppendJSON(nil))
		}
		if err := save(filepath.Join(dir, "start."+lang+".json"), v); err != nil {
			return err
		}
	}
	return nil
}
