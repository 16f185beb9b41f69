package main

import (
	"errors"
	"strings"

	"github.com/informerscope/informerscope/scenarios"
)

// This file is left out for a release that has no exercises.
func init() {
	parse = func(name, text string) (*scenarios.Lesson, error) {
		if !scenarios.IsExercise(text) {
			return scenarios.Parse(name, text)
		}
		x, err := scenarios.ParseExercise(name, text)
		if err != nil {
			return nil, err
		}
		if failures := x.Check(); len(failures) > 0 {
			return nil, errors.New(strings.Join(failures, "; "))
		}
		return x.Lesson, nil
	}
}
