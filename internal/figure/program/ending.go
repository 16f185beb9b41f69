package program

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// The ways in which a run ends, other than with success.
const (
	Panicked    = "panic"
	Deadlocked  = "deadlock"
	Interrupted = "interrupt"
	Failed      = "failure"
)

// Ending says how a run ended. The zero value is a success.
type Ending struct {
	Kind string `json:"kind"`
	// Message is that of a panic in Go's runtime. The program's own messages are left out, because they can quote
	// a Secret.
	Message string `json:"message,omitempty"`
	Site    *Site  `json:"site,omitempty"` // where the program panicked, or where its first goroutine is blocked
}

var (
	runtimePanic   = regexp.MustCompile(`^panic: ((?:runtime error|interface conversion): .*?|assignment to entry in nil map|(?:send on|close of) closed channel)(?: \[recovered.*)?\n`)
	firstGoroutine = regexp.MustCompile(`(?m)^goroutine \d+ .*?\[([^],]+)`)
	stackLine      = regexp.MustCompile(`(?m)^\t(.+\.go):(\d+)`)
)

// readCrash reads Go's report of a crash. own lists the program's files.
func readCrash(name string, own []string) Ending {
	report, _ := readText(name) // a program that is built with an older Go has no such file
	return parseCrash(string(report), own)
}

func parseCrash(report string, own []string) (e Ending) {
	state := firstGoroutine.FindStringSubmatch(report)
	switch {
	case state == nil:
		return e
	case strings.HasPrefix(report, "panic: "):
		e.Kind = Panicked
		if message := runtimePanic.FindStringSubmatch(report); message != nil {
			e.Message = message[1]
		}
	case state[1] != "running" && !strings.HasPrefix(report, "SIG"):
		e.Kind = Deadlocked
	default: // another fatal error, such as concurrent writes to a map
		e.Kind = Failed
	}
	for _, frame := range stackLine.FindAllStringSubmatch(report, -1) {
		if line, err := strconv.Atoi(frame[2]); err == nil && slices.Contains(own, frame[1]) {
			e.Site = &Site{File: frame[1], Line: line}
			break
		}
	}
	return e
}
