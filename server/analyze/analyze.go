// Package analyze provides the analyze, why and export commands.
package analyze

import (
	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/cli/analyze"
	"github.com/informerscope/informerscope/internal/cli/htmlreport"
)

// Commands returns the commands that read a recording.
func Commands() []*cobra.Command { return analyze.Commands(htmlreport.App{}) }
