// Package keyboard names keys, and decides which keys belong to the element that has the focus.
// A key is a value of the browser's KeyboardEvent.key.
package keyboard

import "strings"

// Target is the element that has the focus.
type Target struct {
	Tag, Type string // in lower case
	Role      string
	Editable  bool
}

// Wants reports whether a key belongs to the element. A field takes every key, a slider the keys
// that move it, and a button or a link the keys that press it.
func (t Target) Wants(key string) bool {
	if t.Editable {
		return true
	}
	presses, isArrow := key == " " || key == "Enter", strings.HasPrefix(key, "Arrow")
	switch t.Tag {
	case "textarea", "select":
		return true
	case "input":
		switch t.Type {
		case "range":
			return isArrow || strings.HasPrefix(key, "Page") || key == "Home" || key == "End"
		case "checkbox", "radio", "button":
			return presses || isArrow
		}
		return true
	case "button", "summary":
		return presses
	case "a":
		return key == "Enter"
	}
	return false
}

// WantsOnSlide is Target.Wants for a presented screen. The presenter's keys keep working there after a slider or a menu was used.
func WantsOnSlide(t Target, key string) bool {
	isForPresenter := strings.HasPrefix(key, "Page") || key == "Escape"
	isLetterInMenu := t.Tag == "select" && len(key) == 1 && key != " "
	return t.Wants(key) && !isForPresenter && !isLetterInMenu
}

// Name returns a key as the keyboard map has it: a letter in lower case, and "Shift+" only before a key
// that prints nothing.
func Name(key string, shift bool) string {
	switch {
	case shift && strings.EqualFold(key, "n"): // the only letter whose meaning Shift changes
		return "Shift+N"
	case len(key) == 1:
		return strings.ToLower(key)
	case shift:
		return "Shift+" + key
	}
	return key
}

var labels = map[string]string{
	"ArrowRight": "→", "ArrowLeft": "←", "Shift+ArrowRight": "Shift →", "Shift+ArrowLeft": "Shift ←",
	"Alt+ArrowRight": "Alt →", "Alt+ArrowLeft": "Alt ←", "Shift+N": "Shift N",
	"Shift+Tab": "Shift Tab", "PageDown": "PgDn", "PageUp": "PgUp", "Escape": "Esc", "Ctrl+Z": "Ctrl Z", "Ctrl+Y": "Ctrl Y",
}

// Label returns what a keyboard prints on the key with that [Name]. The caller translates the space bar.
func Label(name string) string {
	if label, ok := labels[name]; ok {
		return label
	}
	if len(name) == 1 {
		return strings.ToUpper(name)
	}
	return name
}
