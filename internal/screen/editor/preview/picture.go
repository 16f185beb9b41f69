package preview

import (
	"net/url"
	"slices"

	"github.com/informerscope/informerscope/internal/figure"
)

// Picture is the part of a figure that the page shows without a player.
type Picture struct {
	Alt           string
	Images        []Image
	IsInteractive bool
}

// Image is one layout and theme of a picture.
type Image struct {
	figure.Image
	URL string // holds the SVG
}

// pictureOf returns nil if there is no drawing.
func pictureOf(d *figure.Drawing) *Picture {
	if d == nil {
		return nil
	}
	p := &Picture{Alt: d.Alt, IsInteractive: d.Script != ""}
	for _, image := range d.Images {
		svg := d.Files[slices.IndexFunc(d.Files, func(f figure.File) bool { return f.Name == image.Name })].Data
		p.Images = append(p.Images, Image{image, "data:image/svg+xml," + url.PathEscape(string(svg))})
	}
	return p
}

// ImageFor returns the image that a reader of the post would get.
func (p *Picture) ImageFor(isPhone, isDark bool) Image {
	return p.Images[slices.IndexFunc(p.Images, func(i Image) bool {
		fitsWidth, fitsTheme := isPhone || !i.Phone, isDark || !i.Dark
		return fitsWidth && fitsTheme
	})]
}
