package animation

import (
	"encoding/json"
	"strconv"

	"github.com/informerscope/informerscope/internal/ui/dom"
)

// Data returns the clip as web/app/clip.js reads it from JSON. The prefix keeps its ids apart from those of other clips.
func (c *Clip) Data(w, h float64, prefix, theme string) map[string]any {
	looks, sprites := make([]map[string]any, len(c.Looks)), make([][]float64, len(c.Sprites))
	for i, look := range c.Looks {
		group := look.Group(prefix+strconv.Itoa(i), theme)
		group.Attrs = nil // several sprites can show the look at once
		looks[i] = map[string]any{"svg": json.RawMessage(dom.Drawing(&group).AppendJSON(nil))}
		if name, suffix := look.ExtentAttribute(); name != "" {
			looks[i]["extent"], looks[i]["suffix"] = name, suffix
		}
	}
	for i, sprite := range c.Sprites {
		sprites[i] = sprite.Numbers()
	}
	return map[string]any{"width": w, "height": h, "looks": looks, "sprites": sprites}
}
