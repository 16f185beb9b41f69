package objectpath

// ParseList reads paths that are separated by commas. An empty text has none.
func ParseList(text string) ([]Path, error) {
	var paths []Path
	for text != "" {
		first, rest, _ := Cut(text, ',')
		path, err := Parse(first)
		if err != nil {
			return nil, err
		}
		paths = append(paths, path)
		text = rest
	}
	return paths, nil
}

// PathTo returns the path of one of the map's keys.
func (e *MapError) PathTo(key string) string { return e.Path + step{kind: field, name: key}.String() }
