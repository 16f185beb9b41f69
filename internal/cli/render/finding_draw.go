//go:build !js

package render

import (
	"strconv"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/cli/analyze"
	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/internal/screen/diagnosis/findingview"
)

func completeSelector(cmd *cobra.Command) { analyze.CompleteSelector(cmd) }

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
