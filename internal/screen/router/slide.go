package router

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/ui/keyboard"
)

// isTaken reports whether a key belongs to the element that has the focus.
func (r *Router) isTaken(on keyboard.Target, name string) bool {
	if r.IsSlide() {
		return keyboard.WantsOnSlide(on, name)
	}
	return on.Wants(name)
}

// screenKey returns the message for a key of the current screen, or nil. A slide also shows the key.
func (r *Router) screenKey(name string) screen.Msg {
	var m screen.Msg
	if keyed, ok := r.Current().(screen.Keyed); ok {
		m = keyed.Key(name)
	}
	if !r.IsSlide() {
		return m
	}
	if slide, ok := r.Current().(screen.Slide); ok && m == nil {
		m = slide.SlideKey(name)
	}
	switch {
	case m == nil && strings.HasPrefix(name, "Page"):
		return screen.Nothing{}
	case m == nil:
		return nil
	}
	if i := slices.IndexFunc(Keyboard, func(s Shortcut) bool { return s.does == m }); i >= 0 {
		return pressed{name, Keyboard[i]}
	}
	return pressed{name, Shortcut{does: m}}
}
