package command

import (
	"context"
	"fmt"
	"io"
	"io/fs"
	"sync"

	"github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/listing/extract"
	"github.com/informerscope/informerscope/internal/site/apparchive"
	"github.com/spf13/cobra"
)

// webApp is the file system of the web app. If the binary does not include the built files, they
// are built when a command first opens a file, which is after the command has checked its flags.
type webApp struct {
	embedded fs.FS
	build    func(ctx context.Context, progress io.Writer) (archive []byte, err error)

	running *cobra.Command
	once    sync.Once
	files   fs.FS
	err     error

	listingsOnce sync.Once
	listings     []byte
}

// neededBy changes cmd to show the progress of the build and to return its error.
func (w *webApp) neededBy(cmd *cobra.Command) *cobra.Command {
	run := cmd.RunE
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		w.running = cmd
		err := run(cmd, args)
		if w.err == nil {
			return err
		}
		canSkipViewer, _ := cmd.Flags().GetBool("serve") // false if the command has no such flag
		if canSkipViewer && cmd.Context().Err() == nil {
			return fmt.Errorf("%w\nTo get the report in the terminal without the web app, add --serve=false", w.err)
		}
		return w.err
	}
	return cmd
}

func (w *webApp) load() {
	if _, err := fs.Stat(w.embedded, apparchive.Wasm); err == nil {
		w.files = w.embedded
		return
	}
	var archive []byte
	if archive, w.err = w.build(w.running.Context(), w.running.ErrOrStderr()); w.err == nil {
		w.files = apparchive.Mount(w.embedded, archive)
	}
}

// Open implements fs.FS.
func (w *webApp) Open(name string) (fs.File, error) {
	if w.once.Do(w.load); w.err != nil {
		return nil, w.err
	}
	if name == listing.File {
		return w.openListings()
	}
	return w.files.Open(name)
}

// openListings completes the listings on their first use. The web app of a release tag lacks their text.
func (w *webApp) openListings() (fs.File, error) {
	info, err := fs.Stat(w.files, listing.File)
	if err != nil {
		return nil, err
	}
	w.listingsOnce.Do(func() {
		w.listings = []byte(extract.File(w.running.Context(), w.files, w.running.ErrOrStderr()))
	})
	return apparchive.NewFile(w.listings, info), nil
}

// Stat implements fs.StatFS, so that checking for a file does not decompress it.
func (w *webApp) Stat(name string) (fs.FileInfo, error) {
	if w.once.Do(w.load); w.err != nil {
		return nil, w.err
	}
	return fs.Stat(w.files, name)
}

// unbuilt is the folder web as the binary has it, for a command that needs the built app only for some of its work.
type unbuilt struct {
	fs.FS
	app *webApp
}

// Built returns the folder with the built app, and shows the progress of a build as cmd's.
func (u unbuilt) Built(cmd *cobra.Command) (fs.FS, error) {
	u.app.running = cmd
	u.app.once.Do(u.app.load)
	return u.app.files, u.app.err
}
