// Package loadscript has what the commands share about load scenarios.
package loadscript

import (
	"errors"

	"github.com/informerscope/informerscope/core/load/loadfile"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/text"
)

// Read returns a load scenario, or its problem in a language.
func Read(name, source, lang string) (loadfile.File, error) {
	file, problem := loadfile.Read(name, source)
	if problem != nil {
		return file, errors.New(problem.Say(text.For(lang).Text))
	}
	return file, nil
}

// NoStepsError reports a load scenario where a scenario with steps was expected. It keeps the text for the commands
// that accept both, because a pipe can be read only once.
type NoStepsError struct {
	Name, Text string
	Lang       string // of the message
}

func (e *NoStepsError) Error() string {
	argument := e.Name
	if argument == "stdin" {
		argument = "-"
	}
	return text.In(e.Lang, "loadplay.no-steps", "file", e.Name, "command", evidence.Command("play", argument))
}
