package app

import "slices"

// writeAttributes writes the attributes that differ between two descriptions of el.
func writeAttributes(el Value, old, next *Element) {
	if slices.Equal(old.attrs, next.attrs) {
		return
	}
	for _, attr := range old.attrs {
		if !next.attrs.has(attr.name) {
			// toggleAttribute also removes a style that Chromium has not yet copied to the attribute.
			el.Call("toggleAttribute", attr.name, false)
		}
	}
	for _, attr := range next.attrs {
		if !attrChanged(old, next, attr.name) || isFieldState(next, attr.name) {
			continue
		}
		switch {
		case attr.name == "style":
			el.Get("style").Set("cssText", attr.value) // a Content-Security-Policy can forbid the attribute
		case IsBoolean(attr.name):
			el.Call("setAttribute", attr.name, "")
		default:
			el.Call("setAttribute", attr.name, attr.value)
		}
	}
}

func attrChanged(old, next *Element, name string) bool {
	before, had := old.attrs.get(name)
	after, has := next.attrs.get(name)
	return had != has || before != after
}

// isFieldState reports whether an attribute describes what the user can change. It is written as a
// property, because the browser ignores the attribute after the user's first change.
func isFieldState(e *Element, name string) bool {
	switch e.tag {
	case "input", "textarea", "select":
		return name == "value" || name == "checked"
	case "option":
		return name == "selected"
	}
	return false
}

// writeFieldState writes a field's value, check mark or choice if the description of it has changed.
// Otherwise the field keeps what the user entered.
func writeFieldState(el Value, old, next *Element) {
	switch next.tag {
	case "select":
		if attrChanged(old, next, "value") || !slices.EqualFunc(old.children, next.children, sameOption) {
			el.Set("selectedIndex", chosenOption(next))
		}
	case "input", "textarea":
		if attrChanged(old, next, "value") || sliderRescaled(old, next) {
			value, _ := next.attrs.get("value")
			el.Set("value", value)
		}
		if attrChanged(old, next, "checked") {
			el.Set("checked", next.attrs.has("checked"))
		}
	}
}

// sliderRescaled reports whether a slider has a new scale. The browser fits the value to each limit as
// it is set, so the value must be written again.
func sliderRescaled(old, next *Element) bool {
	if kind, _ := next.attrs.get("type"); kind != "range" {
		return false
	}
	return attrChanged(old, next, "min") || attrChanged(old, next, "max") || attrChanged(old, next, "step")
}

func sameOption(a, b UI) bool {
	old, wasElement := a.(*Element)
	next, isElement := b.(*Element)
	return wasElement && isElement && slices.Equal(old.attrs, next.attrs)
}

// chosenOption returns the index of the option that is selected or has the select's value, or 0. The
// children of a select must be option elements.
func chosenOption(menu *Element) int {
	want, hasValue := menu.attrs.get("value")
	for i, child := range menu.children {
		option := child.(*Element)
		value, _ := option.attrs.get("value")
		if option.attrs.has("selected") || hasValue && value == want {
			return i
		}
	}
	return 0
}
