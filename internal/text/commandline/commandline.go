// Package commandline removes the values from a command before it is stored or shared, because any of them can
// be a credential. It works by allow-list.
package commandline

import (
	"path"
	"slices"
	"strings"
)

// hidden stands for a value.
const hidden = "…"

const (
	lower  = "abcdefghijklmnopqrstuvwxyz"
	upper  = "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
	digits = "0123456789"
)

var (
	// tools take subcommands, targets and packages as their arguments.
	tools = strings.Fields("go make gmake ginkgo gotestsum task mage just")
	// selectors are the flags of those tools whose values only choose what runs, and how often.
	selectors = strings.Fields("C count cpu focus label-filter mod parallel run shuffle skip tags timeout vet")
	// counts are their flags for the number of processes. To another program, -p can be a password.
	counts = strings.Fields("j jobs nodes p procs")
	// switches are their flags that take no value.
	switches = strings.Fields("cover failfast race short v")
)

// WithoutValues takes a command that is quoted for a POSIX shell. It keeps the program, the names of variables and
// flags, relative paths, and what selects a known tool's targets and tests. A second call changes nothing.
func WithoutValues(command string) string {
	words := split(command)
	program, flag := "", "" // flag is the previous word, if this word can be its value
	for i, quoted := range words {
		word := strings.Trim(quoted, "'")
		name, value, hasValue := strings.Cut(word, "=")
		isTool, previous := slices.Contains(tools, program), flag
		isFlag := strings.HasPrefix(name, "-") && (consistsOf(name, lower+"-.") || name == "-C")
		isPlain := previous == "" && consistsOf(word, lower+upper+digits+"-_./") && word[0] != '-'
		flag = ""
		givesCount := isCount(previous, word) || isCount(name, value)
		switch {
		case isTool && isSelector(previous):
		case isTool && givesCount && !passesOn(words[:i]):
		case isFlag && !hasValue:
			if !isTool || !slices.Contains(switches, name[1:]) {
				flag = name
			}
		case isFlag && isTool && isSelector(name):
		case hasValue && (isFlag || previous == "" && isVariable(name, word)):
			words[i] = name + "=" + hidden
		case isPlain && (program == "" || program == "env"):
			program = path.Base(word)
		case isRelativePath(word):
		case isPlain && isTool && takesTarget(program, words[:i]):
		default:
			words[i] = hidden
		}
	}
	return strings.Join(words, " ")
}

// takesTarget reports whether the next word is for the tool, and not for a program that the tool starts.
func takesTarget(tool string, before []string) bool {
	isSubcommand := func(word string) bool { return word == "run" || word == "test" || word == "tool" }
	switch tool {
	case "make", "gmake":
		return true
	case "go":
		return !slices.ContainsFunc(before, isSubcommand)
	}
	return path.Base(before[len(before)-1]) == tool
}

// passesOn reports whether the next flag can be for a program that a tool starts.
func passesOn(before []string) bool {
	return slices.Contains(before, "run") || slices.Contains(before, "tool") || slices.Contains(before, "-args")
}

func isCount(flag, value string) bool {
	const maxDigits = 3
	isNumber := consistsOf(value, digits) && len(value) <= maxDigits
	return isNumber && strings.HasPrefix(flag, "-") && slices.Contains(counts, strings.TrimLeft(flag, "-"))
}

func isSelector(flag string) bool {
	name := strings.TrimPrefix(strings.TrimPrefix(strings.TrimLeft(flag, "-"), "test."), "ginkgo.")
	return slices.Contains(selectors, name)
}

// isVariable tells NAME=VALUE from base64 with padding.
func isVariable(name, word string) bool {
	return consistsOf(name, lower+upper+digits+"_") && strings.TrimRight(word, "=") != name
}

func isRelativePath(word string) bool {
	isRelative := word == "." || strings.HasPrefix(word, "./") || strings.HasPrefix(word, "../")
	return isRelative && consistsOf(word, lower+upper+digits+"-_./")
}

func consistsOf(s, characters string) bool { return s != "" && strings.Trim(s, characters) == "" }

// split returns the words of a command with their single quotes and backslashes.
func split(command string) (words []string) {
	start, quoted := 0, false
	for i := 0; i < len(command); i++ {
		switch c := command[i]; {
		case c == '\'':
			quoted = !quoted
		case c == '\\' && !quoted:
			i++
		case c == ' ' && !quoted:
			words, start = append(words, command[start:i]), i+1
		}
	}
	if start < len(command) {
		words = append(words, command[start:])
	}
	return words
}
