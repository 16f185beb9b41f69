package dom

import "strings"

// These functions build a tree from the top down: Add returns the new child, where Body returns the parent.

// New returns an HTML element. spec is its tag, optionally followed by a dot and its classes: "p.note wide".
func New(spec string) *Node {
	tag, classes, hasClasses := strings.Cut(spec, ".")
	e := Elem(tag)
	if hasClasses {
		e.Set("class", classes)
	}
	return e
}

// Add appends the element that [New] returns for spec, with text as its content, and returns that element.
// If spec is empty, Add appends and returns a text node.
func (e *Node) Add(spec, text string) *Node {
	if spec == "" {
		return e.appendChild(Text(text))
	}
	child := New(spec)
	if text != "" {
		child.appendChild(Text(text))
	}
	return e.appendChild(child)
}

func (e *Node) appendChild(child *Node) *Node {
	e.children = append(e.children, child)
	return child
}

// Set sets an attribute to exactly this value. Unlike [Node.Attr], it never removes one.
func (e *Node) Set(name, value string) *Node {
	e.attrs.set(name, value)
	return e
}

// Flag sets an attribute, such as aria-pressed, to "true" or "false". Use [Node.Attr] if [IsBoolean] is true for it.
func (e *Node) Flag(name string, on bool) *Node {
	if on {
		return e.Set(name, "true")
	}
	return e.Set(name, "false")
}
