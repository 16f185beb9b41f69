package render

import (
	"cmp"
	"errors"
	"io/fs"
	"slices"
	"strconv"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/analysis/explain"
	"github.com/informerscope/informerscope/internal/analysis/rules"
	"github.com/informerscope/informerscope/internal/input/load"
	"github.com/informerscope/informerscope/internal/input/segments"
	"github.com/informerscope/informerscope/internal/input/source"
	"github.com/informerscope/informerscope/internal/ui/findingview"
	"github.com/informerscope/informerscope/server/cli"
	"github.com/informerscope/informerscope/wasm/film"
)

// findingFlags select a finding of a recording.
type findingFlags struct {
	number          int
	process, source string
}

func (f *findingFlags) add(cmd *cobra.Command) {
	cmd.Flags().IntVar(&f.number, "finding", 0, "draw the finding of a recording with this `number`, as analyze numbers them")
	cmd.Flags().StringVar(&f.process, "process", "", "with --finding, use only the process with this folder `name`, program or pid")
	cmd.Flags().StringVar(&f.source, "source", "", "with --finding, read source lines from this `directory` (default: the current Go module)")
}

// checkFinding rejects the flags that do not go with --finding, or that need it.
func (f *flags) checkFinding() error {
	for _, name := range []string{"process", "source"} {
		if f.given(name) && !f.given("finding") {
			return cli.Usagef("--%s needs --finding", name)
		}
	}
	if !f.given("finding") {
		return nil
	}
	for _, name := range []string{"step", "all", "sheet", "layout", "view", "informer", "controller", "key", "engine", "queue", "columns"} {
		if f.given(name) {
			return cli.Usagef("--%s cannot be used with --finding", name)
		}
	}
	if slices.Contains(moving, f.format) {
		return cli.Usagef("--finding draws a still image: use -o with a .svg or .png file")
	}
	return nil
}

func (f *flags) renderFinding(cmd *cobra.Command, name string) error {
	view, err := f.finding.read(cmd, name, f.lang)
	if err != nil {
		return err
	}
	picture, d := view.Picture(), &drawer{f: f, stderr: cmd.ErrOrStderr()}
	err = d.write(cmd.OutOrStdout(), f.path("finding-"+strconv.Itoa(f.finding.number)),
		film.Picture{Shapes: picture.Shapes, W: picture.W, H: picture.H, Title: view.Finding.Headline, Desc: view.Finding.Detail})
	if d.fonts != nil && err == nil {
		warn(d.stderr, d.fonts.Missing())
	}
	return err
}

func (f *findingFlags) read(cmd *cobra.Command, name, lang string) (*findingview.View, error) {
	tree, err := source.Open(f.source)
	if err != nil {
		return nil, cli.Usagef("%v", err)
	}
	var rec *load.Recording
	if name == "-" {
		rec, err = load.Read(cmd.Context(), cmd.InOrStdin())
	} else {
		rec, err = load.Open(cmd.Context(), name, nil)
	}
	if errors.Is(err, fs.ErrNotExist) {
		return nil, cli.NotThere(name, err)
	} else if err != nil {
		return nil, errors.New(cli.Printable(err.Error()))
	}
	count := 0
	for _, file := range rec.Processes {
		if f.process != "" && !segments.IsNamed(file.Recorder.Process, file.Name, f.process) {
			continue
		}
		a := analysis.Of(file.Recorder)
		for _, found := range rules.Find(a) {
			if count++; count == f.number {
				said := explain.New(a, lang).Finding(found)
				return &findingview.View{Finding: &said, Steps: said.Steps(), Lang: lang, Source: tree.Lookup(file)}, nil
			}
		}
	}
	return nil, cli.Usagef("--finding %d: %s has %s; informerscope analyze lists them", f.number, cmp.Or(f.process, name), cli.Count(count, "finding"))
}
