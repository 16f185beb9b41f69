package post

import (
	"bytes"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/text/frontmatter"
)

// publicKeys are the keys of the front matter that an excerpt keeps, besides the title. They say where and whether a
// generator publishes the page. Any other key can hold notes.
var publicKeys = []string{"date", "publishDate", "expiryDate", "draft", "published", "unlisted", "lang", "language", "layout", "slug", "permalink", "url", "weight", "minutes"}

// privateWhen has the keys that keep a page from being published or listed, with the value that does so.
var privateWhen = map[string]bool{"draft": true, "unlisted": true, "published": false}

// plainScalar matches a word, a number, a date or a path that YAML reads without quotes.
var plainScalar = regexp.MustCompile(`^(?:[\pL\pN/][\pL\pN_./+-]*|\d[\d-]*[ T]\d+:\d[\w.+:-]*(?: [+-]\d+)?)$`)

// Excerpt returns a post that has nothing but a title and some blocks. headings has the Markdown above each block to
// keep, by the line of its fence. The blocks keep their lines, for messages.
func (p *Post) Excerpt(title string, headings map[int]string) *Post {
	excerpt := &Post{Name: p.Name, Lang: p.Lang, IsLangUnsure: p.IsLangUnsure, Skipped: p.Skipped}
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
	excerpt.source, excerpt.text = source.Bytes(), source.String()
	return excerpt
}

// publicFrontMatter returns the title and the publicKeys as YAML, which every generator reads, or "".
func (p *Post) publicFrontMatter() string {
	var lines []string
	for _, key := range slices.Concat([]string{"title"}, publicKeys) {
		value := p.publicValue(key)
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

// publicValue returns the value of a key for an excerpt, or "".
func (p *Post) publicValue(key string) string {
	// A page stays private unless every value says otherwise. A generator may understand a template that we do not.
	if private, isSwitch := privateWhen[key]; isSwitch {
		for _, value := range p.front.All(key) {
			isOn, isKnown := figure.ReadSwitch(value.Text)
			isPublic := isKnown && isOn != private && !value.IsCollection
			if !isPublic && value != (frontmatter.Value{}) {
				return strconv.FormatBool(private)
			}
		}
	}
	value := p.front.Get(key)
	if value.IsCollection {
		return ""
	}
	return strings.ReplaceAll(strings.TrimSpace(value.Text), "\n", " ")
}
