package posts

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/post"
)

// Hugo publishes a file of hugoAssets only if a template asks for it. The render hook does, and runs only for the pages
// that Hugo builds. This command cannot know those pages, so it leaves each error in the index for the hook to report.
const (
	hugoAssets    = "assets"
	hugoIndexFile = hugoAssets + "/informerscope-figures.json"
)

// In a shortcode or an included page, the hook is given another page than the block's. It then uses these keys of the
// index. The first is the end of every file name.
const (
	anyPost      = ""
	languageMark = "lang:"
)

// hugoIndex is what the render hook reads. It names a post by the end of its file's path.
type hugoIndex struct {
	Blocks  map[string]map[string]hugoEntry `json:"blocks"`  // by the hash of their text, and then by their post
	Refused map[string]string               `json:"refused"` // the error of each post that must not be published
}

// hugoEntry is a block's figure or its error.
type hugoEntry struct {
	HTML  string   `json:"html,omitempty"`
	Files []string `json:"files,omitempty"`
	Error string   `json:"error,omitempty"`
}

// Hugo writes the figures and their index for the site in the current directory.
func (r *Run) Hugo(ctx context.Context, in *Folder) error {
	if in.only != "" {
		return cli.Usagef("%s is a file: for Hugo, name the folder with all posts, such as content", in.name)
	}
	if r.AssetsDir != "" {
		return cli.Usagef("--assets-dir does not apply to Hugo, whose hook publishes the figures: remove the flag, and delete %s", newStore(r.AssetsDir).dir)
	}
	if err := checkHugoHooks(); err != nil {
		return err
	}
	pages, unread := in.Pages(r.warn)
	if unread != nil && len(pages) == 0 {
		return unread
	} else if unread != nil { // the hook finds no figure for these posts
		for line := range strings.SplitSeq(unread.Error(), "\n") {
			r.warn(line)
		}
	}
	refused := r.chooseHugoBlocks(pages)
	u := update{store: newStore(hugoAssets), pages: pages, owner: in.source, searched: []string{in.dir, hugoAssets, "layouts", "data"}}
	var warnings []string
	u.outputs = func(all *result) ([]output, error) {
		index := hugoIndex{Refused: refused}
		index.Blocks, warnings = r.indexForHugo(pages, all)
		data, _ := json.MarshalIndent(index, "", " ") // it is plain data
		return []output{{name: hugoIndexFile, data: data}}, nil
	}
	all, err := r.pruning().publish(ctx, u)
	if err != nil {
		return err
	}
	for _, warning := range warnings {
		r.warn(warning)
	}
	fmt.Fprintf(r.Log, "wrote %s with %v\n", hugoIndexFile, all)
	return r.deleteHugoLeftovers(ctx, in)
}

// chooseHugoBlocks leaves each page with the blocks that Hugo may ask for, and makes their errors warnings.
// It returns hugoIndex.Refused.
func (r *Run) chooseHugoBlocks(pages []Page) (refused map[string]string) {
	refused = map[string]string{}
	for _, page := range pages {
		if err := page.RefusePlan(); err != nil {
			r.warn(err.Error())
			refused[hugoKey(page)], page.Blocks = err.Error(), nil
			continue
		}
		for _, skipped := range page.Skipped {
			if skipped.Block != nil && skipped.Block.IsOptional {
				page.Blocks = append(page.Blocks, skipped.Block)
			}
		}
		for _, b := range page.Blocks {
			b.IsOptional = true
		}
	}
	return refused
}

func hugoKey(p Page) string { return filepath.ToSlash(filepath.Join("/", relative(".", p.Name))) }

// hugoBlock is one of the blocks that have the same text.
type hugoBlock struct {
	*post.Block
	page  Page
	entry hugoEntry
}

func (r *Run) entryForHugo(drawn use) hugoEntry {
	if drawn.err != nil {
		return hugoEntry{Error: drawn.explain(drawn.err).Error()}
	}
	shown := *drawn.figure
	shown.Plain = false // a hook returns HTML
	return hugoEntry{HTML: shown.Markup(figuresURL(r.AssetsURL)), Files: slices.Sorted(maps.Keys(shown.Sizes))}
}

func (r *Run) indexForHugo(pages []Page, all *result) (index map[string]map[string]hugoEntry, warnings []string) {
	byText := map[string][]hugoBlock{}
	for _, page := range pages {
		for _, b := range page.Blocks {
			key := fmt.Sprintf("%x", sha256.Sum256([]byte(strings.Trim(b.Text, "\n"))))
			byText[key] = append(byText[key], hugoBlock{b, page, r.entryForHugo(all.tasks[b])})
		}
	}
	index = map[string]map[string]hugoEntry{}
	for _, key := range slices.Sorted(maps.Keys(byText)) {
		blocks := byText[key]
		index[key] = fallbacks(blocks)
		_, hasFallback := index[key][anyPost]
		for _, b := range blocks {
			index[key][hugoKey(b.page)] = b.entry
			if b.InShortcode && !hasFallback {
				warnings = append(warnings, b.Locate(figure.NewProblem("hugo.ambiguous").In(b.page.Lang)))
			}
		}
	}
	return index, warnings
}

// fallbacks returns the figures for a hook that does not know which of some blocks it has. It returns none if the
// blocks show different files, because a wrong figure is worse than an error.
func fallbacks(blocks []hugoBlock) map[string]hugoEntry {
	// Only these are sure to need a fallback. Any other page may or may not be included.
	if inShortcodes := slices.DeleteFunc(slices.Clone(blocks), func(b hugoBlock) bool { return !b.InShortcode }); len(inShortcodes) > 0 {
		blocks = slices.Concat(inShortcodes, blocks)
	}
	first := blocks[0]
	found := map[string]hugoEntry{anyPost: first.entry}
	for _, b := range blocks {
		isInOtherFolder := filepath.Dir(b.page.Path) != filepath.Dir(first.page.Path)
		if b.Settings["file"] != "" && isInOtherFolder && b.entry.HTML != first.entry.HTML {
			return map[string]hugoEntry{}
		}
		key := languageMark + b.page.Lang
		if _, hasLanguage := found[key]; b.page.Lang != first.page.Lang && !hasLanguage {
			found[key] = b.entry
		}
	}
	return found
}
