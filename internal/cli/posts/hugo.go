package posts

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/post"
	"github.com/informerscope/informerscope/server/cli"
)

// hugoIndex is where the render hook finds the HTML of a block, by the hash of its text and then by its post.
const hugoIndex = "assets/informerscope-figures.json"

// In a shortcode or an included page, the hook is given another page than the block's. It then uses these keys of the
// index. The first is the end of every file name, so a hook that knows only file names uses it too.
const (
	anyPost      = ""
	languageMark = "lang:"
)

// Hugo writes the figures and their index for the site in the current directory.
func (r *Run) Hugo(ctx context.Context, in *Folder) error {
	if in.only != "" {
		return cli.Usagef("%s is a file: for Hugo, name the folder with all posts, such as content", in.name)
	}
	pages, unread := in.Pages(r.warn)
	for _, page := range pages {
		for _, skipped := range page.Skipped {
			if skipped.Block != nil && skipped.Block.IsOptional {
				page.Blocks = append(page.Blocks, skipped.Block)
			}
		}
	}
	assets := cmp.Or(r.AssetsDir, "static")
	u := update{store: newStore(assets), pages: pages, owner: in.source, searched: []string{in.dir, assets, "layouts", "data"}}
	var warnings []string
	u.outputs = func(all *result) ([]output, error) {
		var index map[string]map[string]string
		index, warnings = r.indexForHugo(pages, all)
		data, _ := json.MarshalIndent(index, "", " ") // it is plain data
		return []output{{name: hugoIndex, data: data}}, unread
	}
	all, err := r.publish(ctx, u)
	if err != nil {
		return withUnread(unread, err)
	}
	for _, warning := range warnings {
		r.warn(warning)
	}
	fmt.Fprintf(r.Log, "wrote %s with %v\n", hugoIndex, all)
	return nil
}

// hugoBlock is one of the blocks that have the same text.
type hugoBlock struct {
	*post.Block
	page Page
	html string
}

func (r *Run) indexForHugo(pages []Page, all *result) (index map[string]map[string]string, warnings []string) {
	byText := map[string][]hugoBlock{}
	for _, page := range pages {
		for _, b := range page.Blocks {
			if all.figure(b) == nil {
				continue
			}
			shown := *all.figure(b)
			shown.Plain = false // a hook returns HTML
			key := fmt.Sprintf("%x", sha256.Sum256([]byte(strings.Trim(b.Text, "\n"))))
			byText[key] = append(byText[key], hugoBlock{b, page, shown.Markup(figuresURL(r.AssetsURL))})
		}
	}
	index = map[string]map[string]string{}
	for _, key := range slices.Sorted(maps.Keys(byText)) {
		blocks := byText[key]
		index[key] = fallbacks(blocks)
		_, hasFallback := index[key][anyPost]
		for _, b := range blocks {
			index[key][filepath.ToSlash(filepath.Join("/", relative(".", b.page.Name)))] = b.html
			if b.InShortcode && !hasFallback {
				warnings = append(warnings, b.Locate(figure.NewProblem("hugo.ambiguous").In(b.page.Lang)))
			}
		}
	}
	return index, warnings
}

// fallbacks returns the figures for a hook that does not know which of some blocks it has. It returns none if the
// blocks show different files, because a wrong figure is worse than an error.
func fallbacks(blocks []hugoBlock) map[string]string {
	// Only these are sure to need a fallback. Any other page may or may not be included.
	if inShortcodes := slices.DeleteFunc(slices.Clone(blocks), func(b hugoBlock) bool { return !b.InShortcode }); len(inShortcodes) > 0 {
		blocks = slices.Concat(inShortcodes, blocks)
	}
	first := blocks[0]
	found := map[string]string{anyPost: first.html}
	for _, b := range blocks {
		isInOtherFolder := filepath.Dir(b.page.Path) != filepath.Dir(first.page.Path)
		if b.Settings["file"] != "" && isInOtherFolder && b.html != first.html {
			return map[string]string{}
		}
		if key := languageMark + b.page.Lang; b.page.Lang != first.page.Lang && found[key] == "" {
			found[key] = b.html
		}
	}
	return found
}
