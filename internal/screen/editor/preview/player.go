package preview

import (
	"encoding/json"
	"path"
	"strings"

	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/standalone"
)

// This file takes apart the scripts of a post for web/editor/preview.js. The app's Content-Security-Policy lets only
// its own files run, so the preview loads the player's sources, and gets the rest as data.

// Player is what starts the player of posts.
type Player struct {
	Scripts []string          `json:"scripts"` // URLs, in order
	Style   string            `json:"style"`
	Fonts   map[string]string `json:"fonts"` // in base64, by weight
}

// fileScript starts the figure of one HTML file, which a post does not have.
const fileScript = "player/file.js"

// ReadPlayer returns the player in standalone.AssetsFile. web is the URL of the folder web.
func ReadPlayer(assetsFile, web string) (*Player, error) {
	assets, err := standalone.ParseAssets(assetsFile)
	if err != nil {
		return nil, err
	}
	p := &Player{}
	p.Style, p.Fonts = assets.PlayerLook()
	for _, name := range standalone.AssetFiles() {
		if path.Ext(name) == ".js" && name != fileScript {
			p.Scripts = append(p.Scripts, web+name)
		}
	}
	return p, nil
}

// Interactive is a figure for the player.
type Interactive struct {
	Element string            `json:"element"` // HTML
	Markup  map[string]string `json:"markup"`  // by the name of the script that has it in a post
}

// InteractiveOf returns the interactive figure of a drawing, or nil if it is an image.
func InteractiveOf(d *figure.Drawing) *Interactive {
	if d == nil || d.Script == "" {
		return nil
	}
	element := standalone.Element{Script: d.Script, App: d.App, Height: d.Height}
	_, element.HasNarrow = d.Sizes[standalone.NarrowFile(d.Script)]
	out := &Interactive{Element: element.HTML(), Markup: map[string]string{}}
	for _, f := range d.Files {
		// Such a script assigns one string.
		_, quoted, _ := strings.Cut(string(f.Data), " = ")
		var markup string
		if path.Ext(f.Name) == ".js" && json.Unmarshal([]byte(quoted), &markup) == nil {
			out.Markup[f.Name] = markup
		}
	}
	return out
}
