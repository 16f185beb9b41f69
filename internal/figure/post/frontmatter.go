package post

import (
	"bytes"
	"encoding/json"
	"regexp"
	"strings"
)

const byteOrderMark = "\ufeff"

// The forms of front matter at the start of a file.
var frontMatters = []*regexp.Regexp{
	// The first key tells YAML from a horizontal rule.
	regexp.MustCompile(`(?ms)\A\s*---\s*\n(?:#[^\n]*\s+)*[^\s:：]+ *[:：].*?^(?:---|\.\.\.)[ \t\r]*$`),
	regexp.MustCompile(`(?ms)\A\s*\+\+\+\s*\n.*?^\+\+\+[ \t\r]*$`),
	// Hexo needs no opening line, neither for YAML nor for JSON.
	regexp.MustCompile(`(?m)\A\s*[\w-]+ *:.*\n(?:(?:[\w-]+ *:.*|[ \t#].*|- .*|\r?)\n)*?---+[ \t\r]*$`),
	regexp.MustCompile(`(?ms)\A\s*(?:;;;\s*\n)?\s*"[^"\n]+" *:.*?^;;;[ \t\r]*$`),
}

// withoutFrontMatter returns what the Markdown parser reads, with the same offsets as source.
func withoutFrontMatter(source []byte) (body []byte, front string) {
	body = withUnixBreaks(source)
	front = findFrontMatter(body)
	for i := range len(front) {
		if body[i] != '\n' {
			body[i] = ' '
		}
	}
	return body, front
}

// withUnixBreaks returns a copy in which every line ends in "\n", and empty lines replace a byte order mark.
func withUnixBreaks(source []byte) []byte {
	body := bytes.Clone(source)
	if bytes.HasPrefix(body, []byte(byteOrderMark)) {
		copy(body, "\n\n\n")
	}
	for i, c := range body {
		if c == '\r' && !bytes.HasPrefix(body[i:], []byte("\r\n")) {
			body[i] = '\n'
		}
	}
	return body
}

func findFrontMatter(body []byte) string {
	if bytes.HasPrefix(bytes.TrimSpace(body), []byte("{")) { // Hugo's JSON
		decoder := json.NewDecoder(bytes.NewReader(body))
		if decoder.Decode(new(map[string]any)) == nil {
			return string(body[:decoder.InputOffset()])
		}
	}
	for _, form := range frontMatters {
		if front := form.Find(body); front != nil {
			return string(front)
		}
	}
	return ""
}

// frontMatterValue returns the text of the first of some keys, in any letter case, or "". A key can also be in Hugo's params.
func frontMatterValue(front string, keys ...string) string {
	fields := jsonFields(front)
	if fields == nil {
		fields = lineFields(front)
	}
	for _, key := range keys {
		if value := fields[key]; value != "" {
			return value
		}
	}
	return ""
}

func jsonFields(front string) map[string]string {
	object := strings.Trim(front, "; \t\r\n")
	if strings.HasPrefix(object, `"`) {
		object = "{" + object + "}"
	}
	var top map[string]any
	if json.Unmarshal([]byte(object), &top) != nil {
		return nil
	}
	fields := map[string]string{}
	params, _ := top["params"].(map[string]any)
	for _, level := range []map[string]any{params, top} {
		for key, value := range level {
			if text, ok := value.(string); ok {
				fields[strings.ToLower(key)] = text
			}
		}
	}
	return fields
}

var fieldLine = regexp.MustCompile(`^([ \t]*)["']?([\w-]+)["']?[ \t]*[:=：][ \t]*(.*)`)

// lineFields reads YAML and TOML line by line, because a generator may accept a file that a strict parser does not.
func lineFields(front string) map[string]string {
	fields, parent := map[string]string{}, ""
	for line := range strings.Lines(front) {
		m := fieldLine.FindStringSubmatch(line)
		if m == nil {
			continue
		}
		key, isNested := strings.ToLower(m[2]), m[1] != ""
		if !isNested {
			parent = key
		}
		isInParams := parent == "params" || strings.Contains(front, "[params]") // YAML and TOML
		isAllIndented := parent == ""
		isOwn := !isNested || isInParams || isAllIndented
		if isOwn && fields[key] == "" {
			fields[key] = strings.Trim(m[3], " \t\r\"'“”‘’[]")
		}
	}
	return fields
}
