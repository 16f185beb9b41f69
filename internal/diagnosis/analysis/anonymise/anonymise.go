// Package anonymise replaces the text in traces and API objects with pseudonyms. It works by allow-list:
// a string is kept only if it is a known word of Kubernetes or of the trace format.
package anonymise

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/rules"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/vocabulary"
)

// Anonymiser gives equal strings equal pseudonyms in all traces that it copies. Pseudonyms are
// counters, so guessing a string does not confirm it.
type Anonymiser struct {
	pseudonyms map[string]string
	allowed    map[string]map[string]bool
	api        vocabulary.Set
	module     string // of the trace that is being copied
}

// New returns an Anonymiser that has no pseudonyms yet.
func New() *Anonymiser {
	n := &Anonymiser{pseudonyms: map[string]string{}, allowed: map[string]map[string]bool{}, api: vocabulary.Load()}
	for role, words := range allowList {
		n.allowed[role] = map[string]bool{}
		for _, word := range strings.Fields(words) {
			n.allowed[role][word] = true
		}
	}
	return n
}

const randomLetters = "bcdfghjklmnpqrstvwxz"

var (
	release   = regexp.MustCompile(`^v\d+\.\d+\.\d+`)
	signature = regexp.MustCompile(`^[0-9a-f]{8}$`) // see Analysis.Signature
	worker    = regexp.MustCompile(`^W\d{1,5}$`)
	position  = regexp.MustCompile(`^\[\d{1,4}\]$`)
	// randomSuffix matches what the analysis takes for the output of apimachinery's rand.String.
	randomSuffix = regexp.MustCompile(`^[` + randomLetters + `2456789]{5,7}$`)
	statusWord   = regexp.MustCompile(`[^,=@]+`)
	namePart     = regexp.MustCompile(`[^/-]+`)
)

// Copy returns an anonymised copy of a trace.
func (n *Anonymiser) Copy(f *trace.File) *trace.File {
	n.module = f.Recorder.Process.Module
	rec := f.Recorder.Rewrite(n.replace)
	p := &rec.Process
	p.ClientGo, p.ControllerRuntime, p.Values = release.FindString(p.ClientGo), release.FindString(p.ControllerRuntime), false
	p.Findings = n.cutList(p.Findings)
	return &trace.File{Recorder: rec, Source: trace.Source{Anonymised: true}}
}

// cutList keeps the signatures of a cut's findings, and gives their names the trace's pseudonyms.
func (n *Anonymiser) cutList(s string) string {
	list := analysis.ParseCutList(s)
	list.Signatures = slices.DeleteFunc(list.Signatures, func(s string) bool { return !signature.MatchString(s) && s != analysis.NamedCut })
	for i := range list.Names {
		name := &list.Names[i]
		if !slices.Contains(rules.Kinds(), string(name.Kind)) {
			name.Kind = analysis.Kind(n.pseudonym(string(name.Kind)))
		}
		if name.Severity != analysis.Warning {
			name.Severity = analysis.Note
		}
		if name.Controller != "" {
			name.Controller = n.replace("name", name.Controller)
		}
		name.Key = n.replace("key", name.Key)
	}
	return list.String()
}

// Text returns what Copy makes of a string with a role; see trace.Recorder.Rewrite.
func (n *Anonymiser) Text(role, s string) string { return n.replace(role, s) }

// Mapping returns the original of every pseudonym.
func (n *Anonymiser) Mapping() map[string]string {
	originals := map[string]string{}
	for original, pseudonym := range n.pseudonyms {
		originals[pseudonym] = original
	}
	return originals
}

// pseudonym has the length of a generateName suffix, which the analysis relies on to match names.
// It looks like a random suffix only if s does.
func (n *Anonymiser) pseudonym(s string) string {
	if known := n.pseudonyms[s]; known != "" {
		return known
	}
	number := len(n.pseudonyms) + 1
	text := fmt.Sprintf("a%04s", strconv.FormatInt(int64(number), 36))
	if randomSuffix.MatchString(s) && trace.Number(s) == 0 {
		for text = ""; number > 0 || len(text) < len("a0001"); number /= len(randomLetters) {
			text = string(randomLetters[number%len(randomLetters)]) + text
		}
	}
	n.pseudonyms[s] = text
	return text
}

// structKey keeps which object a key names, and whether it holds a pointer.
func (n *Anonymiser) structKey(s string) string {
	object, _ := analysis.SplitStructKey(s)
	fields := n.pseudonym(s)
	if strings.Contains(s, "@") {
		fields += "@"
	}
	if object != "" {
		fields = "Key:" + namePart.ReplaceAllStringFunc(object, n.pseudonym) + " " + fields
	}
	return "{" + fields + "}"
}

// function keeps what tells library code, the user's module and other modules apart.
func (n *Anonymiser) function(name string) string {
	rest, own := strings.CutPrefix(strings.ReplaceAll(name, "%2e", "."), n.module)
	switch library := analysis.Library(name); {
	case library != "":
		return library + n.pseudonym(name)
	case strings.HasPrefix(name, "main."):
		return "main." + n.pseudonym(name)
	case own && n.module != "" && strings.IndexAny(rest, "./_") == 0:
		return n.pseudonym(n.module) + "." + n.pseudonym(name)
	}
	return n.pseudonym(name)
}

// message keeps the recorder's own sentences, and the part of an error or a warning that names its class.
func (n *Anonymiser) message(s string) string {
	if slices.Contains(ownMessages, s) {
		return s
	}
	if shutdown := "context canceled"; strings.HasSuffix(s, shutdown) {
		return shutdown
	}
	for _, class := range messageClasses {
		if strings.Contains(s, class) {
			return class + ": " + n.pseudonym(s)
		}
	}
	return n.pseudonym(s)
}

// status keeps the numbers and the well-known words of a trace.Meta.Status.
func (n *Anonymiser) status(s string) string {
	return statusWord.ReplaceAllStringFunc(s, func(word string) string {
		if trace.Number(word) != 0 || slices.Contains(objectValues, word) {
			return word
		}
		return n.pseudonym(word)
	})
}

// isBuiltIn reports whether a word of a role belongs to the Kubernetes API.
func (n *Anonymiser) isBuiltIn(role, s string) bool {
	switch role {
	case "path":
		return n.api.Has("field", s)
	case "kind":
		return n.api.Has("word", s+"List")
	}
	return false
}

func (n *Anonymiser) replace(role, s string) string {
	if n.allowed[role][s] || n.isBuiltIn(role, s) {
		return s
	}
	switch role {
	case "cluster":
		if number, isFake := strings.CutPrefix(s, analysis.FakeCluster); isFake && trace.Number(number) != 0 {
			return s
		}
	case "status":
		return n.status(s)
	case "test": // a subtest keeps its parent's prefix
		return namePart.ReplaceAllStringFunc(s, n.pseudonym)
	case "body", "hash", "call":
		return ""
	case "key", "owner", "namespace", "node": // a child keeps its owner's prefix
		if analysis.IsStructKey(s) {
			return n.structKey(s)
		}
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
	case "posting", "indexer":
		if index, value, ok := strings.Cut(s, "="); ok {
			return n.pseudonym(index) + "=" + n.pseudonym(value)
		}
	case "func":
		return n.function(s)
	case "finalizers":
		names := strings.Split(s, ",")
		for i, name := range names {
			names[i] = n.replace("finalizer", name)
		}
		return strings.Join(names, ",")
	case "program":
		if strings.HasSuffix(strings.TrimSuffix(s, ".exe"), ".test") { // the analysis treats a test binary differently
			return n.pseudonym(s) + ".test"
		}
	case "file":
		if strings.HasSuffix(s, "_test.go") {
			return n.pseudonym(s) + "_test.go"
		}
		return n.pseudonym(s) + ".go"
	case "error", "reason", "warning", "text":
		return n.message(s)
	}
	return n.pseudonym(s)
}
