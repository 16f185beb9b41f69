package postapp

import (
	"encoding/json"
	"fmt"
	"io/fs"

	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/text"
)

// Script returns the script that draws the code blocks of a page without a build step. It belongs beside app's files.
func Script(web fs.FS, app figure.App) (figure.File, error) {
	parts, err := standalone.ReadAssets(web)
	if err != nil {
		return figure.File{}, err
	}
	var code []byte
	for _, name := range []string{"player/place.js", "player/blocks.js"} {
		source, err := fs.ReadFile(web, name)
		if err != nil {
			return figure.File{}, err
		}
		code = append(code, source...)
	}
	messages := map[string]map[string]string{}
	for _, lang := range text.Langs() {
		messages[lang] = map[string]string{"loading": figure.NewProblem("page.loading").In(lang), "failed": figure.NewProblem("page.failed").In(lang)}
	}
	encoded, _ := json.Marshal(messages) // it has only strings
	return figure.File{Name: "informerscope.js", Data: parts.PlayerWith(fmt.Sprintf("%sdrawBlocks(%q, %s);\n", code, app.URL, encoded))}, nil
}
