// Package raster forwards to wasm/raster.
//
// Deprecated: Use [github.com/informerscope/informerscope/wasm/raster].
package raster

import (
	"image"
	"io/fs"

	"github.com/informerscope/informerscope/wasm/draw"
	"github.com/informerscope/informerscope/wasm/raster"
)

// Deprecated: Use the constants of [github.com/informerscope/informerscope/wasm/raster].
const (
	MaxPixels = raster.MaxPixels
)

// Deprecated: Use [raster.Fonts].
type Fonts = raster.Fonts

// Deprecated: Use [raster.LoadFonts].
func LoadFonts(web fs.FS, files, dirs []string) (*Fonts, error) {
	return raster.LoadFonts(web, files, dirs)
}

// Deprecated: Use [raster.SystemFolders].
func SystemFolders() []string { return raster.SystemFolders() }

// Deprecated: Use [raster.Paint].
func Paint(shapes []draw.Shape, w, h, scale float64, pal draw.Palette, fonts *Fonts) (*image.RGBA, error) {
	return raster.Paint(shapes, w, h, scale, pal, fonts)
}
