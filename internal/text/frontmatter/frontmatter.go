// Package frontmatter reads the YAML, TOML or JSON at the start of a Markdown file.
//
// Reading never fails. Site generators accept templates and repeated keys, and people type "title: Week 3: queues", so
// an entry that the parser refuses is taken as typed, and all other entries are still read.
package frontmatter

import (
	"regexp"
	"slices"
	"strings"
)

// Matter is the front matter of a file. The zero value stands for none.
type Matter struct {
	// Source is the start of the file, up to the end of the closing line.
	Source string

	fields []field
}

type field struct {
	key   string // in lower case
	value Value
	// isStray marks a key in another TOML table. A line that is appended to the front matter lands there.
	isStray bool
}

// Value is the value of a key.
type Value struct {
	// Text is a scalar without its quotes and its comment. A number, a date or a boolean is spelled as in the file.
	Text string
	// IsCollection marks a list or a table. The Text of a list is its first item, and that of a table is "".
	IsCollection bool
}

// params is the table in which Hugo expects a page's own keys. They count as top-level ones.
const params = "params"

var (
	dashed = regexp.MustCompile(`(?ms)\A\s*---[ \t\r]*\n(.*?)^(?:---|\.\.\.)[ \t\r]*$`)
	plused = regexp.MustCompile(`(?ms)\A\s*\+\+\+[ \t\r]*\n(.*?)^\+\+\+[ \t\r]*$`)
	// Hexo needs no opening line, neither for YAML nor for JSON.
	hexoYAML = regexp.MustCompile(`(?m)\A\s*([\w-]+ *:.*\n(?:(?:[\w-]+ *:.*|[ \t#].*|- .*|\r?)\n)*?)---+[ \t\r]*$`)
	hexoJSON = regexp.MustCompile(`(?ms)\A\s*(?:;;;\s*\n)?\s*("[^"\n]+" *:.*?)^;;;[ \t\r]*$`)

	// startsAsFields matches comments that are followed by a key, by a template or by nothing.
	startsAsFields = regexp.MustCompile(`\A\s*(?:#.*\s+)*(?:[^\s:：]+ *[:：]|[\w-]+ *=|\{[{%]|<%|\z)`)
	afterMember    = regexp.MustCompile(`[,\n]\s*`)
	// hasUsualKey tells Hexo's YAML from a line such as "Goal: queues" above a rule or a heading's underline.
	hasUsualKey = regexp.MustCompile(`(?m)^(?:[a-z][\w-]*|(?i:title|plan)) *:`)
)

// Read returns the front matter of a text whose lines end in "\n" or "\r\n".
func Read(text string) Matter {
	if strings.HasPrefix(strings.TrimSpace(text), "{") { // Hugo's JSON
		if fields, length, err := readJSON(text); err == nil {
			return Matter{text[:length], fields}
		}
	}
	if m := dashed.FindStringSubmatch(text); m != nil {
		// Otherwise the dashes are two horizontal rules.
		if fields, isMapping := readYAML(m[1]); isMapping || startsAsFields.MatchString(m[1]) {
			return Matter{m[0], fields}
		}
	}
	if m := plused.FindStringSubmatch(text); m != nil {
		return Matter{m[0], readTOML(m[1])}
	}
	if m := hexoYAML.FindStringSubmatch(text); m != nil && hasUsualKey.MatchString(m[1]) {
		fields, _ := readYAML(m[1])
		return Matter{m[0], fields}
	}
	if m := hexoJSON.FindStringSubmatch(text); m != nil {
		fields, _, err := readJSON("{" + m[1] + "}")
		if err != nil {
			fields = readEntries(afterMember.ReplaceAllString(m[1], "\n"))
		}
		return Matter{m[0], fields}
	}
	return Matter{}
}

// Get returns the value of a key, in whichever case that is typed. Of several values it returns the last, as
// generators do.
func (m Matter) Get(key string) Value {
	for _, f := range slices.Backward(m.fields) {
		if strings.EqualFold(f.key, key) && !f.isStray {
			return f.value
		}
	}
	return Value{}
}

// All returns every value that may be meant for a key, for decisions that must err on the safe side. A value can
// occur more often than in the file.
func (m Matter) All(key string) (values []Value) {
	for _, f := range m.fields {
		if strings.EqualFold(f.key, key) {
			values = append(values, f.value)
		}
	}
	return values
}

// Line returns the number of the first line that has a key, for messages, or 1.
func (m Matter) Line(key string) int {
	at := regexp.MustCompile(`(?im)(?:^|[{,.])[ \t]*["']?` + regexp.QuoteMeta(key) + `["']?[ \t]*[:=：]`).FindStringIndex(m.Source)
	if at == nil {
		return 1
	}
	return 1 + strings.Count(m.Source[:at[0]], "\n")
}
