package render

import (
	"fmt"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/cli/outfile"
	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/program"
	programfigure "github.com/informerscope/informerscope/internal/figure/program/figure"
	"github.com/informerscope/informerscope/server/cli"
)

// openProgram reads the recording of "informerscope run --figure".
func (f *flags) openProgram(name string) (*programfigure.Figure, error) {
	if f.Anonymise {
		return nil, cli.Usagef("--anonymise cannot be used with a program's figure, because its source cannot be anonymised: edit the names in the program instead")
	}
	if err := f.reject("does not apply to a program's figure", "engine", "queue", "informer", "controller", "key", "playable", "base"); err != nil {
		return nil, err
	}
	recording, err := program.Read(name)
	if err != nil {
		return nil, err
	}
	return programfigure.New(recording)
}

// savesProgram reports whether "run --figure" names a file for a block, instead of a picture.
func (f *flags) savesProgram() bool { return outfile.HasExtension(f.out, program.SavedExtension) }

// checkSaving refuses a look, which the block chooses, and a file of the user's that only has the same extension.
func (f *flags) checkSaving() error {
	if f.given("theme") || f.Lang != "en" {
		return cli.Usagef("--lang and --theme do not apply to %s: set them in the block that names the file", cli.Value(f.out))
	}
	info, err := os.Stat(f.out)
	if err != nil { // writing reports any other error than a missing file
		return nil
	}
	if isOtherFile := info.Size() > 0 && !program.IsRecording(f.out); isOtherFile || info.IsDir() {
		return cli.Usagef("--figure %s would replace a file that is not a figure: choose another name", cli.Value(f.out))
	}
	return nil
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
	if err := outfile.WriteFile(cmd.Context(), f.out, 0o666, data); err != nil {
		return err
	}
	printAll(cmd, "note:", shown.Notices(f.Lang))
	name := filepath.Base(f.out)
	fmt.Fprintf(cmd.ErrOrStderr(), "Keep the file beside your post, and paste this block into the post.\n```%s\nfile: %s\n```\n", figure.Language, name)
	return nil
}
