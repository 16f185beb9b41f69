package main

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"io"
	"os"
	"strings"
)

// writeFixture writes a file, compressed if its name ends in ".gz".
func writeFixture(name, text string) error {
	if !strings.HasSuffix(name, ".gz") {
		return os.WriteFile(name, []byte(text), 0o644)
	}
	var b bytes.Buffer
	z := gzip.NewWriter(&b)
	if _, err := io.WriteString(z, text); err != nil {
		return err
	}
	if err := z.Close(); err != nil {
		return err
	}
	return os.WriteFile(name, b.Bytes(), 0o644)
}

// readFixture reads a file that writeFixture wrote.
func readFixture(name string) (string, error) {
	data, err := os.ReadFile(name)
	if err != nil || !strings.HasSuffix(name, ".gz") {
		return string(data), err
	}
	z, err := gzip.NewReader(bytes.NewReader(data))
	if err != nil {
		return "", fmt.Errorf("%s: %w", name, err)
	}
	data, err = io.ReadAll(z)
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
