package check

import (
	"context"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/cli/outfile"
	"github.com/informerscope/informerscope/internal/cli/posts"
	"github.com/informerscope/informerscope/internal/figure/post"
	"github.com/informerscope/informerscope/scenarios"
)

// maxScripts bounds what one folder may hold.
const maxScripts = 10_000

// subject is a file or a block of a post.
type subject struct {
	name  string
	page  posts.Page
	block *post.Block
	plan  string // a file that must also run as a class plan
	err   error  // of posts that cannot be read
}

// gather turns the arguments of a command into subjects: a folder stands for the
// scenarios and posts in it and below it; - is standard input.
func (f flags) gather(args []string, warnings io.Writer) ([]subject, error) {
	var subjects []subject
	for _, arg := range args {
		info, err := os.Stat(arg)
		if arg == "-" || err == nil && !info.IsDir() || err != nil && scenarios.Find(arg) != nil {
			subjects = append(subjects, f.subjectsOfFile(arg, warnings)...)
			continue
		}
		if err != nil {
			return nil, cli.NotThere(arg, err)
		}
		before := len(subjects)
		err = filepath.WalkDir(arg, func(name string, d fs.DirEntry, err error) error {
			if err != nil {
				return err
			}
			if !d.IsDir() && strings.HasSuffix(name, cli.Extension) {
				subjects = append(subjects, subject{name: name})
			}
			if len(subjects) > maxScripts {
				return fmt.Errorf("more than %d scenarios", maxScripts)
			}
			return nil
		})
		if err != nil {
			return nil, fmt.Errorf("%s: %w", arg, err)
		}
		subjects = append(subjects, blocksIn(arg, warnings)...)
		if len(subjects) == before {
			return nil, fmt.Errorf("%s: no scenarios in this directory: expected files that end in %s, or posts with informerscope code blocks", arg, cli.Extension)
		}
	}
	return subjects, nil
}

// replace writes a file aside and moves it into its place, so that it is never half there. A
// link keeps leading to the file it leads to.
func replace(name, text string) error {
	name, err := filepath.EvalSymlinks(name)
	if err != nil {
		return cli.NotThere(name, err)
	}
	info, err := os.Stat(name)
	if err != nil {
		return cli.NotThere(name, err)
	}
	if !info.Mode().IsRegular() {
		return fmt.Errorf("%s cannot be updated because it is not a regular file", name)
	}
	return outfile.WriteFile(context.Background(), name, outfile.Public, []byte(text))
}
