package main

import (
	"fmt"
	"regexp"
	"strings"
)

var (
	flagLine    = regexp.MustCompile(`(?m)^  (?:(-\w), |    )(--[\w-]+)(?:\[=true\|false\])?( \S+)?  .*$`)
	flagDefault = regexp.MustCompile(`\(default ([^()]+)\)$`)
	commandLine = regexp.MustCompile(`(?m)^([a-z][\w-]*)\t`)
)

// unlisted are the commands that shell completion does not offer at the top level.
var unlisted = []string{"completion bash", "completion fish", "completion powershell", "completion zsh"}

// commands lists the commands and their flags.
func (c cli) commands() (string, error) {
	completions, err := c.callWith(nil, "", "__complete", "")
	if err != nil {
		return "", err
	}
	names := append([]string{""}, unlisted...)
	for _, m := range commandLine.FindAllStringSubmatch(completions, -1) {
		names = append(names, m[1])
	}
	var facts strings.Builder
	for _, name := range names {
		help, err := c.call(nil, name+" --help")
		if err != nil {
			return "", err
		}
		command := strings.TrimSpace("informerscope " + name)
		if !strings.Contains(help, "Usage:\n  "+command) {
			continue // An unknown command prints its parent's help.
		}
		fmt.Fprintln(&facts, command)
		for _, m := range flagLine.FindAllStringSubmatch(help, -1) {
			kind := "switch"
			if m[3] != "" {
				kind = "value"
			}
			if d := flagDefault.FindStringSubmatch(m[0]); d != nil {
				kind += ", default " + d[1]
			}
			fmt.Fprintf(&facts, "%s %s\t%s\n", command, m[2], kind)
			if m[1] != "" {
				fmt.Fprintf(&facts, "%s %s\t%s\n", command, m[1], m[2])
			}
		}
	}
	return facts.String(), nil
}
