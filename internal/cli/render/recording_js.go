package render

import (
	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/cli/fullcommand"
)

// The npm package does not read recordings, because their reader links the cluster client.

func completeSelector(*cobra.Command) {}

func (f *flags) renderFinding(*cobra.Command, string) error { return fullcommand.Needed("--finding") }

func (f *flags) renderClip(*cobra.Command, string) error { return fullcommand.Needed("a clip") }
