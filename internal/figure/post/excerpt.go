package post

import (
	"bytes"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// publicKeys are the keys of the front matter that an excerpt keeps, besides the title. They say where and whether a
// generator publishes the page. Any other key can hold notes.
var publicKeys = []string{"date", "publishDate", "expiryDate", "draft", "published", "unlisted", "lang", "language", "layout", "slug", "permalink", "url", "weight", "minutes"}

var (
	// plainScalar matches a word, a number, a date or a path that YAML reads without quotes.
	plainScalar = regexp.MustCompile(`^(?:[\pL\pN/][\pL\pN_./+-]*|\d[\d-]*[ T]\d+:\d[\w.+:-]*(?: [+-]\d+)?)$`)
	// startsCollection matches the first line of a value that has more lines or items.
	startsCollection = regexp.MustCompile(`^(?:[|>\[{]|"""|''')`)
)

// Body returns the post's Markdown, with empty lines in the place of its front matter.
func (p *Post) Body() string {
	body := withoutFrontMatter(withUnixBreaks(p.source), p.front)
	if bytes.HasPrefix(p.source, []byte(byteOrderMark)) {
		body = body[len(byteOrderMark):]
	}
	return string(body)
}

// Title returns the title in the front matter, or "".
func (p *Post) Title() string { return oneLineValue(frontMatterFields(p.front), "title") }

func oneLineValue(fields map[string]string, key string) string {
	value := fields[strings.ToLower(key)]
	if startsCollection.MatchString(value) {
		return ""
	}
	return scalar(value)
}

// Excerpt returns a post that has nothing but a title and some blocks. headings has the Markdown above each block to
// keep, by the line of its fence. The blocks keep their lines, for messages.
func (p *Post) Excerpt(title string, headings map[int]string) *Post {
	excerpt := &Post{Name: p.Name, Lang: p.Lang, IsLangUnsure: p.IsLangUnsure, Skipped: p.Skipped, encoding: p.encoding}
	var source bytes.Buffer
	paragraph := func(markdown string) {
		if markdown != "" && source.Len() > 0 {
			source.WriteString("\n")
		}
		if markdown != "" {
			source.WriteString(markdown + "\n")
		}
	}
	paragraph(p.publicFrontMatter())
	paragraph(title)
	for _, b := range p.Blocks {
		heading, isKept := headings[b.Line]
		if !isKept {
			continue
		}
		paragraph(heading)
		paragraph(" ") // the figure takes its place
		moved := *b
		moved.place = place{start: source.Len() - len(" \n"), end: source.Len() - len("\n")}
		excerpt.Blocks = append(excerpt.Blocks, &moved)
	}
	excerpt.source = source.Bytes()
	return excerpt
}

// publicFrontMatter returns the title and the publicKeys as YAML, which every generator reads, or "".
func (p *Post) publicFrontMatter() string {
	fields := frontMatterFields(p.front)
	var lines []string
	for _, key := range slices.Concat([]string{"title"}, publicKeys) {
		value := oneLineValue(fields, key)
		if value == "" {
			continue
		}
		if key == "title" || !plainScalar.MatchString(value) {
			value = strconv.Quote(value) // YAML has the same escapes
		}
		lines = append(lines, key+": "+value)
	}
	if lines == nil {
		return ""
	}
	return "---\n" + strings.Join(lines, "\n") + "\n---"
}
