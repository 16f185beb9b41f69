package player

import (
	"github.com/informerscope/informerscope/internal/analysis/evidence"
	"github.com/informerscope/informerscope/internal/live/changes"
)

// changesPage is the "Who changes what" screen, which has a model of its own.
const changesPage = "changes"

// Warnings returns the number of warnings that the server has found in the resources that it follows.
func (l *Live) Warnings() int { return l.scope.Warnings }

// Changes returns the diagnosis of kubectl output or a saved watch, and nil for any other file or no file.
func (f *File) Changes() *changes.Tracker {
	if f == nil || f.loaded == nil {
		return nil
	}
	return f.loaded.Changes
}

// Warnings returns the number of warnings in the diagnosis of a file.
func (f *File) Warnings() int { return f.warnings }

func (f *File) countFindings(tracker *changes.Tracker) {
	for _, found := range tracker.Findings() {
		f.findings++
		if found.Severity == evidence.Warning {
			f.warnings++
		}
	}
}

// opensAsChanges reports whether a file that the user chose opens on the "Who changes what" screen.
func (p *Player) opensAsChanges(f *File) bool {
	return f.Changes() != nil && (f.loaded.Saved || f.findings > 0 || p.Hash.Page == changesPage)
}
