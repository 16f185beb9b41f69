package render

import (
	"fmt"
	"path/filepath"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/cli/outfile"
	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/program"
	"github.com/informerscope/informerscope/internal/figure/programfigure"
	"github.com/informerscope/informerscope/internal/listing/extract"
)

// openProgram reads the recording of "informerscope run --figure".
func (f *flags) openProgram(name string) (*programfigure.Figure, error) {
	if f.Anonymise {
		return nil, cli.Usagef("--anonymise cannot be used with a program's figure, because its source cannot be anonymised: edit the names in the program instead")
	}
	if err := f.reject("does not apply to a program's figure", "engine", "queue", "informer", "controller", "playable", "base"); err != nil {
		return nil, err
	}
	recording, err := program.Read(name)
	if err != nil {
		return nil, err
	}
	shown, err := programfigure.New(recording)
	if err == nil {
		shown.FindPatch(extract.Patch)
	}
	return shown, err
}

// savesProgram reports whether "run --figure" names a file for a block, instead of a picture.
func (f *flags) savesProgram() bool { return outfile.HasExtension(f.out, program.SavedExtension) }

// checkSaving refuses a look, which the block chooses, and a file of the user's that only has the same extension.
func (f *flags) checkSaving(cmd *cobra.Command) error {
	if f.given("theme") || f.Lang != "en" {
		return cli.Usagef("--lang and --theme do not apply to %s: set them in the block that names the file", cli.Value(f.out))
	}
	if err := f.reject("does not apply to "+cli.Value(f.out)+": set it in the block that names the file", "view", "key", "lanes"); err != nil {
		return err
	}
	if f.folder() {
		return cli.Usagef("--figure %s is a folder: choose another name", cli.Value(f.out))
	}
	return f.savedFile(cmd).Check()
}

func (f *flags) savedFile(cmd *cobra.Command) outfile.File {
	return outfile.File{Name: f.out, Kind: outfile.SavedFigure, Mode: outfile.Public, Log: cmd.ErrOrStderr()}
}

// saveProgram writes what a block needs of the recording in dir.
func (f *flags) saveProgram(cmd *cobra.Command, dir string) error {
	shown, err := f.openProgram(dir)
	if err != nil {
		return err
	}
	data, err := shown.Saved()
	if err != nil {
		return err
	}
	if err := f.savedFile(cmd).Save(cmd.Context(), data); err != nil {
		return err
	}
	printAll(cmd, "note:", shown.Notices(f.Lang))
	name := filepath.Base(f.out)
	fmt.Fprintf(cmd.ErrOrStderr(), "Keep the file beside your post, and paste this block into the post.\n```%s\nfile: %s\n```\n", figure.Language, name)
	return nil
}
