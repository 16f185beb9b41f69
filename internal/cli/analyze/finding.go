package analyze

import (
	"time"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/diagnosis/input/excerpt"
)

// Selector names a finding of a recording or a watch with the flags of analyze.
type Selector struct {
	Number                int
	Process, Source, Lang string
	Anonymise             bool
}

// CompleteSelector offers the findings and processes of the recording for the flags --finding and --process of cmd.
func CompleteSelector(cmd *cobra.Command) {
	for _, flag := range []string{"finding", "process"} {
		_ = cmd.RegisterFlagCompletionFunc(flag, fromRecording(flagNames[flag])) // the flags exist
	}
}

// Finding reads the input and returns the finding, with its source lines if there are any.
func (q Selector) Finding(cmd *cobra.Command, name string) (*evidence.Finding, excerpt.Lookup, error) {
	if err := checkFinding(cmd, q.Number); err != nil {
		return nil, nil, err
	}
	in := source{process: q.Process, codeDir: q.Source, anonymise: q.Anonymise, stuckAfter: time.Duration(analysis.DefaultStuckAfter), simulate: input.SimulateNone}
	in.Lang = q.Lang
	found, err := in.diagnose(cmd, name)
	if err != nil {
		return nil, nil, err
	}
	d := found.Document()
	section, index, err := d.Locate(q.Number)
	if err != nil {
		return nil, nil, cli.Usagef("%v", err)
	}
	return &d.Sections[section].Findings[index].Finding, d.Sections[section].Source, nil
}
