package main

import (
	"bytes"
	"fmt"
	"regexp"
	"strings"
)

// clipGroups are the clips whose results are recorded. The first flags of a group are the control for the others.
var clipGroups = []struct {
	command string
	flags   []string
}{
	{"$F/trace.jsonl --format svg", []string{
		"--clip 1s..2s", "--clip 1..2", "--clip 0:01..0:02.0", "--clip 1000ms-2s", "--clip 1s..", "--clip ..2s", "--clip ..",
	}},
	{"$F/trace.jsonl --clip 1s..2s --format svg", []string{
		"", "--speed auto", "--speed 0.1", "--narrate auto", "--narrate off", "--theme dark", "--theme auto", "--lang zh", "--layout phone", "--anonymise",
	}},
	{"$F/trace.jsonl --clip 1s..2s", []string{"--format html", "--format html --speed 2x"}},
	{"$F/trace.jsonl --clip 1s..2s --speed 4 --format gif", []string{"--width 160", "--width 200"}},
	{"$F/recording.jsonl.gz --clip 5s..6s --speed 1 --format svg", []string{
		"--controller website", "--controller website --process operator", "--controller pool", "--controller pool --informer Pod",
	}},
	{"sample --format svg", []string{"--clip 2s..8s --speed 10", "--finding 1 --animate --speed 10"}},
	{"$F/pods.json --format svg", []string{"--clip .."}},
}

var clipCalls = []string{
	"--clip 1s..2s -o $T/clip.html", "--clip 1s..2s -o $T/clip.png", "--clip 2s..1s -o $T/clip.svg", "--clip 2s -o $T/clip.svg",
	"--clip 1h.. -o $T/clip.svg", "--clip .. --speed 0 -o $T/clip.svg", "--clip .. --speed 0.001 -o $T/clip.svg",
	"--clip .. --narrate unknown -o $T/clip.svg", "--clip .. --from 1 -o $T/clip.svg", "--clip .. --controller unknown -o $T/clip.svg",
	"--speed 2 -o $T/clip.svg",
}

// otherFile matches a reference that a browser would follow out of an SVG or HTML file.
var otherFile = regexp.MustCompile(`\b(?:src|href)="(?:https?:|[\w./-]+")`)

// clips lists the format of each clip, whether its flags change it, and the exit codes for clips.
func (c cli) clips() (string, error) {
	var facts strings.Builder
	for _, group := range clipGroups {
		var control []byte
		for i, flags := range group.flags {
			line := strings.TrimSpace("render " + group.command + " " + flags)
			out, err := c.call(nil, line+" -o -")
			if err != nil {
				return "", err
			}
			clip := []byte(out)
			traits := append([]string{formatOf(clip)}, authorsWords(out)...)
			if otherFile.Match(clip) {
				traits = append(traits, "needs another file")
			}
			if i == 0 {
				control = clip
			} else if bytes.Equal(clip, control) {
				traits = append(traits, "the same file as the first")
			}
			fmt.Fprintf(&facts, "%s\t%s\n", line, strings.Join(traits, ", "))
		}
	}
	lines := []string{"render workqueue --clip .. -o $T/clip.svg", "render $F/missing.jsonl --clip .. -o $T/clip.svg"}
	for _, flags := range clipCalls {
		lines = append(lines, "render $F/trace.jsonl "+flags)
	}
	err := c.listExitCodes(&facts, lines)
	return facts.String(), err
}
