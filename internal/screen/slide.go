package screen

import "github.com/informerscope/informerscope/internal/screen/route"

// A slide is a presented screen that has a graph but no stage, such as the home page. web/app/present.css lays it out for
// a window of at least 1024×576, and scales it to the real one. So text of 13 px has 24 px at 1920×1080.

// IsSlide reports whether the screen is a slide. A phone shows the usual page instead.
func (c *Context) IsSlide() bool {
	return c.Hash.Present && route.HasSlide(c.Hash) && c.Layout() == "wide"
}

// Slide is a Screen that has more keys while it is a slide, because nothing scrolls then.
type Slide interface {
	// SlideKey returns the message for a KeyboardEvent.key, or nil. [Keyed] comes first.
	SlideKey(name string) Msg
}
