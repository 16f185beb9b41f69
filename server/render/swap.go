package render

import (
	"fmt"
	"path/filepath"
	"strings"

	"github.com/informerscope/informerscope/wasm/film"
)

// writeSwaps writes the comparisons of step n, if --swaps is set. For the step's file 4.png, they are 4-01.png
// and so on.
func (d *drawer) writeSwaps(name string, shown *film.Film, n int, look film.Look) error {
	if !d.f.swaps {
		return nil
	}
	extension := filepath.Ext(name)
	for i := range shown.Swaps(n, look) {
		look.Swap = i + 1
		file := fmt.Sprintf("%s-%02d%s", strings.TrimSuffix(name, extension), look.Swap, extension)
		if err := d.write(nil, file, shown.Frame(n, look)); err != nil {
			return err
		}
	}
	return nil
}
