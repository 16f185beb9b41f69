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

// withoutFrontMatter returns what the Markdown parser reads, with the same offsets as lines.
func withoutFrontMatter(lines []byte, front string) []byte {
	body := bytes.Clone(lines)
	for i := range len(front) {
		if body[i] != '\n' {
			body[i] = ' '
		}
	}
	return body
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

// frontMatterFields returns the values by their keys in lower case. A key can also be in Hugo's params. A value has its
// quotes and its comment.
func frontMatterFields(front string) map[string]string {
	if fields := jsonFields(front); fields != nil {
		return fields
	}
	return lineFields(front)
}

// frontMatterValue returns the text of the first of some keys, or "".
func frontMatterValue(front string, keys ...string) string {
	fields := frontMatterFields(front)
	for _, key := range keys {
		if value := strings.Trim(scalar(fields[key]), " “”‘’[]\"'"); value != "" {
			return value
		}
	}
	return ""
}

var (
	doubleQuoted    = regexp.MustCompile(`^"(?:[^"\\]|\\.)*"`)
	singleQuoted    = regexp.MustCompile(`^'(?:[^']|'')*'`)
	trailingComment = regexp.MustCompile(`(?:^|\s)#.*`)
)

// scalar returns a value without its quotes and its comment.
func scalar(value string) string {
	var text string
	if json.Unmarshal([]byte(doubleQuoted.FindString(value)), &text) == nil {
		return text
	}
	if quoted := singleQuoted.FindString(value); quoted != "" {
		return strings.ReplaceAll(quoted[1:len(quoted)-1], "''", "'")
	}
	return strings.TrimSpace(trailingComment.ReplaceAllString(value, ""))
}

func jsonFields(front string) map[string]string {
	object := strings.Trim(front, "; \t\r\n")
	if strings.HasPrefix(object, `"`) {
		object = "{" + object + "}"
	}
	var top, params map[string]json.RawMessage
	if json.Unmarshal([]byte(object), &top) != nil {
		return nil
	}
	_ = json.Unmarshal(top["params"], &params) // it is optional
	fields := map[string]string{}
	for _, level := range []map[string]json.RawMessage{params, top} {
		for key, value := range level {
			fields[strings.ToLower(key)] = string(value)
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
			fields[key] = strings.TrimSpace(m[3])
		}
	}
	return fields
}
