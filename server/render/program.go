package render

import (
	"fmt"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/figure/program"
	"github.com/informerscope/informerscope/internal/figure/program/figure"
	"github.com/informerscope/informerscope/server/cli"
)

// openProgram reads the recording of "informerscope run --figure", if name is its folder. Such a figure shows the
// program's source by default, in every format that has room for it.
func (f *flags) openProgram(name string) error {
	if f.block != nil || f.given("finding") || !program.IsRecording(name) {
		return nil
	}
	if f.anonymise {
		return cli.Usagef("--anonymise cannot be used with a program's figure, because its source cannot be anonymised: edit the names in the program instead")
	}
	if err := f.reject("does not apply to a program's figure", "engine", "queue", "informer", "controller", "key", "playable", "base"); err != nil {
		return err
	}
	recording, err := program.Read(name)
	if err != nil {
		return err
	}
	f.program, err = figure.New(recording)
	if !f.given("code") && !f.sheet {
		f.code.On = true
	}
	if err == nil && f.view != "" {
		err = f.program.Offers(f.view)
	}
	return err
}

// noteProgram prints what the author should know about a program's figure.
func (f *flags) noteProgram(cmd *cobra.Command) {
	for _, notice := range f.program.Notices(f.lang) {
		fmt.Fprintln(cmd.ErrOrStderr(), "note:", notice)
	}
}
