package player

import (
	"github.com/informerscope/informerscope/internal/live/changes"
	"github.com/informerscope/informerscope/internal/ui/link"
)

// changesPage is the "Who changes what" screen, which has a model of its own.
const changesPage = link.ChangesPage

// Changes returns the diagnosis of kubectl output or a saved watch, and nil for any other file or no file.
func (f *File) Changes() *changes.Tracker {
	if f == nil || f.loaded == nil {
		return nil
	}
	return f.loaded.Changes
}

// IsWatch reports whether the file is kubectl output, a saved watch or a trace that carries one.
func (f *File) IsWatch() bool { return f != nil && f.watch != nil }

// Warnings returns the number of warnings in the diagnosis of a file.
func (f *File) Warnings() int {
	if !f.IsWatch() {
		return 0
	}
	return f.watch.Warnings
}

// opensAsChanges reports whether a file that the user chose opens on the "Who changes what" screen.
func (p *Player) opensAsChanges(f *File) bool {
	return f.IsWatch() && !f.watch.Diagram && (f.watch.Saved || f.watch.Findings > 0 || p.Hash.Page == changesPage)
}
