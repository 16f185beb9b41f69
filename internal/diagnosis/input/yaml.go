package input

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"sigs.k8s.io/yaml"

	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

const (
	// maxYAML limits one object in YAML, in bytes, because parsing needs many times its size in memory.
	maxYAML = 8 << 20
	// maxAnchored limits the items of a list that are kept because later items can refer to their anchors.
	maxAnchored = 256 << 10
)

// yamlDocument is the document that is being read. The items of a list are parsed one by one.
type yamlDocument struct {
	*watchReader
	start    int    // its first line
	text     []byte // without the items
	firstKey string
	rejected int // bytes of the items since the last object

	// The keys of the object have this indentation. It is 0 except in a watch event, and -1 until it is known.
	indent   int
	inEvent  bool // the object is that of a watch event
	isObject bool // the top level has a key that no watch event has

	list     *document // nil until the first item
	inItems  bool
	dash     string // the indentation and the dash that start an item
	item     []byte
	itemLine int
	anchored []byte

	kyamlAt int  // the offset in text of the first KYAML item while that is read, and otherwise 0
	inKYAML bool // among the later items
}

// readYAML reads documents that are separated by --- lines, or that were appended to each other. First is the
// number of the first line.
func (w *watchReader) readYAML(r io.Reader, first int) error {
	tooLong := message("input.yaml", "max", strconv.Itoa(maxYAML>>20))
	scan := bufio.NewScanner(r)
	scan.Buffer(nil, maxYAML)
	scan.Split(yamlLines)
	d := &yamlDocument{watchReader: w, start: first}
	for n := first; scan.Scan(); n++ {
		line := scan.Bytes()
		key := topLevelKey(line)
		if bytes.HasPrefix(line, []byte("---")) || key != "" && key == d.firstKey {
			if err := d.finish(false); err != nil {
				return err
			}
			d = &yamlDocument{watchReader: w, start: n}
		}
		if err := d.addLine(line, key, n); err != nil {
			return err
		}
		if len(d.text)+len(d.item)+d.rejected > maxYAML {
			return tooLong
		}
	}
	if err := scan.Err(); errors.Is(err, bufio.ErrTooLong) {
		return tooLong
	} else if err != nil {
		return err
	}
	return d.finish(w.atEnd())
}

// yamlLines is like bufio.ScanLines, but a carriage return alone also ends a line, as it does in YAML.
func yamlLines(data []byte, atEOF bool) (advance int, line []byte, err error) {
	if end := bytes.IndexAny(data, "\r\n"); end >= 0 && data[end] == '\r' && end+1 < len(data) && data[end+1] != '\n' {
		return end + 1, data[:end], nil
	}
	return bufio.ScanLines(data, atEOF)
}

// objectKey returns the key that starts a line, if it belongs to the top level or to the object of a watch event.
// The keys of the event itself hold no items.
func (d *yamlDocument) objectKey(line, content []byte, topKey string) (key string, mayHoldItems bool) {
	if topKey != "" {
		d.isObject = d.isObject || slices.Contains([]string{"apiVersion", "kind", "metadata", "items"}, topKey)
		d.indent = 0
		if !d.isObject && string(bytes.TrimSpace(line)) == "object:" {
			d.indent, d.inEvent = -1, true
		}
		return topKey, !d.inEvent
	}
	indent := len(line) - len(content)
	if d.indent < 0 && len(content) > 0 && content[0] != '#' {
		d.indent = indent
	}
	if indent != d.indent {
		return "", false
	}
	return topLevelKey(content), true
}

// topLevelKey returns the key that starts a line, or "".
func topLevelKey(line []byte) string {
	if len(line) == 0 || bytes.IndexByte([]byte(" \t-#{["), line[0]) >= 0 {
		return ""
	}
	if key, _, ok := bytes.Cut(line, []byte(":")); ok {
		return string(key)
	}
	return ""
}

func (d *yamlDocument) addLine(line []byte, topKey string, n int) error {
	if taken, err := d.addKYAML(line, n); taken {
		return err
	}
	d.firstKey = cmp.Or(d.firstKey, topKey)
	content := bytes.TrimLeft(line, " ")
	key, mayHoldItems := d.objectKey(line, content, topKey)
	hasDash := bytes.HasPrefix(content, []byte("- ")) || string(content) == "-"
	switch {
	case key != "":
		if err := d.finishItem(false); err != nil {
			return err
		}
		d.inItems = mayHoldItems && string(bytes.TrimSpace(line)) == "items:"
	case d.inItems && hasDash && bytes.HasPrefix(line, []byte(d.dash)):
		if d.list == nil {
			d.dash = string(line[:len(line)-len(content)+1])
			d.startList()
		}
		if err := d.finishItem(false); err != nil {
			return err
		}
		d.itemLine = n
	case d.list == nil && len(content) > 0 && content[0] != '#':
		d.inItems = false
	}
	if d.inItems && d.list != nil {
		d.item = append(append(d.item, line...), '\n')
	} else if len(line) > 0 || d.list == nil { // each line of a log after a list arrives as an empty line
		d.text = append(append(d.text, line...), '\n')
	}
	return nil
}

func (d *yamlDocument) startList() {
	d.list = &document{watchReader: d.watchReader, line: d.start}
	_ = d.readHead() // finish reports an error
}

// readHead reads the fields other than the items. After an error, d.list keeps the fields that it had.
func (d *yamlDocument) readHead() error {
	data, err := yamlToJSON(d.text, d.start)
	if err != nil && d.list.object != nil {
		return err
	}
	d.list.object = split(data)
	if d.inEvent {
		d.list.event = d.list.object
		d.list.object = split(d.list.event["object"])
	}
	d.list.object["items"] = json.RawMessage("[]")
	return err
}

// finishItem reads the current item. YAML has no end marker, so an unreadable last one counts as cut off.
func (d *yamlDocument) finishItem(isLast bool) error {
	text := d.item
	d.item = d.item[:0]
	if len(text) == 0 || isLast && d.loss.cut {
		return nil
	}
	data, err := yamlToJSON(text, d.itemLine)
	if err != nil && strings.Contains(err.Error(), "unknown anchor") {
		data, err = yamlToJSON(append(d.anchored, text...), d.itemLine)
	}
	items := rawjson.Elements(data)
	if err == nil && len(items) == 0 {
		err = errNotObject
	}
	if err != nil {
		d.rejected += len(text)
		d.noteDamage(err, text, d.itemLine, isLast)
		return nil
	}
	item := items[len(items)-1]
	if d.rejected += len(text); rawjson.StartsWith(item, '{') {
		d.rejected = 0
	}
	if bytes.Contains(text, []byte(" &")) && len(d.anchored)+len(text) <= maxAnchored {
		d.anchored = append(d.anchored, text...)
	}
	d.noteElided(text, d.itemLine)
	return d.list.addItem(item, d.itemLine)
}

func (d *yamlDocument) noteDamage(err error, text []byte, line int, isLast bool) {
	d.loss.blame(err)
	if isLast && canBeCut(err, text) && utf8.Valid(text) {
		d.loss.cut = true
	} else {
		d.loss.skip(line, bytes.Count(text, []byte("\n")))
	}
}

// canBeCut reports whether YAML can be invalid only because its rest is missing.
func canBeCut(err error, text []byte) bool {
	for _, unfinished := range []string{"end of stream", "expected ':'", "expected ','", "expected node content"} {
		if strings.Contains(err.Error(), unfinished) {
			return true
		}
	}
	return !bytes.HasSuffix(text, []byte("\n"))
}

func (d *yamlDocument) finish(isLast bool) error {
	if d.list == nil {
		data, err := yamlToJSON(d.text, d.start)
		if err != nil {
			d.noteDamage(err, d.text, d.start, isLast)
		}
		if err != nil || isLast && d.loss.cut {
			return nil
		}
		d.noteElided(d.text, d.start)
		return d.readJSON(bytes.NewReader(data), d.start)
	}
	return d.finishList(isLast)
}

func (d *yamlDocument) finishList(isLast bool) error {
	headErr := d.readHead()
	// kubectl prints the kind after the items, and the type of an event after its object.
	endsInItems := headErr == nil && d.list.object["apiVersion"] != nil && d.list.object["kind"] == nil
	lacksType := d.inEvent && d.list.event["type"] == nil
	if endsInItems && isList(d.list.object) {
		if err := d.list.release(); err != nil {
			return err
		}
	}
	d.inLastItem = endsInItems
	err := d.finishItem(isLast)
	d.inLastItem = false
	switch {
	case err != nil:
		return err
	case headErr != nil:
		d.noteDamage(headErr, d.text, d.start, isLast)
	case !endsInItems && !lacksType:
		return d.list.finish()
	case isLast:
		d.loss.cut = true
	default:
		d.loss.skip(d.itemLine, 1)
	}
	return d.list.salvage()
}

func yamlToJSON(doc []byte, line int) ([]byte, error) {
	if !utf8.Valid(doc) {
		return nil, message("input.encoding")
	}
	// Strict mode rejects duplicate keys, which would merge documents that have no separator.
	data, err := yaml.YAMLToJSONStrict(doc)
	if err != nil && bytes.Contains(doc, []byte("<<:")) { // it also rejects a key that overrides a merged one
		if _, err = yaml.YAMLToJSONStrict(bytes.ReplaceAll(doc, []byte("<<:"), []byte("<_:"))); err == nil {
			data, err = yaml.YAMLToJSON(doc)
		}
	}
	if err != nil {
		return nil, fmt.Errorf("invalid YAML in the document that starts on line %d: %.200s", line, shiftLines(withoutValues(err), line-1))
	}
	return data, nil
}

// shiftLines adds an offset to the line numbers in the text of a YAML error.
func shiftLines(text string, offset int) string {
	parts := strings.Split(text, " line ")
	for i, part := range parts {
		number, rest, _ := strings.Cut(part, ":")
		if n, err := strconv.Atoi(number); err == nil {
			parts[i] = strconv.Itoa(n+offset) + ":" + rest
		}
	}
	return strings.Join(parts, " line ")
}

// withoutValues returns the text of a YAML error without the value that it quotes, which can be a Secret's.
func withoutValues(err error) string {
	text := strings.Join(strings.Fields(err.Error()), " ")
	for _, start := range []string{"unknown anchor", "cannot decode", "invalid map key", "unsupported map key"} {
		if i := strings.Index(text, start); i >= 0 {
			return text[:i+len(start)] + " (put quotes around a value that starts with *, ! or {)"
		}
	}
	return text
}
