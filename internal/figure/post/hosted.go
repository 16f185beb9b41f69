package post

import (
	"fmt"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/figure"
)

// Found is a code block that a generator's own parser has found.
type Found struct {
	Text  string // between the fences
	Extra string // after the language
	Line  int    // of the opening fence, in the text that the generator parsed
}

// WithBlocks returns the post with the blocks that a generator has found in it. A block that p has too keeps its links
// and its line, because generators count lines without the front matter, or within a slide.
func (p *Post) WithBlocks(found []Found) (*Post, error) {
	if len(found) > MaxBlocks {
		return nil, fmt.Errorf("%s:%d: a post is limited to %d figures: split it", p.Name, found[MaxBlocks].Line, MaxBlocks)
	}
	unused := slices.Clone(p.Blocks)
	for _, skipped := range p.Skipped {
		if skipped.Block != nil {
			unused = append(unused, skipped.Block)
		}
	}
	hosted := &Post{Name: p.Name, Lang: p.Lang, IsLangUnsure: p.IsLangUnsure, Mark: p.Mark}
	for _, f := range found {
		text := strings.TrimRight(strings.ReplaceAll(f.Text, "\r\n", "\n"), "\n") + "\n"
		i := slices.IndexFunc(unused, func(b *Block) bool { return strings.TrimSpace(b.Text) == strings.TrimSpace(text) })
		if i >= 0 {
			hosted.Blocks, unused = append(hosted.Blocks, unused[i]), slices.Delete(unused, i, i+1)
			continue
		}
		// The generator has included it from another file, or has a syntax that we do not know.
		b := &Block{Block: figure.ReadBlock(text)}
		b.File, b.Line = p.Name, f.Line
		b.CheckFences(true, f.Extra)
		hosted.Blocks = append(hosted.Blocks, b)
	}
	return hosted, nil
}
