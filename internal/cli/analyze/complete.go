package analyze

import (
	"context"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/cli/reportflags"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/report"
	"github.com/informerscope/informerscope/internal/text"
)

const (
	// completionTime is how long a shell waits for the names in a recording.
	completionTime = 5 * time.Second
	maxCompletions = 500
)

// fromRecording completes with names from the recording that the command line names.
func fromRecording(names func(cmd *cobra.Command, r *report.Report) []string) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, start string) ([]string, cobra.ShellCompDirective) {
		if len(args) == 0 {
			return nil, cobra.ShellCompDirectiveNoFileComp
		}
		if info, err := os.Stat(args[0]); args[0] == "-" || err == nil && !info.IsDir() && !info.Mode().IsRegular() {
			return nil, cobra.ShellCompDirectiveNoFileComp // reading a pipe would block the shell
		}
		ctx, cancel := context.WithTimeout(context.Background(), completionTime)
		defer cancel()
		quiet := &cobra.Command{}
		quiet.SetContext(ctx)
		quiet.SetErr(io.Discard)
		in := source{Flags: reportflags.Flags{Lang: "en"}, stuckAfter: time.Duration(analysis.DefaultStuckAfter)}
		r, err := in.report(quiet, args[0])
		if err != nil {
			return nil, cobra.ShellCompDirectiveNoFileComp
		}
		found := slices.DeleteFunc(names(cmd, r), func(candidate string) bool {
			name, _, _ := strings.Cut(candidate, "\t")
			return !strings.HasPrefix(name, start) || name != text.Visible(name)
		})
		return found[:min(len(found), maxCompletions)], cobra.ShellCompDirectiveNoFileComp | cobra.ShellCompDirectiveKeepOrder
	}
}

func keyNames(cmd *cobra.Command, r *report.Report) []string {
	controller, _ := cmd.Flags().GetString("controller") // the commands that take a key have the flag
	keys := r.Keys(controller)
	namespace, _ := cmd.Flags().GetString("namespace")
	if namespace == "" {
		return keys
	}
	var names []string
	for _, key := range keys {
		if name, ok := strings.CutPrefix(key, namespace+"/"); ok {
			names = append(names, name)
		}
	}
	return names
}

var flagNames = map[string]func(*cobra.Command, *report.Report) []string{
	"key":        keyNames,
	"controller": func(_ *cobra.Command, r *report.Report) []string { return r.ControllerNames() },
	"namespace": func(_ *cobra.Command, r *report.Report) (names []string) {
		for _, key := range r.Keys("") {
			if namespace, _, ok := strings.Cut(key, "/"); ok {
				names = append(names, namespace)
			}
		}
		slices.Sort(names)
		return slices.Compact(names)
	},
	"process": func(_ *cobra.Command, r *report.Report) (names []string) {
		for _, p := range r.Processes {
			names = append(names, p.Name)
		}
		return names
	},
	"finding": func(_ *cobra.Command, r *report.Report) (names []string) {
		for i, f := range r.Document().Findings() {
			names = append(names, fmt.Sprintf("%d\t%s", i+1, f.Headline))
		}
		return names
	},
}

// completeFlags offers names from the recording for the flags that cmd has.
func completeFlags(cmd *cobra.Command) {
	// Registering fails only for a flag that the command does not have, or that it completes itself.
	for flag, names := range flagNames {
		_ = cmd.RegisterFlagCompletionFunc(flag, fromRecording(names))
	}
}

// completeArgument offers files or the cluster's objects, and after a recording its keys.
func (l *liveQuestion) completeArgument(cmd *cobra.Command, args []string, start string) ([]string, cobra.ShellCompDirective) {
	switch {
	case len(args) == 0:
		return l.completeFirst(cmd, start)
	case len(args) > 1:
		return nil, cobra.ShellCompDirectiveNoFileComp
	case l.isKind(cmd, args[0]):
		return l.ObjectNames(cmd, args[0], start), cobra.ShellCompDirectiveNoFileComp
	}
	return fromRecording(keyNames)(cmd, args, start)
}

// completeFirst offers the objects that match KIND/NAME, or else files.
func (l *liveQuestion) completeFirst(cmd *cobra.Command, start string) ([]string, cobra.ShellCompDirective) {
	if kind, _, ok := strings.Cut(start, "/"); ok && l.isKind(cmd, kind) {
		if objects, directive := l.CompleteObjects(cmd, nil, start); len(objects) > 0 {
			return objects, directive
		}
	}
	return nil, cobra.ShellCompDirectiveDefault
}

// isKind reports whether why would read the cluster if a name followed the word.
func (l *liveQuestion) isKind(cmd *cobra.Command, word string) bool {
	return l.parse(cmd, []string{word, "name"})
}

// completeNamespace offers the namespaces of the recording or the cluster that the command line names.
func (l *liveQuestion) completeNamespace(cmd *cobra.Command, args []string, start string) ([]string, cobra.ShellCompDirective) {
	if len(args) == 0 || l.parse(cmd, args) || l.isKind(cmd, args[0]) {
		return l.CompleteNamespaces(cmd, args, start)
	}
	return fromRecording(flagNames["namespace"])(cmd, args, start)
}
