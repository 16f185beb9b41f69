package main

import (
	"fmt"
	"os"
	"strings"
)

func readText(name string) (string, error) {
	data, err := os.ReadFile(name)
	return string(data), err
}

// broken compares two lists of facts, each a line "key" or "key<TAB>value". It returns a message
// for every released fact that is missing or has another value. New facts are compatible.
func broken(released, current string) []string {
	now := map[string]string{}
	for line := range strings.Lines(current) {
		key, value, _ := strings.Cut(strings.TrimSpace(line), "\t")
		now[key] = value
	}
	var messages []string
	for line := range strings.Lines(released) {
		key, want, _ := strings.Cut(strings.TrimSpace(line), "\t")
		if got, ok := now[key]; !ok {
			messages = append(messages, key+": removed")
		} else if got != want {
			messages = append(messages, fmt.Sprintf("%s: changed from %q to %q", key, want, got))
		}
	}
	return messages
}
