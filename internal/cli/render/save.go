package render

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/cli/outfile"
	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/text"
)

// save writes a drawing where -o says, and prints its warnings and notes.
func (f *flags) save(cmd *cobra.Command, d *figure.Drawing) error {
	printAll(cmd, "warning:", d.Warnings)
	printAll(cmd, "note:", d.Notes)
	switch {
	case d.Doc != nil:
		return f.writeHTML(cmd, d.Name, d.Doc)
	case !f.all:
		return writeFiles(cmd, figure.File{Name: f.path(d.Name), Data: d.Files[0].Data})
	}
	// The steps go into a folder as 00.svg, or else beside each other as name-00.svg.
	for i, file := range d.Files {
		d.Files[i].Name = strings.TrimSuffix(f.out, filepath.Ext(f.out)) + "-" + file.Name
		if f.folder() {
			d.Files[i].Name = filepath.Join(f.out, file.Name)
		}
	}
	if err := writeFiles(cmd, d.Files...); err != nil {
		return err
	}
	fmt.Fprintf(cmd.ErrOrStderr(), "wrote %d images\n", len(d.Files))
	return nil
}

func printAll(cmd *cobra.Command, label string, lines []string) {
	for _, line := range lines {
		fmt.Fprintln(cmd.ErrOrStderr(), label, text.Visible(line))
	}
}

// path returns the one file to write. In a folder, it is named after the lesson.
func (f *flags) path(id string) string {
	if f.out != "-" && f.folder() {
		return filepath.Join(f.out, id+"."+f.Format)
	}
	return f.out
}

func figureFile(cmd *cobra.Command, name string) outfile.File {
	return outfile.File{Name: name, Kind: outfile.Figure, Mode: outfile.Public, Log: cmd.ErrOrStderr()}
}

// checkOutput fails before anything is drawn if -o names one figure, and an old file is in its way. The records of
// the output folder decide for posts.
func (f *flags) checkOutput(cmd *cobra.Command, args []string) error {
	if f.given("generator") || f.all {
		return nil
	}
	if err := figureFile(cmd, f.out).Check(); err != nil && !f.isPost(args[0]) {
		return err
	}
	return nil
}

// writeFiles writes all files or none. The name - is standard output.
func writeFiles(cmd *cobra.Command, files ...figure.File) error {
	if files[0].Name == "-" {
		_, err := cmd.OutOrStdout().Write(outfile.Sign(files[0].Data))
		return err
	}
	var batch outfile.Batch
	defer batch.Discard()
	for _, file := range files {
		err := makeFolder(cmd, filepath.Dir(file.Name))
		if err == nil {
			err = batch.WriteFile(figureFile(cmd, file.Name), outfile.Sign(file.Data))
		}
		if errors.Is(err, outfile.ErrInTheWay) {
			return err
		} else if err != nil {
			return notWritten(file.Name, err)
		}
	}
	return batch.Commit(cmd.Context())
}

// makeFolder creates a missing folder, and says so, because its name may be mistyped.
func makeFolder(cmd *cobra.Command, name string) error {
	if exists(name) {
		return nil
	}
	if err := os.MkdirAll(name, 0o755); err != nil {
		return err
	}
	fmt.Fprintf(cmd.ErrOrStderr(), "informerscope: created directory %s\n", text.Visible(name))
	return nil
}

// notWritten says why a file cannot be written.
func notWritten(name string, err error) error {
	if cause := errors.Unwrap(err); cause != nil {
		err = cause
	}
	return fmt.Errorf("%s cannot be written: %w: choose another file with -o", name, err)
}
