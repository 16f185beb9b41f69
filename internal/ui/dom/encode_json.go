package dom

// AppendJSON appends the tree as web/viewer/dom.js reads it: an element as [tag, attributes, children], and a
// text as a string. It leaves out the handlers, and renders the parts.
func (e *Node) AppendJSON(b []byte) []byte {
	if e.part != nil {
		return e.part.Render().AppendJSON(b)
	}
	if e.tag == "" {
		return appendString(b, e.text)
	}
	b = appendString(append(b, '['), e.tag)
	b = append(b, ",{"...)
	for i, a := range e.attrs {
		if i > 0 {
			b = append(b, ',')
		}
		b = appendString(b, a.name)
		b = appendString(append(b, ':'), a.value)
	}
	b = append(b, "},["...)
	for i, child := range e.children {
		if i > 0 {
			b = append(b, ',')
		}
		b = child.AppendJSON(b)
	}
	return append(b, "]]"...)
}

func appendString(b []byte, s string) []byte {
	const hex = "0123456789abcdef"
	b = append(b, '"')
	for i := range len(s) {
		if c := s[i]; c < ' ' || c == '"' || c == '\\' {
			b = append(b, '\\', 'u', '0', '0', hex[c>>4], hex[c&15])
		} else {
			b = append(b, c)
		}
	}
	return append(b, '"')
}
