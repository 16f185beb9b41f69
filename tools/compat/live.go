package main

import (
	"path/filepath"
	"strings"
)

// liveTraces are the traces in live.zip: Live's downloads of three kinds and of one, and a file of "record".
var liveTraces = []string{"chain.jsonl", "pods.jsonl", "record.jsonl"}

// live lists the events of each trace, what its attachments restore of the Live view, and its exit codes.
func (c cli) live() (string, error) {
	var facts strings.Builder
	var paths, calls []string
	for _, name := range liveTraces {
		paths = append(paths, filepath.Join(c.files, name))
		calls = append(calls, "play $F/"+name, "render $F/"+name+" --clip .. --speed 100 -o $T/"+name+".svg")
	}
	for _, probe := range []string{"recordings", "live"} {
		out, err := c.probe(probe, paths...)
		if err != nil {
			return "", err
		}
		facts.WriteString(out)
	}
	err := c.listExitCodes(&facts, calls)
	return facts.String(), err
}
