package play

import (
	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/cli/loadstudy"
)

// playLoad prints the answer of a load scenario.
func (f flags) playLoad(cmd *cobra.Command, p *teller, name, source string) error {
	if flag := f.flagForSteps(); flag != "" {
		return cli.Usagef("%s", p.say("loadplay.flag", "flag", flag, "file", name))
	}
	finished, err := loadstudy.Run(cmd, name, source, f.queue, p.lang)
	if err != nil {
		return err
	}
	p.loadAnswer(finished.File, finished.Study)
	return p.err
}

// flagForSteps returns a flag that is set and that needs a scenario with steps, or "".
func (f flags) flagForSteps() string {
	switch {
	case f.engine != "":
		return "--engine"
	case f.trace != "":
		return "--trace"
	case f.code.Func != "":
		return "--func"
	case f.code.On:
		return "--code"
	}
	return ""
}
