package dom

import (
	"fmt"
	"iter"
	"slices"
)

// Node is an HTML or SVG element, a text or a [Part]. The methods that set something return the node, so
// calls can be chained. A patcher never changes a Node, so one can appear in several places. Do not
// change it after it was rendered.
type Node struct {
	tag      string // "" for a text or a part
	text     string
	isSVG    bool
	attrs    named[string]
	handlers named[Handler]
	children []*Node
	part     *Part
}

// Text returns a text node. The text is never parsed as markup.
func Text(text string) *Node { return &Node{text: text} }

// SVGNamespace is the XML namespace of SVG elements.
const SVGNamespace = "http://www.w3.org/2000/svg"

// Elem returns an HTML element.
func Elem(tag string) *Node { return &Node{tag: tag} }

// SVG returns an SVG element.
func SVG(tag string) *Node { return &Node{tag: tag, isSVG: true} }

// IsBoolean reports whether an attribute is true by being present, such as hidden. Others, such as
// aria-hidden and spellcheck, keep the value "false".
func IsBoolean(attribute string) bool {
	switch attribute {
	case "autofocus", "checked", "disabled", "hidden", "inert", "multiple", "open", "readonly", "required", "selected":
		return true
	}
	return false
}

// Attr sets an attribute to the value as fmt.Sprint prints it. It removes a boolean attribute that is
// false, and an empty class or title. An empty title would hide the tooltip of a parent.
func (e *Node) Attr(name string, value any) *Node {
	text, isString := value.(string)
	if !isString {
		text = fmt.Sprint(value)
	}
	isOff := IsBoolean(name) && text == "false"
	isBlank := text == "" && (name == "class" || name == "title")
	switch {
	case isOff || isBlank:
		e.attrs.remove(name)
	case IsBoolean(name):
		e.attrs.set(name, "true")
	default:
		e.attrs.set(name, text)
	}
	return e
}

// Class adds classes, which are separated by spaces.
func (e *Node) Class(names string) *Node { return e.extend("class", " ", names) }

// Style adds a CSS declaration.
func (e *Node) Style(property, value string) *Node {
	return e.extend("style", ";", property+":"+value)
}

func (e *Node) extend(name, separator, value string) *Node {
	if value == "" {
		return e
	}
	if before, ok := e.attrs.get(name); ok {
		value = before + separator + value
	}
	return e.Attr(name, value)
}

// Text replaces the content with a text. The content of a textarea is its value.
func (e *Node) Text(text string) *Node {
	if e.tag == "textarea" {
		return e.Value(text)
	}
	return e.Body(Text(text))
}

// Body replaces the content. It leaves out nil children.
func (e *Node) Body(children ...*Node) *Node {
	e.children = make([]*Node, 0, len(children))
	return e.Append(children...)
}

// Append adds to the content. It leaves out nil children.
func (e *Node) Append(children ...*Node) *Node {
	for _, child := range children {
		if child != nil {
			e.children = append(e.children, child)
		}
	}
	return e
}

// On sets the handler of an event.
func (e *Node) On(event string, h Handler) *Node {
	e.handlers.set(event, h)
	return e
}

// Tag returns the element's tag name. It is empty for a text or a part.
func (e *Node) Tag() string { return e.tag }

// IsSVG reports whether the element is in [SVGNamespace].
func (e *Node) IsSVG() bool { return e.isSVG }

// Data returns the text of a text node.
func (e *Node) Data() string { return e.text }

// TextContent returns the text of the node and its descendants. It renders the parts.
func (e *Node) TextContent() string {
	if e.part != nil {
		return e.part.Render().TextContent()
	}
	text := e.text
	for _, child := range e.children {
		text += child.TextContent()
	}
	return text
}

// Lookup returns the value of an attribute, and whether the element has it.
func (e *Node) Lookup(name string) (value string, ok bool) { return e.attrs.get(name) }

// Get returns the value of an attribute, or "".
func (e *Node) Get(name string) string {
	value, _ := e.attrs.get(name)
	return value
}

// Has reports whether the element has an attribute.
func (e *Node) Has(name string) bool { return e.attrs.has(name) }

// SameAttrs reports whether two elements have the same attributes in the same order.
func (e *Node) SameAttrs(other *Node) bool { return slices.Equal(e.attrs, other.attrs) }

// Handler returns the handler of an event, or nil.
func (e *Node) Handler(event string) Handler {
	h, _ := e.handlers.get(event)
	return h
}

// Attrs returns the attributes. A boolean attribute has the value "true".
func (e *Node) Attrs() iter.Seq2[string, string] { return e.attrs.all }

// Handlers returns the handlers by event.
func (e *Node) Handlers() iter.Seq2[string, Handler] { return e.handlers.all }

// Children returns the content. The caller must not change it.
func (e *Node) Children() []*Node { return e.children }

// Each returns view(i) for each index of items.
func Each[T any](items []T, view func(i int) *Node) []*Node {
	out := make([]*Node, len(items))
	for i := range items {
		out[i] = view(i)
	}
	return out
}
