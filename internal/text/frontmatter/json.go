package frontmatter

import (
	"encoding/json/jsontext"
	"strings"
)

// readJSON returns the fields of the object at the start of a text, and its length in bytes.
func readJSON(text string) (fields []field, length int, err error) {
	decoder := jsontext.NewDecoder(strings.NewReader(text), jsontext.AllowDuplicateNames(true))
	object, err := decoder.ReadValue()
	if err != nil {
		return nil, 0, err
	}
	return jsonFields(object, true), int(decoder.InputOffset()), nil
}

// jsonFields returns the members of a valid object, with those of params first.
func jsonFields(object jsontext.Value, isTop bool) []field {
	var own, nested []field
	decoder := jsontext.NewDecoder(strings.NewReader(string(object)), jsontext.AllowDuplicateNames(true))
	_, _ = decoder.ReadToken() // the brace; a valid object has no errors
	for decoder.PeekKind() == '"' {
		name, _ := decoder.ReadToken()
		key := strings.ToLower(name.String())
		value, _ := decoder.ReadValue()
		if isTop && key == params && value.Kind() == '{' {
			nested = append(nested, jsonFields(value, false)...)
		}
		own = append(own, field{key: key, value: jsonValue(value)})
	}
	return append(nested, own...)
}

func jsonValue(value jsontext.Value) (v Value) {
	decoder := jsontext.NewDecoder(strings.NewReader(string(value)))
	token, _ := decoder.ReadToken() // the value is valid
	v.IsCollection = token.Kind() == '[' || token.Kind() == '{'
	if token.Kind() == '[' {
		token, _ = decoder.ReadToken()
	}
	switch token.Kind() {
	case '"', '0', 't', 'f':
		v.Text = token.String()
	}
	return v
}
