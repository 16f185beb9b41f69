// Package codeflags has the flags with which render and play show the source of client-go.
package codeflags

import (
	"cmp"
	"io/fs"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/figure/codefigure"
	"github.com/informerscope/informerscope/internal/suggest"
	"github.com/informerscope/informerscope/internal/upstream"
	"github.com/informerscope/informerscope/internal/upstream/extract"
	"github.com/informerscope/informerscope/internal/upstream/listing"
	"github.com/informerscope/informerscope/server/cli"
	"github.com/informerscope/informerscope/wasm/film"
)

// Flags holds --code, --func and --line.
type Flags struct {
	On         bool
	Func, Line string
}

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

// errorf returns a usage error about the flag that names the function.
func (f *Flags) errorf(format string, args ...any) error {
	flag := "--func"
	if f.Line != "" {
		flag = "--line"
	}
	return cli.Usagef(flag+" %s: "+format, append([]any{cli.Value(cmp.Or(f.Line, f.Func))}, args...)...)
}

// Check validates the flags, and sets those that another implies.
func (f *Flags) Check(cmd *cobra.Command) error {
	switch {
	case f.Func == "" && f.Line == "":
		return nil
	case f.Func != "" && f.Line != "":
		return cli.Usagef("--func and --line cannot be used together")
	case cmd.Flags().Changed("code") && !f.On:
		return f.errorf("cannot be used with --code=false")
	}
	f.On = true
	if f.Line != "" {
		return f.checkLine()
	}
	return f.checkFunc()
}

func (f *Flags) checkFunc() error {
	if upstream.Find(f.Func) != nil {
		return nil
	}
	var known []string
	for _, function := range upstream.Funcs {
		for _, name := range function.Names() {
			known = append(known, name, upstream.Short(name))
		}
	}
	return f.errorf("unknown function%s", cmp.Or(suggest.Near(f.Func, known), "; use a name such as Typed.Add, or --code to see which functions run"))
}

func (f *Flags) checkLine() error {
	f.Line = strings.ReplaceAll(f.Line, "：", ":")
	name, rest, _ := strings.Cut(f.Line, ":")
	cited, _, _ := strings.Cut(rest, ":")
	number, _, hasVersion := strings.Cut(cited, "@")
	if _, err := strconv.Atoi(number); err != nil {
		return f.errorf("expected a function and a line, such as Typed.Add:245")
	}
	f.Func = name
	_, _, err := upstream.Locate(upstream.Find(name), cited)
	if err == nil {
		return nil
	}
	if hasVersion {
		return cmp.Or(f.checkFunc(), f.errorf("%v", err))
	}
	var ranges []string
	for _, function := range upstream.Find(name) {
		ranges = append(ranges, function.Name+" has lines "+strconv.Itoa(function.First)+" to "+strconv.Itoa(function.Last)+" in "+function.Module().String())
	}
	return cmp.Or(f.checkFunc(), f.errorf("%s", strings.Join(ranges, "; ")))
}

// Options returns the listings of a film, or nil without --code. It warns if their text is unavailable.
func (f *Flags) Options(cmd *cobra.Command, web fs.FS, shown *film.Film) *codefigure.Options {
	if !f.On {
		return nil
	}
	options := &codefigure.Options{Library: extract.Library(cmd.Context(), web, cmd.ErrOrStderr()), Author: shown.Run.Author, Func: f.Func, Line: f.Line}
	if program := shown.Lesson.Program(); program != nil {
		options.Controller = func(at trace.Frame, lang string) (listing.Listing, bool) { return ownListing(program, at, lang) }
	}
	return options
}

// Step returns the step for an image of the function or the line: the last one with an author's note on the
// function, or else the usual one, or else the last one that runs it.
func (f *Flags) Step(shown *film.Film, look film.Look, usual int) (int, error) {
	if f.Func == "" {
		return usual, nil
	}
	steps := stepsThatRun(shown, look)
	if steps == nil {
		return 0, f.neverRuns(shown, look)
	}
	shared := len(shown.Run.Author(-1, look.Lang).Notes)
	isAboutFunc := func(note upstream.Note) bool { return slices.Contains(upstream.Find(f.Func), note.Func) }
	for _, n := range slices.Backward(steps) {
		if slices.ContainsFunc(shown.Run.Author(n, look.Lang).Notes[shared:], isAboutFunc) {
			return n, nil
		}
	}
	if slices.Contains(steps, usual) {
		return usual, nil
	}
	return steps[len(steps)-1], nil
}

// CheckSteps returns an error if no step of a range runs the function or the line.
func (f *Flags) CheckSteps(shown *film.Film, look film.Look, from, to int) error {
	if f.Func == "" {
		return nil
	}
	steps := stepsThatRun(shown, look)
	switch {
	case steps == nil:
		return f.neverRuns(shown, look)
	case slices.ContainsFunc(steps, func(n int) bool { return from <= n && n <= to }):
		return nil
	case from == to:
		return f.errorf("it does not run in step %d; these steps run it: %s", from, list(steps))
	}
	return f.errorf("it does not run in steps %d to %d; these steps run it: %s", from, to, list(steps))
}
