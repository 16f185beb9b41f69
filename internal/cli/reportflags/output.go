package reportflags

import (
	"io"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/cli/terminal"
)

var (
	// kubectlFormats are the values of kubectl's -o, some of which take a template after "=".
	kubectlFormats = strings.Fields(`json yaml kyaml wide name jsonpath jsonpath-as-json jsonpath-file go-template
		go-template-file template templatefile custom-columns custom-columns-file`)
	ownFormats = []string{Text, Markdown, GitHub, "html", "perfetto", "jsonl"}
)

// IsKubectlFormat reports whether kubectl takes a value of -o for a format.
func IsKubectlFormat(value string) bool {
	format, _, _ := strings.Cut(value, "=")
	return slices.Contains(kubectlFormats, format)
}

// WarnIfFormat warns if the path that -o names was probably meant as a format.
func WarnIfFormat(stderr io.Writer, path string) {
	if IsKubectlFormat(path) || slices.Contains(ownFormats, path) {
		terminal.Warn(stderr, "-o takes a path here, not a format, so the output goes to ./"+path)
	}
}
