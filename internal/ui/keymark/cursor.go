package keymark

import (
	"slices"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
)

// Cursor is one tab stop for all keys that have no button of their own. There can be thousands, so the arrow
// keys move it from one to the next.
type Cursor struct{ Key string }

// Place returns the first token of the cursor's key. If that key is gone or is skipped, the cursor goes to the first
// other key. Place returns nil if there is none.
func (c *Cursor) Place(shapes []draw.Shape, skipped map[string]bool) (body *draw.Shape) {
	for i := range shapes {
		switch s := &shapes[i]; {
		case !diagram.IsBody(s) || skipped[s.Key]:
		case s.Key == c.Key:
			return s
		case body == nil:
			body = s
		}
	}
	if body != nil {
		c.Key = body.Key
	}
	return body
}

// Move goes to the next key if by is 1, and to the previous key if by is -1. It wraps around.
func (c *Cursor) Move(shapes []draw.Shape, skipped map[string]bool, by int) {
	var keys []string
	seen := map[string]bool{}
	for i := range shapes {
		if s := &shapes[i]; diagram.IsBody(s) && !skipped[s.Key] && !seen[s.Key] {
			seen[s.Key] = true
			keys = append(keys, s.Key)
		}
	}
	if len(keys) > 0 {
		at := max(0, slices.Index(keys, c.Key))
		c.Key = keys[(at+by+len(keys))%len(keys)]
	}
}
