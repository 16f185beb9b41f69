package post

import (
	"regexp"
	"sort"
)

// span is the text between an opening and a closing tag of a generator's templates.
type span struct{ start, end int }

var (
	shortcodeTag = regexp.MustCompile(`\{\{[<%]\s*(/?)\s*([\w/.-]+)`)
	// listingTag matches the tags with which Hugo, Hexo and Jekyll show code.
	listingTag = regexp.MustCompile(`(?m)^[ \t>]*(?:\{\{[<%]|\{%-?)\s*(/|end|)(highlight|codeblock|code)\s`)
)

// spansOf returns the outermost pairs of tags outside fences, in order. The groups of tag match the mark of a closing
// tag, and the name.
func (r *reader) spansOf(tag *regexp.Regexp) (spans []span) {
	opened := map[string][]int{}
	for _, m := range tag.FindAllSubmatchIndex(r.body, -1) {
		name, isClosing := string(r.body[m[4]:m[5]]), m[3] > m[2]
		switch starts := opened[name]; {
		case fenceAround(r.fences, m[4]) != nil:
		case !isClosing:
			opened[name] = append(starts, m[0])
		case len(starts) > 0:
			pair := span{starts[len(starts)-1], m[0]}
			for len(spans) > 0 && spans[len(spans)-1].end > pair.start {
				pair.start, spans = min(pair.start, spans[len(spans)-1].start), spans[:len(spans)-1]
			}
			spans, opened[name] = append(spans, pair), starts[:len(starts)-1]
		}
	}
	return spans
}

// spanAround returns the span that includes an offset, or nil.
func spanAround(spans []span, offset int) *span {
	i := sort.Search(len(spans), func(i int) bool { return spans[i].end > offset })
	if i < len(spans) && spans[i].start < offset {
		return &spans[i]
	}
	return nil
}
