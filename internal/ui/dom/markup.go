package dom

import "github.com/informerscope/informerscope/internal/text"

// Markup renders the **bold**, *italic* and `code` spans of a text. Everything else stays text.
func Markup(s string) []*Node {
	return Rich(s, func(words string) []*Node { return []*Node{Text(words)} })
}

// Rich is [Markup] with a function that renders the text outside code spans.
func Rich(s string, words func(string) []*Node) []*Node {
	return Styled(s, func(span text.Span) []*Node {
		if span.Code {
			return []*Node{Text(span.Text)}
		}
		return words(span.Text)
	})
}

// Styled is [Markup] with a function that renders the contents of each span.
func Styled(s string, contents func(text.Span) []*Node) []*Node {
	var out, run []*Node
	spans := text.Spans(s)
	for i, span := range spans {
		if span.Code {
			run = append(run, Code().Class("inline").Body(contents(span)...))
		} else {
			run = append(run, contents(span)...)
		}
		if i+1 < len(spans) && spans[i+1].Bold == span.Bold && spans[i+1].Italic == span.Italic {
			continue
		}
		switch {
		case span.Bold:
			out = append(out, B().Body(run...))
		case span.Italic:
			out = append(out, Em().Body(run...))
		default:
			out = append(out, run...)
		}
		run = nil
	}
	return out
}
