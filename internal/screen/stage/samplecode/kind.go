package samplecode

import (
	"regexp"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/kube/kindname"
)

var podVariable = regexp.MustCompile(`\bpod(s?)\b`)

// withKind rewrites a line of the sample controller, which is written for Pods, for another kind.
func withKind(line, kind string) string {
	if kind == state.SimulatedType {
		return line
	}
	inNamespace := "." + kindname.Plural(kind) + "(req.Namespace)"
	if kindname.IsClusterScoped(kind) {
		inNamespace = ""
	}
	line = strings.NewReplacer(".Pods(req.Namespace)", inNamespace, "Pod", kind).Replace(line)
	return podVariable.ReplaceAllString(line, "item$1")
}
