package tell

import (
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

// FallbackVersion names the client-go versions of scenarios.FallbackEngine.
func FallbackVersion(lang string) string {
	return text.In(lang, "compare.version."+scenarios.FallbackEngine)
}

// WithVersion adds the client-go versions to a caption, if the scenario does not pass on the default engine.
func WithVersion(caption string, l *scenarios.Lesson, lang string) string {
	if caption == "" || !l.FellBack() {
		return caption
	}
	return caption + " (" + FallbackVersion(lang) + ")"
}
