package posts

import (
	"context"
	"errors"
	"fmt"
	"runtime/debug"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/text"
)

// pollInterval is the pause between two checks for changes. Polling also works in containers and on network drives.
const pollInterval = 300 * time.Millisecond

// Watch calls render now and after each change of a post or of a file that it reads, until ctx ends.
// It prints the errors of render and continues, except after a mistake on the command line.
func (r *Run) Watch(ctx context.Context, in *Folder, render func() error) error {
	fmt.Fprintf(r.Log, "watching %s; press Ctrl+C to stop\n", text.Visible(in.name))
	for ctx.Err() == nil {
		clear(in.files)
		err := render()
		if errors.As(err, new(cli.UsageError)) && !errors.As(err, new(*overwriteError)) {
			return err
		}
		if err != nil && ctx.Err() == nil {
			for line := range strings.SplitSeq(err.Error(), "\n") {
				fmt.Fprintln(r.Log, text.Visible(line))
			}
		}
		debug.FreeOSMemory() // the command may now wait for hours
		in.awaitChange(ctx)
	}
	return nil
}

func (f *Folder) awaitChange(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-time.After(pollInterval):
		}
		if f.hasChanged() {
			return
		}
	}
}

func (f *Folder) hasChanged() bool {
	for name, was := range f.files {
		if stamp(f.path(name)) != was {
			return true
		}
	}
	paths, err := f.list()
	return err == nil && !slices.Equal(paths, f.listed)
}
