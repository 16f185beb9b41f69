package gobuild

import (
	"context"
	"os"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/recorder/lines"
)

// EnvLines is the environment variable that turns off the markers in the user's packages if it is "false".
const EnvLines = "INFORMERSCOPE_LINES"

// prepareLines finds the modules whose packages get markers.
func (b *Build) prepareLines(ctx context.Context) (err error) {
	if flagValue(b.environ, EnvLines) == "false" {
		return nil
	}
	if b.self, err = os.Executable(); err != nil {
		return err
	}
	if !b.linesFitGOFLAGS() {
		b.Notices = append(b.Notices, "builds that bypass the go wrapper on PATH record no lines, because GOFLAGS cannot quote "+b.self)
	}
	out, err := b.output(ctx, slices.Concat([]string{"list", "-m", "-f={{.Path}}"}, b.queryFlags())...)
	if err == nil {
		b.modules = append(strings.Fields(string(out)), "command-line-arguments") // as in go run main.go
	}
	return err
}

// toolexecFlag returns the flag that runs the rewriter, and then the user's own -toolexec. It uses the same kind
// of quote as the user, so that GOFLAGS can put the other kind around the whole flag.
func (b *Build) toolexecFlag(user []string) string {
	own, self := flagValue(user, "toolexec"), quoteFlag(b.self)
	if strings.Contains(own, "'") && !strings.Contains(b.self, "'") {
		self = "'" + b.self + "'"
	}
	return "-toolexec=" + strings.TrimSpace(self+" "+lines.ToolFlag+" "+own)
}

// linesFitGOFLAGS reports whether GOFLAGS can hold the -toolexec flag. It has no escapes, so a word cannot
// contain both kinds of quote.
func (b *Build) linesFitGOFLAGS() bool {
	flag := b.toolexecFlag(splitFlags(b.env.GOFLAGS))
	return !strings.Contains(flag, "'") || !strings.Contains(flag, `"`)
}

// lineFlags returns the flags that add the markers. They replace -toolexec and -gcflags among the user's flags.
func (b *Build) lineFlags(user []string) []string {
	if b.modules == nil {
		return nil
	}
	selector := lines.CompilerFlag(b.modules)
	flags := []string{b.toolexecFlag(user)}
	selectModules := func(gcflags string) {
		// The flag names no module, so all projects share the compiled package.
		flags = append(flags, "-gcflags="+lines.TestingPackage+"="+strings.TrimSpace(gcflags+" "+lines.CompilerFlag(nil)))
		for _, module := range b.modules {
			flags = append(flags, "-gcflags="+module+"/...="+strings.TrimSpace(gcflags+" "+selector))
		}
	}
	selectModules("")
	// Only the last -gcflags that matches a package applies to it, so each of the user's needs the selector.
	for _, word := range user {
		rule, ok := strings.CutPrefix(strings.TrimLeft(word, "-"), "gcflags=")
		if !ok {
			continue
		}
		if gcflags, ok := strings.CutPrefix(strings.TrimSpace(rule), "all="); ok {
			flags = append(flags, "-gcflags="+rule) // the dependencies keep their place in the cache
			selectModules(gcflags)
		} else {
			flags = append(flags, "-gcflags="+strings.TrimSpace(rule+" "+selector))
		}
	}
	return flags
}
