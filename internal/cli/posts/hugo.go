package posts

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"path/filepath"
	"strings"

	"github.com/informerscope/informerscope/server/cli"
)

// hugoIndex is where the render hook finds the HTML of a block, by the hash of its text and then by its post.
const hugoIndex = "assets/informerscope-figures.json"

// Hugo writes the figures and their index for the site in the current directory.
func (r *Run) Hugo(ctx context.Context, in *Folder) error {
	if in.only != "" {
		return cli.Usagef("%s is a file: for Hugo, name the folder with all posts, such as content", in.name)
	}
	pages, unread := in.Pages(r.warn)
	s := newStore(cmp.Or(r.AssetsDir, "static"))
	all, err := r.figures(ctx, s, pages, in.source)
	if err = errors.Join(unread, err); err != nil {
		return err
	}
	index := map[string]map[string]string{}
	for _, page := range pages {
		ending := filepath.Join("/", relative(".", page.Name))
		for _, b := range page.Blocks {
			key := fmt.Sprintf("%x", sha256.Sum256([]byte(strings.Trim(b.Text, "\n"))))
			if index[key] == nil {
				index[key] = map[string]string{}
			}
			figure := *all.figure(b)
			figure.Plain = false // a hook returns HTML
			index[key][ending] = figure.Markup(figuresURL(r.AssetsURL))
		}
	}
	data, _ := json.MarshalIndent(index, "", " ") // it is plain data
	s.add(hugoIndex, data)
	if err := s.commit(ctx); err != nil {
		return err
	}
	fmt.Fprintf(r.Log, "wrote %s with %v\n", hugoIndex, all)
	return nil
}
