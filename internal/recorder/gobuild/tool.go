package gobuild

import (
	"context"
	"path"
	"regexp"
	"slices"
	"strings"
)

// StartsProgram reports whether the go command with these arguments is go run or go tool.
func StartsProgram(args []string) bool {
	a := parseArguments(args)
	return (a.verb == "run" || a.verb == "tool") && len(a.packages) > 0
}

var majorVersion = regexp.MustCompile(`/v\d+$`)

// ToolCommand returns a command line and a working directory that do the same as "go run" or
// "go tool" with args, except that the program finds the caller's PATH. The go command itself puts
// GOROOT/bin first, which hides a wrapper from tools that build, such as ginkgo.
//
// RestorePath is a command that runs its arguments with the caller's PATH.
func ToolCommand(ctx context.Context, goCommand string, args, environ, restorePath []string) (command []string, dir string) {
	b := &Build{goCommand: goCommand, environ: environ, args: parseArguments(args)}
	a, unchanged := b.args, append([]string{goCommand}, args...)
	if b.IsDryRun() || b.option("exec") != "" {
		return unchanged, ""
	}
	if a.verb == "run" {
		words := make([]string, len(restorePath))
		for i, word := range restorePath {
			words[i] = quoteFlag(word)
		}
		flags := []string{"-exec=" + strings.Join(words, " ")}
		if a.overlay != "" {
			flags = append(flags, "-overlay="+a.overlay)
		}
		return slices.Concat([]string{goCommand}, a.chdir, []string{a.verb}, flags, a.rest), ""
	}
	// go tool has no -exec, but with -n it builds a tool of the module and prints its path.
	name := a.packages[0]
	tools, _ := b.output(ctx, slices.Concat([]string{"list", "-e", "-find"}, b.userFlags(), []string{"tool"})...) // the real command reports errors
	isNamed := func(tool string) bool {
		return tool == name || path.Base(majorVersion.ReplaceAllString(tool, "")) == name
	}
	if !slices.ContainsFunc(strings.Fields(string(tools)), isNamed) {
		return unchanged, ""
	}
	program, err := b.output(ctx, slices.Concat([]string{"tool", "-n"}, b.userFlags(), []string{name})...)
	if err != nil {
		return unchanged, ""
	}
	if a.chdir != nil {
		dir = a.chdir[1]
	}
	return slices.Concat(restorePath, []string{strings.TrimSpace(string(program))}, a.rest[slices.Index(a.rest, name)+1:]), dir
}
