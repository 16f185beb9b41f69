package play

import (
	"os"
	"strings"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/figure/catalog"
)

// figureAsStdin lets the name of one of the gallery's figures stand for standard input, unless a file has that name.
func figureAsStdin(cmd *cobra.Command, name, lang string) (string, error) {
	figure, isFigure := catalog.Find(name)
	if info, err := os.Stat(name); !isFigure || err == nil && !info.IsDir() {
		return name, nil
	}
	source, err := figure.Source(lang)
	cmd.SetIn(strings.NewReader(source))
	return "-", err
}
