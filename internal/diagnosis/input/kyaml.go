package input

import "bytes"

// In the output of kubectl get -o kyaml, these lines start, separate and end the items of a list.
const kyamlStart, kyamlNext, kyamlEnd = "  items: [{", "  }, {", "  }]"

// addKYAML takes the lines of a KYAML list's items, and reports whether the line was one. It rewrites each item
// as an entry of a block sequence. A list with another layout is parsed whole.
func (d *yamlDocument) addKYAML(line []byte, n int) (taken bool, err error) {
	isNext := string(line) == kyamlNext
	if isNext && d.kyamlAt > 0 {
		d.item = append([]byte("- {"), d.text[d.kyamlAt+len(kyamlStart):]...)
		d.text = append(d.text[:d.kyamlAt], "  items: [],\n"...)
		d.kyamlAt, d.inKYAML = 0, true
		d.startList()
	}
	isEnd := string(bytes.TrimSuffix(line, []byte(","))) == kyamlEnd
	switch {
	case d.inKYAML && (isNext || isEnd):
		d.item = append(d.item, "  }\n"...)
		err = d.finishItem(false)
		if d.inKYAML = isNext; isNext {
			d.item, d.itemLine = append(d.item, "- {\n"...), n
		}
		return true, err
	case d.inKYAML:
		d.item = append(append(d.item, line...), '\n')
		return true, nil
	case string(line) == kyamlStart && d.firstKey == "" && d.list == nil:
		d.kyamlAt, d.itemLine = len(d.text), n
	case len(line) > 0 && !bytes.HasPrefix(line, []byte("   ")): // the first item has ended
		d.kyamlAt = 0
	}
	return false, nil
}
