//go:build ondemand

package catalog

import (
	"embed"

	"github.com/informerscope/informerscope/internal/text/ondemand"
	"github.com/informerscope/informerscope/scenarios"
)

//go:embed scenarios/*.iq
var files embed.FS

// readTranslation returns a file of the folder scenarios, or "" until the translations arrive.
func readTranslation(name string) (string, error) {
	content, _ := ondemand.Translations.Read("internal/figure/catalog/" + name)
	return content, nil
}

func init() {
	// A figure that is open keeps its scenario, which therefore gets the translation in place.
	ondemand.Translations.OnLoad(func() {
		for _, f := range All {
			if l, ok := parsed.Load(f.ID); ok {
				_ = f.translate(l.(*scenarios.Lesson)) // a test loads every figure
			}
		}
	})
}
