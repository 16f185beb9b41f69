package stills

import (
	"os"
	"path/filepath"

	"github.com/informerscope/informerscope/internal/screen/home/demo"
	"github.com/informerscope/informerscope/internal/screen/tour"
	"github.com/informerscope/informerscope/scenarios"
)

// writeTour writes tour/STOP.SIZE.LANG.svg.
func writeTour(dir string) error {
	dir = filepath.Join(dir, tour.PageName)
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	for _, size := range []demo.Size{demo.Medium, demo.Tall} {
		for _, lang := range scenarios.Languages {
			for id, svg := range tour.Previews(size, lang) {
				if err := os.WriteFile(filepath.Join(dir, id+"."+size.Name+"."+lang+".svg"), []byte(svg), 0o644); err != nil {
					return err
				}
			}
		}
	}
	return nil
}
