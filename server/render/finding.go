package render

import (
	"cmp"
	"strconv"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/cli/analyze"
	"github.com/informerscope/informerscope/internal/diagnosis/findingview"
	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/server/cli"
	"github.com/informerscope/informerscope/wasm/film"
)

// findingFlags select a finding of a recording or a watch.
type findingFlags struct {
	number          int
	process, source string
}

func (f *findingFlags) add(cmd *cobra.Command) {
	cmd.Flags().IntVar(&f.number, "finding", 0, "draw the finding of a recording or a watch with this `number`, as analyze numbers them")
	cmd.Flags().StringVar(&f.process, "process", "", "with --finding or --clip, use only the process with this folder `name`, program or pid")
	cmd.Flags().StringVar(&f.source, "source", "", "with --finding, read source lines from this `directory` (default: the current Go module, or none for HTML)")
	analyze.CompleteSelector(cmd)
}

// checkFinding rejects the flags that do not go with --finding, or that need it.
func (f *flags) checkFinding() error {
	if f.Anonymise && f.given("source") {
		return cli.Usagef("--source cannot be used with --anonymise, because source code cannot be anonymised")
	}
	if !f.given("finding") {
		return cmp.Or(f.reject("needs --finding or --clip", "process"), f.reject("needs --finding", "source"))
	}
	for _, name := range []string{"step", "all", "sheet", "layout", "view", "informer", "controller", "key", "engine", "queue", "columns", "code", "func", "line"} {
		if f.given(name) {
			return cli.Usagef("--%s cannot be used with --finding", name)
		}
	}
	return f.reject("cannot be used with --finding", "from", "to")
}

func (f *flags) renderFinding(cmd *cobra.Command, name string) error {
	found, code, err := analyze.Selector{Number: f.finding.number, Process: f.finding.process, Source: f.finding.source, Lang: f.Lang, Anonymise: f.Anonymise}.Finding(cmd, name)
	if err != nil {
		return err
	}
	view := &findingview.View{Finding: found, Steps: found.Steps(), Lang: f.Lang, Source: code}
	if f.Format == figure.HTML {
		if f.finding.source == "" { // the file is for publishing
			view.Source = nil
		}
		return f.writeHTML(cmd, "finding-"+strconv.Itoa(f.finding.number), view.Standalone(f.App()))
	}
	picture := view.Picture()
	shown := film.Picture{Shapes: picture.Shapes, W: picture.W, H: picture.H, Title: view.Finding.Headline, Desc: view.Finding.Detail}
	drawing, err := f.draw(cmd, figure.Source{Picture: &shown})
	if err != nil {
		return err
	}
	drawing.Name = "finding-" + strconv.Itoa(f.finding.number)
	return f.save(cmd, drawing)
}
