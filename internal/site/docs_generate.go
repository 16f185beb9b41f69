package site

import (
	"cmp"
	"io/fs"
	"regexp"
	"strings"
	"text/template"
)

// generatedSection matches a part of a page that templates/reference.tmpl writes. Its groups are
// the opening marker, the template's name and an optional argument.
var generatedSection = regexp.MustCompile(`(?ms)^(<!-- generated: (\w+)(?: (\w+))? -->)\n.*?^` + endGenerated)

const endGenerated = "<!-- end generated -->"

var sectionTemplates = template.Must(template.New("").Funcs(template.FuncMap{
	"arg": arg, "prose": markdownProse, "code": markdownCode, "cell": markdownCell, "fence": markdownFence,
}).ParseFS(files, "templates/reference.tmpl"))

// docText returns the Markdown of a page with its generated sections brought up to date.
func (s *site) docText(d docPage, lang string) (string, error) {
	data, err := fs.ReadFile(s.Docs, d.source(lang))
	if err != nil {
		return "", err
	}
	ref := reference{page{Lang: lang, Root: up(d.source(lang)), site: s}}
	text := strings.ReplaceAll(string(data), "\r\n", "\n")
	text = generatedSection.ReplaceAllStringFunc(text, func(section string) string {
		m := generatedSection.FindStringSubmatch(section)
		var b strings.Builder
		err = cmp.Or(err, sectionTemplates.ExecuteTemplate(&b, m[2], arg(ref, m[3])))
		return m[1] + "\n\n" + strings.TrimSpace(b.String()) + "\n\n" + endGenerated
	})
	return text, err
}

var (
	proseEscapes = strings.NewReplacer(`\`, `\\`, "<", `\<`, "[", `\[`, "&", `\&`, "~", `\~`)
	boldText     = regexp.MustCompile(`\*\*(.+?)\*\*`)
)

// markdownProse escapes a UI message but keeps its emphasis and code spans. Bold text becomes <b>
// because Markdown does not recognise ** next to Chinese punctuation.
func markdownProse(text string) string {
	parts := strings.Split(text, "`")
	for i := 0; i < len(parts); i += 2 {
		parts[i] = proseEscapes.Replace(parts[i])
	}
	return boldText.ReplaceAllString(strings.Join(parts, "`"), "<b>$1</b>")
}

// markdownCode returns one code span per line of text.
func markdownCode(text string) string {
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		if strings.Contains(line, "`") {
			lines[i] = "`` " + line + " ``"
		} else if line != "" {
			lines[i] = "`" + line + "`"
		}
	}
	return strings.Join(lines, "\n")
}

// markdownCell makes Markdown fit in one table cell.
var markdownCell = strings.NewReplacer("|", `\|`, "\n", "<br>").Replace

// markdownFence returns text as a fenced code block.
func markdownFence(language, text string) string {
	fence := "```"
	for strings.Contains(text, fence) {
		fence += "`"
	}
	return fence + language + "\n" + strings.TrimRight(text, "\n") + "\n" + fence
}
