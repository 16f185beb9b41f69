package command

import (
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/ui/link"
)

// takesRecording lists the commands whose first argument can be a recording.
const takesRecording = "analyze why export open play render"

// withSample adds the built-in recording to the completions of the first argument. A nil complete offers files.
func withSample(complete cobra.CompletionFunc) cobra.CompletionFunc {
	if complete == nil {
		complete = cobra.FixedCompletions(nil, cobra.ShellCompDirectiveDefault)
	}
	return func(cmd *cobra.Command, args []string, start string) ([]string, cobra.ShellCompDirective) {
		found, directive := complete(cmd, args, start)
		if len(args) > 0 || !strings.HasPrefix(link.Sample, start) {
			return found, directive
		}
		const candidate = link.Sample + "\tbuilt-in recording"
		switch {
		case directive&cobra.ShellCompDirectiveNoFileComp != 0:
			return append(found, candidate), directive
		case hasFileWithPrefix(start): // a shell offers files only if there is no other candidate
			return found, directive
		}
		return []string{candidate}, cobra.ShellCompDirectiveNoFileComp
	}
}

func hasFileWithPrefix(prefix string) bool {
	entries, _ := os.ReadDir(".") // a shell finds no files in an unreadable directory either
	return slices.ContainsFunc(entries, func(e os.DirEntry) bool { return strings.HasPrefix(e.Name(), prefix) })
}
