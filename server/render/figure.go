package render

import (
	"cmp"
	"os"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/figure/export"
	"github.com/informerscope/informerscope/internal/figure/figures"
)

// openFigure lets the name of one of the gallery's figures stand for standard input, with the gallery's
// layout and first step as defaults.
func (f *flags) openFigure(cmd *cobra.Command, name string) (string, error) {
	figure, ok := figures.Find(name)
	if !ok || isFile(name) && f.block == nil || f.given("finding") {
		return name, nil
	}
	source, err := figure.Source(f.lang)
	f.figure = source
	f.from = cmp.Or(f.from, strconv.Itoa(figures.FirstStep))
	f.layout = cmp.Or(f.layout, export.FigureLayout)
	cmd.SetIn(strings.NewReader(source))
	return "-", err
}

// isFile reports whether name is a file. A folder such as client-go's workqueue does not hide a figure.
func isFile(name string) bool {
	info, err := os.Stat(name)
	return err == nil && !info.IsDir()
}
