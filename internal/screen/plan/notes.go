package plan

import (
	"strings"

	"github.com/informerscope/informerscope/internal/figure/post"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// NotesView shows the paragraphs, lists, headings and listings of a teacher's notes. HTML and links stay text.
func NotesView(markdown string) *dom.Node {
	out := dom.Div().Class("plan-notes")
	var open *dom.Node // the paragraph or item that the next line continues
	var lists []*dom.Node
	for _, p := range shownParts(post.ReadNotes(markdown)) {
		line := strings.TrimSpace(p.Text)
		item, isItem := cutBullet(line)
		switch {
		case line == "" || isUnderline(line):
			open = nil
		case p.Level > 0:
			open, lists = nil, nil
			out.Append(dom.P().Body(dom.B().Body(dom.Markup(line)...)))
		case strings.Contains(line, "\n"):
			open, lists = nil, nil
			listing := strings.Split(p.Text, "\n")
			out.Append(dom.Elem("pre").Text(strings.Join(listing[1:len(listing)-1], "\n")))
		case isItem:
			open = dom.Li().Body(dom.Markup(item)...)
			lists = appendItem(out, lists, open, p.Text)
		case open != nil:
			open.Append(dom.Elem("br")).Append(dom.Markup(line)...)
		default:
			open, lists = dom.P().Body(dom.Markup(line)...), nil
			out.Append(open)
		}
	}
	return out
}

// appendItem adds an item to a list of at most two levels. lists has the outer list, its last item and the inner list,
// as far as they exist.
func appendItem(out *dom.Node, lists []*dom.Node, item *dom.Node, line string) []*dom.Node {
	list := dom.Ul()
	if first := strings.TrimSpace(line)[0]; '0' <= first && first <= '9' {
		list = dom.Ol()
	}
	isNested := len(lists) > 0 && strings.TrimLeft(line, " \t") != line
	switch {
	case isNested && len(lists) == 2:
		lists[1].Append(list.Append(item))
		return append(lists, list)
	case isNested:
		lists[2].Append(item)
		return lists
	case len(lists) == 0:
		out.Append(list)
	default:
		list = lists[0]
	}
	return []*dom.Node{list.Append(item), item}
}

// ProblemView shows the mistakes of a plan, one on each line, below a sentence.
func ProblemView(sentence, problem string) *dom.Node {
	return dom.Div().Class("plan-problem").Role("alert").Body(dom.B().Text(sentence), dom.Elem("pre").Text(problem))
}

func isUnderline(line string) bool {
	return len(line) > 1 && (strings.Trim(line, "=") == "" || strings.Trim(line, "-") == "")
}

// cutBullet returns the text of an item of a list.
func cutBullet(line string) (text string, isItem bool) {
	marker, text, _ := strings.Cut(strings.TrimSpace(line), " ")
	isBullet := marker == "-" || marker == "*" || marker == "+"
	afterDigits := strings.TrimLeft(marker, "0123456789")
	isNumber := afterDigits != marker && (afterDigits == "." || afterDigits == ")")
	return text, isBullet || isNumber
}
