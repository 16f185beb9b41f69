package check

import (
	"fmt"
	"io"
	"strings"

	"github.com/informerscope/informerscope/internal/cli/loadscript"
	"github.com/informerscope/informerscope/internal/load"
	"github.com/informerscope/informerscope/server/cli"
	"github.com/informerscope/informerscope/wasm/text"
)

// checkLoad validates a load scenario. It does not run the scenario, which has no assertions.
func (f flags) checkLoad(s cli.Script, out, stdout io.Writer) error {
	file, err := loadscript.Read(s.Name, s.Text, "en")
	if err != nil {
		return err
	}
	if !f.quiet {
		objects := cli.Count(file.Settings.Objects, "object")
		fmt.Fprintf(out, "ok    %s  a valid load scenario with %s\n", text.Visible(s.Name), objects)
	}
	if f.update && s.Path == "" {
		_, err = io.WriteString(stdout, s.Text)
	}
	return err
}

// loadLines lists the keys of a load scenario, with their values and defaults.
func loadLines() string {
	var questions []string
	for _, q := range load.Questions {
		questions = append(questions, q.Name)
	}
	var b strings.Builder
	helpRow(&b, "load", strings.Join(questions, ", ")+" (required)")
	defaults := load.Defaults()
	for _, f := range load.Fields {
		values := strings.Join(f.Choices, ", ")
		if f.Kind() != load.Choice {
			values = f.Format(f.Min) + " to " + f.Format(f.Max)
		}
		if f.Word != "" {
			values += ", or " + f.Word
		}
		helpRow(&b, f.Name, values+" (default: "+f.Get(&defaults)+")")
	}
	return b.String()
}
