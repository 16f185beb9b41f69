// Package lessonpath lets commands name a lesson of the repository as scenarios/ID.iq.
package lessonpath

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
)

// Resolve returns scenarios/lessons/ID.iq for scenarios/ID.iq, if only the former exists. It returns any
// other name unchanged.
func Resolve(name string) string {
	if _, err := os.Lstat(name); filepath.Ext(name) != ".iq" || !errors.Is(err, fs.ErrNotExist) {
		return name
	}
	dir, file := filepath.Split(name)
	if absolute, err := filepath.Abs(dir); err != nil || filepath.Base(absolute) != "scenarios" {
		return name
	}
	lesson := filepath.Join(dir, "lessons", file)
	if _, err := os.Stat(lesson); err != nil {
		return name
	}
	return lesson
}
