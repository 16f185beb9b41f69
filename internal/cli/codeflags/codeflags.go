// Package codeflags has the flags with which render and play show the source of client-go.
package codeflags

import (
	"io/fs"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/codefigure"
	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/internal/listing/extract"
	"github.com/informerscope/informerscope/internal/listing/upstream"
)

// Flags holds --code, --func and --line.
type Flags struct{ figure.Code }

// Add adds --code, with its help, and --func.
func (f *Flags) Add(cmd *cobra.Command, help string) {
	cmd.Flags().BoolVar(&f.On, "code", false, help)
	cmd.Flags().StringVar(&f.Func, "func", "", "current or older `name` of the function to show, such as DeltaFIFO.Replace; implies --code")
	_ = cmd.RegisterFlagCompletionFunc("func", cobra.FixedCompletions(names(upstream.Funcs), cobra.ShellCompDirectiveNoFileComp))
}

func names(funcs []*upstream.Func) (all []string) {
	for _, f := range funcs {
		all = append(all, f.Name)
	}
	return all
}

// Switch returns the value of --code.
func (f *Flags) Switch(cmd *cobra.Command) figure.Switch {
	if !cmd.Flags().Changed("code") {
		return figure.Default
	}
	return figure.SwitchOf(f.On)
}

// Check validates the flags, and sets those that another implies.
func (f *Flags) Check(cmd *cobra.Command) (err error) {
	f.Code, err = figure.NewCode(f.Switch(cmd), f.Func, f.Line)
	return cli.AsUsage(err)
}

// Options returns the listings of a film, or nil without --code. It warns if their text is unavailable.
func (f *Flags) Options(cmd *cobra.Command, web fs.FS, shown *film.Film) *codefigure.Options {
	if !f.On {
		return nil
	}
	return f.Listings(extract.Library(cmd.Context(), web, cmd.ErrOrStderr()), shown)
}

// CheckSteps returns a usage error if no step of a range runs the function or the line.
func (f *Flags) CheckSteps(shown *film.Film, look film.Look, from, to int) error {
	return cli.AsUsage(f.Code.CheckSteps(shown, look, from, to))
}
