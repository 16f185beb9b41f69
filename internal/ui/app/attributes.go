package app

import (
	"slices"

	"github.com/informerscope/informerscope/internal/ui/dom"
)

// writeAttributes writes the attributes that differ between two descriptions of el.
func writeAttributes(el Value, old, next *dom.Node) {
	if old.SameAttrs(next) {
		return
	}
	for name := range old.Attrs() {
		if !next.Has(name) {
			// toggleAttribute also removes a style that Chromium has not yet copied to the attribute.
			el.Call("toggleAttribute", name, false)
		}
	}
	for name, value := range next.Attrs() {
		if !attrChanged(old, next, name) || isFieldState(next, name) {
			continue
		}
		switch {
		case name == "style":
			el.Get("style").Set("cssText", value) // a Content-Security-Policy can forbid the attribute
		case dom.IsBoolean(name):
			el.Call("setAttribute", name, "")
		default:
			el.Call("setAttribute", name, value)
		}
	}
}

func attrChanged(old, next *dom.Node, name string) bool {
	before, had := old.Lookup(name)
	after, has := next.Lookup(name)
	return had != has || before != after
}

// isFieldState reports whether an attribute describes what the user can change. It is written as a
// property, because the browser ignores the attribute after the user's first change.
func isFieldState(e *dom.Node, name string) bool {
	switch e.Tag() {
	case "input", "textarea", "select":
		return name == "value" || name == "checked"
	case "option":
		return name == "selected"
	}
	return false
}

// writeFieldState writes a field's value, check mark or choice if the description of it has changed.
// Otherwise the field keeps what the user entered.
func writeFieldState(el Value, old, next *dom.Node) {
	switch next.Tag() {
	case "select":
		if attrChanged(old, next, "value") || !slices.EqualFunc(old.Children(), next.Children(), (*dom.Node).SameAttrs) {
			el.Set("selectedIndex", chosenOption(next))
		}
	case "input", "textarea":
		if attrChanged(old, next, "value") || sliderRescaled(old, next) {
			value, _ := next.Lookup("value")
			el.Set("value", value)
		}
		if attrChanged(old, next, "checked") {
			el.Set("checked", next.Has("checked"))
		}
	}
}

// sliderRescaled reports whether a slider has a new scale. The browser fits the value to each limit as
// it is set, so the value must be written again.
func sliderRescaled(old, next *dom.Node) bool {
	if kind, _ := next.Lookup("type"); kind != "range" {
		return false
	}
	return attrChanged(old, next, "min") || attrChanged(old, next, "max") || attrChanged(old, next, "step")
}

// chosenOption returns the index of the option that is selected or has the select's value, or 0. The
// children of a select must be option elements.
func chosenOption(menu *dom.Node) int {
	want, hasValue := menu.Lookup("value")
	for i, option := range menu.Children() {
		value, _ := option.Lookup("value")
		if option.Has("selected") || hasValue && value == want {
			return i
		}
	}
	return 0
}
