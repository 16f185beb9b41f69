package post

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/renderer/html"
	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/japanese"
	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/encoding/traditionalchinese"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"
)

var dialects = map[string]Dialect{"any": Any, "hexo": Hexo, "hugo": Hugo, "mdbook": MdBook, "mkdocs": MkDocs, "mdx": mdx}

const all = "any hexo hugo mdbook mkdocs mdx"

func TestEveryBlockIsDrawnOrNamed(t *testing.T) {
	const indented = "    <<<\n    Add a\n    '''\n"
	for _, c := range []struct{ source, drawnBy, warning string }{
		{"<center>1</center>\n<<<\nAdd a\n'''\n", "hexo mkdocs mdx", ":2: this block is directly below HTML"},
		{"<div>\n" + indented + "</div>\n", "hexo mkdocs mdx", ":2: this block is directly below HTML"},
		{"- <img src=a>\n  <<<\n  Add a\n  '''\n", "hexo mkdocs mdx", ":2: this block is directly below HTML"},
		{"!!!note\n\n" + indented, "any hexo mkdocs mdx", ":3: this block is not drawn, because its indentation"},
		{"???+ \"Note\"\n\n" + indented, "any hexo mkdocs mdx", ":3: this block is not drawn, because its indentation"},
		{"Text[^n]\n\n[^n]: Note\n\n" + indented, all, ""},
		{"Term\n\n:   Meaning\n\n" + indented, all, ""},
		{"''' { .informerscope }\nAdd a\n'''\n", all, ""},
		{"'''{informerscope}\nAdd a\n'''\n", all, ""},
		{"Text\n\n" + indented, "hexo mdx", ":3: this block is not drawn, because its indentation"},
		{"'''go\nx := 1\n    '''\n\n<<<\nAdd a\n'''\n", "hexo mdx", ":5: this block is not drawn, because the code block on line 1"},
		{"'''go\nx := 1\n\n<<<\nAdd a\n'''\n", "", ":4: this block is not drawn, because the code block on line 1"},
		{"<!--\n\n<<<\nAdd a\n'''\n-->\n", "", ":3: this block is not drawn, because it is inside the comment"},
		{"---\nsummary: |\n  <<<\n  Add a\n  '''\n---\n", "", ":3: this block is not drawn, because it is in the front matter"},
		{"'''informscope\nAdd a\n'''\n", "", `:1: this block is not drawn, because its language is "informscope"`},
		{"···informerscope\nAdd a\n···\n", "", ":1: this block is not drawn, because it starts with ···"},
		{"``informerscope\nAdd a\n``\n", "", ":1: this block is not drawn, because it starts with ``"},
		{"\u3000<<<\nAdd a\n'''\n", "", ":1: this block is not drawn, because its fence is a part of the text"},
		{"See: <<<\nAdd a\n'''\n", "", ":1: this block is not drawn, because its fence is a part of the text"},
		{"{% codeblock lang:md %}\n<<<\nAdd a\n'''\n{% endcodeblock %}\n", "", ":2: this block is not drawn, because the tag on line 1"},
		{"{{< highlight md >}}\n<<<\nAdd a\n'''\n{{< /highlight >}}\n", "", ":2: this block is not drawn, because the tag on line 1"},
		// These only mention a block.
		{"````md\n<<<\nAdd a\n'''\n````\n", "", ""},
		{"~~~\n<<<\nAdd a\n'''\n~~~\n", "", ""},
		{"<details>\n````md\n<<<\nAdd a\n'''\n````\n", "", ""},
		{"Write ```` <<< ```` or `informerscope`, as in <<< here.\n", "", ""},
		{"'''informerscope-output\nok\n'''\n'''sh\ninformerscope check a.md\n'''\n'''informer\n'''\n", "", ""},
	} {
		for name, dialect := range dialects {
			p, err := Read("p.md", []byte(spelled(c.source)), dialect)
			if err != nil {
				t.Fatal(err)
			}
			warnings := strings.Join(p.Warnings(), "\n")
			isDrawn := len(p.Blocks) == 1 && errOf(p.Blocks[0]) == nil && p.Blocks[0].Scenario == "Add a\n"
			switch wantsFigure := strings.Contains(c.drawnBy, name); {
			case wantsFigure != isDrawn:
				t.Errorf("%s, %q: got the blocks %v, want a figure: %t", name, c.source, p.Blocks, wantsFigure)
			case name == "hugo" && isDrawn && strings.Contains(c.source, "{"):
				if !strings.Contains(warnings, "p.md:1: Hugo may show this block as a listing") {
					t.Errorf("Hugo has no hook for %q, but got %q", c.source, warnings)
				}
			case isDrawn || c.warning == "":
				if warnings != "" {
					t.Errorf("%s, %q: got the false warning %s", name, c.source, warnings)
				}
			case len(p.Skipped) != 1 || !strings.HasPrefix(warnings, "p.md"+c.warning):
				t.Errorf("%s, %q: got %q, want %q", name, c.source, warnings, c.warning)
			}
		}
	}
}

func TestEveryFenceOfARandomPostIsDrawnOrNamed(t *testing.T) {
	margins := []string{"", "", "", "> ", "- ", "  ", "    ", "\t", "1. ", ": ", "[^a]: "}
	contents := []string{"<<<", "<<<", "'''", "'''", "Add a", "", "", "---", "!!! note", "<div>", "<!--", "-->"}
	for seed := range uint64(3000) {
		random, lines := rand.New(rand.NewPCG(seed, 1)), make([]string, 10)
		for i := range lines {
			lines[i] = margins[random.IntN(len(margins))] + contents[random.IntN(len(contents))]
		}
		for name, dialect := range dialects {
			p, err := Read("p.md", []byte(spelled(strings.Join(lines, "\n"))), dialect)
			if err != nil {
				t.Fatal(err)
			}
			reports := make([]int, len(lines))
			for _, b := range p.Blocks {
				reports[b.Line-1]++
			}
			for _, s := range p.Skipped {
				reports[s.Line-1]++
			}
			for i, line := range lines {
				if reports[i] != strings.Count(line, "<<<") {
					t.Fatalf("seed %d, %s: line %d of %q is reported %d times", seed, name, i+1, lines, reports[i])
				}
			}
		}
	}
}

var (
	listing = regexp.MustCompile(`(?s)<pre><code class="language-informerscope">.*?</pre>`)
	spaces  = regexp.MustCompile(`\s+|<!--figure-->`)
)

// randomList returns the lines of a list with blocks in it.
func randomList(random *rand.Rand, depth int) (lines []string) {
	marker := []string{"- ", "1. ", "3. "}[random.IntN(3)]
	for range 1 + random.IntN(3) {
		var item []string
		for range 1 + random.IntN(3) {
			parts := [][]string{{"text"}, {"<<<", "Add a", "'''"}, {"<<<", "Add a", "'''"}, {"> quote"}, {"# title"}, {"", "text"}}
			if depth < 2 {
				parts = append(parts, randomList(random, depth+1))
			}
			item = append(item, parts[random.IntN(len(parts))]...)
		}
		lines = append(lines, marker+item[0])
		for _, line := range item[1:] {
			lines = append(lines, strings.Repeat(" ", len(marker))+line)
		}
	}
	return lines
}

func TestAFigureChangesNoListAroundIt(t *testing.T) {
	markdown := goldmark.New(goldmark.WithRendererOptions(html.WithUnsafe()))
	toHTML := func(source []byte) string {
		var out bytes.Buffer
		if err := markdown.Convert(source, &out); err != nil {
			t.Fatal(err)
		}
		return spaces.ReplaceAllString(listing.ReplaceAllString(out.String(), "<div>F</div>"), "")
	}
	for seed := range uint64(2000) {
		p := read(t, strings.Join(randomList(rand.New(rand.NewPCG(seed, 2)), 0), "\n")+"\nafter\n")
		if len(p.Skipped) > 0 || strings.Contains(fmt.Sprint(errorsOf(p)), "p.md") {
			continue // a list that starts at 3 cannot interrupt a paragraph
		}
		copied := p.Rewrite(func(*Block) string { return "<div>F</div>" })
		if got, want := toHTML(copied), toHTML(p.source); got != want {
			t.Fatalf("seed %d:\n%s\nbecomes\n%s\ngot  %s\nwant %s", seed, p.source, copied, got, want)
		}
	}
}

func errorsOf(p *Post) (all []error) {
	for _, b := range p.Blocks {
		all = append(all, errOf(b))
	}
	return all
}

func TestAnImageKeepsAListTight(t *testing.T) {
	const block = "   <<<\n   Add a\n   '''\n"
	for source, want := range map[string]string{
		"1. a\n" + block + "2. b\n":          "1. a\n   ![]()\n2. b\n",
		"1. a\n" + block + "   - c\n2. b\n":  "1. a\n   ![]()\n   - c\n2. b\n",
		"1. a\n" + block + "after\n":         "1. a\n   ![]()\n\nafter\n",
		"1. a\n" + block + "   ---\n":        "1. a\n   ![]()\n\n   ---\n",
		"1. a\n   > quote\n" + block + "\nx": "1. a\n   > quote\n   \n   ![]()\n\nx",
	} {
		if got := read(t, source).Rewrite(func(*Block) string { return "![]()" }); string(got) != want {
			t.Errorf("%q: got %q, want %q", source, got, want)
		}
	}
}

func TestMkDocsKeepsAFigureInAnItemThatIsIndentedTooLittle(t *testing.T) {
	p, err := Read("p.md", []byte(spelled("1. a\n  <<<\n  Add a\n  '''\n2. b\n\nText\n<<<\nAdd a\n'''\n")), MkDocs)
	if err != nil {
		t.Fatal(err)
	}
	if got := p.Rewrite(func(*Block) string { return "<i>" }); string(got) != "1. a\n  <i>\n2. b\n\nText\n\n<i>\n" {
		t.Errorf("got %q", got)
	}
}

func TestOtherEncodingsAreKeptOrRefused(t *testing.T) {
	saved := func(e encoding.Encoding, text string) []byte {
		data, err := e.NewEncoder().Bytes([]byte(spelled(text)))
		if err != nil {
			t.Fatal(err)
		}
		return data
	}
	figure := func(*Block) string { return "→" }
	for e, word := range map[encoding.Encoding]string{
		simplifiedchinese.GBK: "工作", traditionalchinese.Big5: "工作", japanese.ShiftJIS: "工作", charmap.Windows1252: "Café",
		unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM): "a", utf32.UTF32(utf32.LittleEndian, utf32.UseBOM): "a",
	} {
		for _, rewritten := range []string{word + "\n\n<<<\nAdd a\n'''\n", "---\nplan: true\n---\n" + word} {
			if _, err := Read("p.md", saved(e, rewritten), Any); err == nil || !strings.Contains(err.Error(), "save it as UTF-8") {
				t.Errorf("%v, %q: got %v", e, rewritten, err)
			}
		}
		source := saved(e, word+" informerscope\n")
		if p, err := Read("p.md", source, Any); err != nil || !bytes.Equal(p.Rewrite(figure), source) {
			t.Errorf("%v: a post without blocks is not copied: %v", e, err)
		}
	}
	for _, order := range []unicode.Endianness{unicode.LittleEndian, unicode.BigEndian} {
		e := unicode.UTF16(order, unicode.UseBOM)
		for text, want := range map[string]string{"队列\r\n\r\n<<<\r\nAdd 茶\r\n'''\r\n": "队列\r\n\r\n→\r\n", "队列\n": string(saved(e, "队列\n"))} {
			if p, err := Read("p.md", saved(e, text), Any); err != nil || string(p.Rewrite(figure)) != want {
				t.Errorf("%v: %q does not become %q: %v", e, text, want, err)
			}
		}
	}
}

func TestAnExcerptStaysAsPrivateAsItsPlan(t *testing.T) {
	for front, want := range map[string]string{
		"draft: false\npublished: yes\nunlisted:":     "draft: false\npublished: yes",
		"draft: true\ndraft: false":                   "draft: true",
		"draft: {{ .Draft }}\npublished: {{ x }}":     "draft: true\npublished: false",
		"title: a: b\ndate: <%= now %>\nunlisted: on": "title: \"a: b\"\ndate: \"<%= now %>\"\nunlisted: true",
		"title: >-\n  a\n  b\ndate: 2027-01-08":       "title: \"a b\"\ndate: 2027-01-08",
	} {
		p := read(t, "---\nplan: true\n"+front+"\n---\n<<<\nAdd a\n'''\n")
		if got := p.Excerpt("", nil).Text(); !p.Mark.IsPlan || got != "---\n"+want+"\n---\n" {
			t.Errorf("%q: got %q and the mark %+v, want %q", front, got, p.Mark, want)
		}
	}
}
