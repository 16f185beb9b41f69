package frontmatter

import (
	"bytes"
	"strings"

	"github.com/pelletier/go-toml/v2/unstable"
)

// zolaParams is Zola's name for params.
const zolaParams = "extra"

// readTOML uses the library's parser and not its decoder, which refuses repeated keys and rewrites dates.
func readTOML(text string) []field {
	var r tomlReader
	for rest := []byte(text); len(rest) > 0; {
		var refused []byte
		refused, rest, _ = bytes.Cut(r.parse(rest), []byte("\n"))
		if f, ok := readTyped(string(refused)); ok {
			r.add(r.table+f.key, f.value)
		}
	}
	return append(r.nested, r.own...)
}

type tomlReader struct {
	table       string // the current one with a dot, or ""
	own, nested []field
}

// parse reads expressions up to an error. It returns the text from the line of the broken expression on.
func (r *tomlReader) parse(text []byte) (rest []byte) {
	var parser unstable.Parser
	parser.KeepComments = true // so that rest moves past them
	parser.Reset(text)
	rest = text
	for parser.NextExpression() {
		node := parser.Expression()
		read := node.Raw
		switch node.Kind {
		case unstable.KeyValue:
			r.addPair(r.table, node)
		case unstable.Table, unstable.ArrayTable:
			r.table, read = tomlKey(node)+".", node.Child().Raw
		}
		_, rest, _ = bytes.Cut(text[read.Offset+read.Length:], []byte("\n"))
	}
	return bytes.TrimSpace(rest)
}

func (r *tomlReader) addPair(table string, pair *unstable.Node) {
	path, value := table+tomlKey(pair), pair.Value()
	switch value.Kind {
	case unstable.InlineTable:
		r.add(path, Value{IsCollection: true})
		for members := value.Children(); members.Next(); {
			if members.Node().Kind == unstable.KeyValue {
				r.addPair(path+".", members.Node())
			}
		}
	case unstable.Array:
		list := Value{IsCollection: true}
		if first := value.Child(); first != nil && first.Kind == unstable.String {
			list.Text = string(first.Data)
		}
		r.add(path, list)
	default:
		r.add(path, Value{Text: string(value.Data)})
	}
}

func (r *tomlReader) add(path string, value Value) {
	table, key, isNested := strings.CutLast(path, ".")
	if !isNested {
		r.own = append(r.own, field{key: path, value: value})
		return
	}
	r.nested = append(r.nested, field{key, value, table != params && table != zolaParams})
}

// tomlKey returns the dotted key of a pair or of a table, in lower case.
func tomlKey(node *unstable.Node) string {
	var parts []string
	for keys := node.Key(); keys.Next(); {
		parts = append(parts, string(keys.Node().Data))
	}
	return strings.ToLower(strings.Join(parts, "."))
}
