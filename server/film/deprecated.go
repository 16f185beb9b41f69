// Package film forwards to wasm/film.
//
// Deprecated: Use [github.com/informerscope/informerscope/wasm/film].
package film

import (
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/wasm/film"
)

// Deprecated: Use the constants of [github.com/informerscope/informerscope/wasm/film].
const (
	MaxPanels = film.MaxPanels
	Closers   = film.Closers
)

// Deprecated: Use [film.Film].
type Film = film.Film

// Deprecated: Use [film.Look].
type Look = film.Look

// Deprecated: Use [film.Picture].
type Picture = film.Picture

// Deprecated: Use [film.Layouts].
var Layouts = film.Layouts

// Deprecated: Use [film.Views].
var Views = film.Views

// Deprecated: Use [film.Record].
func Record(l *scenarios.Lesson, engine string) (*Film, error) { return film.Record(l, engine) }

// Deprecated: Use [film.Plain].
func Plain(s string) string { return film.Plain(s) }

// Deprecated: Use [film.Wrap].
func Wrap(s string, width, size float64) []string { return film.Wrap(s, width, size) }
