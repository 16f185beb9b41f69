package main

import "strings"

var classCalls = []string{"check $F/week3.md"}

// class lists what the app reads from a plan's file, and from the plan and the results that a browser stored.
func (c cli) class() (string, error) {
	stored, err := c.probe("class", c.files)
	if err != nil {
		return "", err
	}
	var facts strings.Builder
	facts.WriteString(stored)
	err = c.listExitCodes(&facts, classCalls)
	return facts.String(), err
}
