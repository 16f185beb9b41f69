package render

import (
	"io/fs"

	"github.com/informerscope/informerscope/internal/cli/posts"
)

// Blocks returns a renderer of a post's code blocks. web is as for Command, and fonts are the files of --font.
//
// Deprecated: Run [Command] instead.
func Blocks(web fs.FS, fonts ...string) posts.Renderer { return posts.NewRenderer(web, fonts) }
