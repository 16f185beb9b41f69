package player

import "github.com/informerscope/informerscope/scenarios"

// Warnings returns the lines of the scenario that are valid but probably do not do what the author expects.
func (e *Editor) Warnings(lang string) []*scenarios.Error {
	if e.file == nil {
		return nil
	}
	return e.file.Warnings(lang)
}
