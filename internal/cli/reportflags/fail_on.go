package reportflags

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/report"
	"github.com/informerscope/informerscope/internal/text/suggest"
)

// FailOn holds --fail-on.
type FailOn struct {
	Kinds []string
	known []string
}

// Register adds the flag to cmd. It takes the kinds and "all".
func (f *FailOn) Register(cmd *cobra.Command, kinds []string) {
	f.known = append([]string{"all"}, kinds...)
	help := "exit with status 1 if there is a warning of these `kinds`, or of any kind with \"all\""
	if slices.Contains(kinds, report.Unchecked) {
		help += `; "unchecked" fails if no reconcile was recorded or --provoke injected nothing`
	}
	cmd.Flags().StringSliceVar(&f.Kinds, "fail-on", nil, help)
	_ = cmd.RegisterFlagCompletionFunc("fail-on", cobra.FixedCompletions(f.known, cobra.ShellCompDirectiveNoFileComp)) // the flag exists
}

// IsEmpty reports whether the flag was given without a kind, as an unset shell variable does.
func (f *FailOn) IsEmpty(cmd *cobra.Command) bool {
	return len(f.Kinds) == 0 && cmd.Flags().Changed("fail-on")
}

// Check trims the kinds, and returns a usage error for an unknown one.
func (f *FailOn) Check() error {
	for i, kind := range f.Kinds {
		kind = strings.TrimSpace(kind)
		if !slices.Contains(f.known, kind) {
			return cli.Usagef("--fail-on %q: expected %s%s", kind, strings.Join(f.known, ", "), suggest.Near(kind, f.known))
		}
		f.Kinds[i] = kind
	}
	return nil
}
