package post

import (
	"bytes"
	"regexp"
	"slices"
	"sort"
	"strings"

	"github.com/yuin/goldmark/ast"

	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/text/pasted"
	"github.com/informerscope/informerscope/internal/text/suggest"
)

// Skipped is a line that looks like the start of a block, but that the generator will not show as a figure.
type Skipped struct {
	Line int
	Why  *figure.Problem
	// Block is set if another generator would draw the block, so that check can test it.
	Block *Block
}

// lookalike is a line that looks like the start of a block.
type lookalike struct {
	offset       int // of its marker
	marker, word string
}

// fenceLike matches a run of backticks, or of what a keyboard gives in their place, and the word after it. Text can
// precede it, but a backtick on the same line makes it inline code.
var fenceLike = regexp.MustCompile("^([^`]*?)(`{2,}|[~｀～·'‘’´]{3,})[\\s\\p{Zs}{.]*((?i:inf)[\\w-]*(?: scope)?)([^`]*)$")

func findLookalikes(body []byte) (found []lookalike) {
	offset := 0
	for line := range bytes.Lines(body) {
		start := offset
		offset += len(line)
		if !bytes.Contains(bytes.ToLower(line), []byte("inf")) {
			continue
		}
		m := fenceLike.FindSubmatch(line)
		if m == nil {
			continue
		}
		before, word, after := string(m[1]), string(m[3]), pasted.TrimSpace(string(m[4]))
		const typos = 2
		isOurs := len(word) <= len(figure.Language)+typos && suggest.Distance(strings.ToLower(word), figure.Language) <= typos
		isInSentence := strings.Trim(before, " \t\u3000\u00a0>-*+.):0123456789") != "" && after != ""
		if isOurs && !isInSentence {
			found = append(found, lookalike{start + len(before), string(m[2]), word})
		}
	}
	return found
}

// fenceAround returns the fence whose lines include an offset, or nil.
func fenceAround(fences []*fence, offset int) *fence {
	i := sort.Search(len(fences), func(i int) bool { return fences[i].stop > offset })
	if i < len(fences) && fences[i].start <= offset {
		return fences[i]
	}
	return nil
}

// quotes reports whether a fence shows a block as a listing. Otherwise that block's end would close it.
func (f *fence) quotes(l lookalike) bool {
	isInside := f != nil && f.start < l.offset && f.end > 0
	return isInside && !strings.HasPrefix(l.marker, f.marker)
}

// findSkipped explains each lookalike that does not start one of the post's blocks.
func (r *reader) findSkipped(lookalikes []lookalike) {
	_, widestFences := widest.parse(r.body)
	raw := rawBlocks(r.document)
	for _, l := range lookalikes {
		around, elsewhere := fenceAround(r.fences, l.offset), fenceAround(widestFences, l.offset)
		if around.quotes(l) || elsewhere.quotes(l) {
			continue
		}
		if listing := spanAround(r.listings, l.offset); listing != nil {
			why := figure.NewProblem("skipped.listing", "line", r.lineAt(listing.start))
			r.post.Skipped = append(r.post.Skipped, Skipped{Line: r.lineAt(l.offset), Why: why})
			continue
		}
		if r.opensFigure(around, l) {
			continue
		}
		why, isExample := r.whySkipped(l, around, raw)
		skipped := Skipped{Line: r.lineAt(l.offset), Why: why}
		if r.opensFigure(elsewhere, l) {
			skipped.Block = r.newBlock(elsewhere)
		}
		if skipped.Block != nil && skipped.Block.InShortcode { // which can remove the indentation or the HTML around its content
			skipped.Block.IsOptional, skipped.Why = true, figure.NewProblem("skipped.shortcode")
		} else if isExample {
			skipped.Block = nil
		}
		r.post.Skipped = append(r.post.Skipped, skipped)
	}
}

func (r *reader) opensFigure(f *fence, l lookalike) bool {
	if f == nil || f.start != l.offset {
		return false
	}
	_, isFigure := f.cutLanguage(r.body)
	return isFigure
}

// whySkipped returns the cause and the remedy. isExample means that the author may not want a figure there.
func (r *reader) whySkipped(l lookalike, around *fence, raw []ast.Node) (why *figure.Problem, isExample bool) {
	switch {
	case l.offset < len(r.front.Source):
		return figure.NewProblem("skipped.front-matter"), true
	case around != nil && around.start < l.offset:
		return figure.NewProblem("skipped.open-fence", "line", r.lineAt(around.start)), false
	case !pasted.StartsWithFence(l.marker):
		return figure.NewProblem("skipped.marker", "marker", l.marker), false
	case around != nil:
		return figure.NewProblem("skipped.language", "word", around.info(r.body)), false
	}
	i := sort.Search(len(raw), func(i int) bool { return linesEnd(raw[i]) > l.offset })
	if i == len(raw) || raw[i].Lines().At(0).Start > l.offset {
		return figure.NewProblem("skipped.in-text"), false
	}
	html, isHTML := raw[i].(*ast.HTMLBlock)
	switch {
	case !isHTML:
		return figure.NewProblem("skipped.indented"), true
	case endsAtBlankLine(html):
		return figure.NewProblem("skipped.below-html"), false
	}
	return figure.NewProblem("skipped.in-html", "line", r.lineAt(html.Lines().At(0).Start)), true
}

// rawBlocks returns the HTML and the indented code of a document, by position.
func rawBlocks(document ast.Node) (raw []ast.Node) {
	_ = ast.Walk(document, func(node ast.Node, entering bool) (ast.WalkStatus, error) { // it returns no error
		isRaw := node.Kind() == ast.KindHTMLBlock || node.Kind() == ast.KindCodeBlock
		if entering && isRaw && node.Lines().Len() > 0 {
			raw = append(raw, node)
		}
		return ast.WalkContinue, nil
	})
	slices.SortFunc(raw, func(a, b ast.Node) int { return linesEnd(a) - linesEnd(b) }) // goldmark moves footnotes
	return raw
}

func linesEnd(node ast.Node) int { return node.Lines().At(node.Lines().Len() - 1).Stop }
