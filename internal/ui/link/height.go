package link

import "fmt"

// Height is the height of an embed, as a CSS length in which 100cqw is the width of the page's column.
// A page can therefore reserve it before anything loads.
type Height string

// NarrowBelow is the width, in px, below which an embed has the layout of a phone. web/app/figure.css has the same width.
const NarrowBelow = 560

// NarrowHeight is the height, in px, of a narrow embed whose contents are unknown.
const NarrowHeight = 620

// Column starts the element against which a Height is measured.
const Column = `<div style="container-type:inline-size">`

// Pixels returns a height that is the same in every column.
func Pixels(h int) Height { return Height(fmt.Sprintf("%dpx", h)) }

// DefaultHeight suits most embeds. It is 16:9 in a wide column. web/embed.js has the same height.
func DefaultHeight() Height {
	return Height("max(360px,56.25cqw)").Below(NarrowBelow, Pixels(NarrowHeight))
}

// Below returns a height that is at least narrow in a column of less than width px.
func (h Height) Below(width int, narrow Height) Height {
	// A style attribute cannot have a container query. The product is huge below the width, and at most 0 from it on.
	return Height(fmt.Sprintf("max(%s,min((%dpx - 100cqw)*9999,%s))", h, width, narrow))
}

// FrameStyle returns the style of an iframe that fills its Column.
func (h Height) FrameStyle() string { return "width:100%;border:0;height:" + string(h) }

// ElementStyle returns the style of a web component that fills its Column.
func (h Height) ElementStyle() string { return "display:block;height:" + string(h) }
