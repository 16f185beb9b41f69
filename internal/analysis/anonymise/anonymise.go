// Package anonymise replaces the text in a trace with pseudonyms. It works by allow-list: a string is
// kept only if it is a known word of Kubernetes or of the trace format.
package anonymise

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis"
)

// Anonymiser gives equal strings equal pseudonyms in all traces that it copies. Pseudonyms are
// counters, so guessing a string does not confirm it.
type Anonymiser struct {
	pseudonyms map[string]string
	allowed    map[string]map[string]bool
}

// New returns an Anonymiser that has no pseudonyms yet.
func New() *Anonymiser {
	n := &Anonymiser{map[string]string{}, map[string]map[string]bool{}}
	for role, words := range allowList {
		n.allowed[role] = map[string]bool{}
		for _, word := range strings.Fields(words) {
			n.allowed[role][word] = true
		}
	}
	return n
}

var (
	release  = regexp.MustCompile(`^v\d+\.\d+\.\d+`)
	worker   = regexp.MustCompile(`^W\d{1,5}$`)
	position = regexp.MustCompile(`^\[\d{1,4}\]$`)
	namePart = regexp.MustCompile(`[^/-]+`)
)

// Copy returns an anonymised copy of a trace.
func (n *Anonymiser) Copy(f *trace.File) *trace.File {
	rec := f.Recorder.Rewrite(n.replace)
	p := &rec.Process
	p.ClientGo, p.ControllerRuntime, p.Values = release.FindString(p.ClientGo), release.FindString(p.ControllerRuntime), false
	return &trace.File{Recorder: rec, Source: trace.Source{Anonymised: true}}
}

// Mapping returns the original of every pseudonym.
func (n *Anonymiser) Mapping() map[string]string {
	originals := map[string]string{}
	for original, pseudonym := range n.pseudonyms {
		originals[pseudonym] = original
	}
	return originals
}

// pseudonym has the length of a generateName suffix, which the analysis relies on to match names.
func (n *Anonymiser) pseudonym(s string) string {
	if n.pseudonyms[s] == "" {
		n.pseudonyms[s] = fmt.Sprintf("a%04s", strconv.FormatInt(int64(len(n.pseudonyms)+1), 36))
	}
	return n.pseudonyms[s]
}

func (n *Anonymiser) replace(role, s string) string {
	if n.allowed[role][s] {
		return s
	}
	switch role {
	case "body":
		return ""
	case "key", "owner", "namespace", "node": // a child keeps its owner's prefix
		return namePart.ReplaceAllStringFunc(s, n.pseudonym)
	case "name":
		if n.allowed["resource"][s] || n.allowed["kind"][s] {
			return s
		}
	case "rv", "burst":
		if trace.Number(s) != 0 || s == "0" {
			return s
		}
	case "actor":
		if worker.MatchString(s) {
			return s
		}
	case "path":
		if position.MatchString(s) {
			return s
		}
		if strings.HasPrefix(s, "[") && strings.HasSuffix(s, "]") {
			return "[" + n.pseudonym(s) + "]"
		}
	case "mapper", "predicate":
		if name, argument, ok := strings.Cut(s, "("); ok && n.allowed[role][name] {
			return name + "(" + n.replace("kind", strings.TrimSuffix(argument, ")")) + ")"
		}
	case "posting":
		index, value, _ := strings.Cut(s, "=")
		return n.pseudonym(index) + "=" + n.pseudonym(value)
	case "func":
		return analysis.Library(s) + n.pseudonym(s)
	case "file":
		return n.pseudonym(s) + ".go"
	case "error", "reason":
		if shutdown := "context canceled"; strings.HasSuffix(s, shutdown) {
			return shutdown
		}
	}
	return n.pseudonym(s)
}
