package render

import (
	"bytes"
	"context"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/informerscope/informerscope/internal/cli/posts"
	"github.com/informerscope/informerscope/internal/figure/standalone"
)

// Blocks returns the renderer of a post's code blocks, for the commands check and site. web is as for Command,
// and fonts are the files of --font.
func Blocks(web fs.FS, fonts ...string) posts.Renderer {
	return posts.Renderer{
		Run: func(ctx context.Context, argument string, stdin []byte, values map[string]string) (posts.Output, error) {
			f := &flags{web: web, block: &posts.Output{}}
			cmd := f.command()
			f.out, f.fonts, f.given = "-", fonts, cmd.Flags().Changed
			for _, name := range slices.Sorted(maps.Keys(values)) {
				if cmd.Flags().Set(name, values[name]) != nil { // the reader of blocks has checked the switches
					return *f.block, fmt.Errorf("--%s %q: expected a number without a unit", name, values[name])
				}
			}
			var stdout, stderr bytes.Buffer
			cmd.SetContext(ctx)
			cmd.SetIn(bytes.NewReader(stdin))
			cmd.SetOut(&stdout)
			cmd.SetErr(&stderr)
			err := f.render(cmd, argument)
			f.block.Image, f.block.Warnings = stdout.Bytes(), warningsIn(stderr.String())
			return *f.block, err
		},
		Player: sync.OnceValues(func() (standalone.File, error) {
			assets, err := standalone.ReadAssets(web)
			return assets.Player(), err
		}),
	}
}

// warningsIn returns the warnings that render printed, without its notes and progress.
func warningsIn(stderr string) (warnings []string) {
	for line := range strings.SplitSeq(stderr, "\n") {
		if kind, warning, _ := strings.Cut(line, ": "); kind == "warning" || kind == "informerscope" {
			warnings = append(warnings, warning)
		}
	}
	return warnings
}
