package scenarios

import (
	"errors"
	"regexp"
	"slices"
	"strings"
)

// warning marks a valid line that probably does not do what its author intends.
type warning struct {
	line int
	kind string // key of warningTexts
	word string
}

var warningTexts = map[string]string{
	"finalizers": "{word} has no effect: delete removes the object immediately; to simulate finalizers, declare a controller and use kubectl create Pod p1 finalizers=NAME",
	"unchecked":  "Go would discard this call's error, but the simulator returns it: check it with if err := …; err != nil, or discard it with _ = …",
	"engine":     "this scenario passes only on client-go 0.36 and 0.37, and runs on those: add the header engines: atomic",
	"subject":    "the subject {word} matches no key, handler or worker in this scenario: check the name",
	"func":       "{word} does not run in this scenario, so its listing never appears: check the name, the engine and the queue",
	"step-func":  "{word} does not run in the step above: move this line below the step that calls it",
	unplacedNote: "this note is not shown: {word}",
	"fraction":   "the dot in qps is read as a decimal point: write the value that you mean, {word}",
	"yaml":       "these lines set no fields: {word}",
	"path":       "a path on this line matches no object: did you mean {word}?",
	"identity":   "the command overrides the name, namespace or node in the YAML: to keep them, write {word}",
	"entry":      "the subject {word} matches no index value at this step: check the value, or run until idle first",
	"index":      "no index is named {word}: check the name, or declare it in indexes:",
	"field":      "{word} is not written as in a Pod: nest the fields and put a space after each colon, as in metadata: {labels: {app: web}}",
	"misplaced":  "a Pod has no such field here, so check its name and indentation: did you mean {word}?",
	"value":      "no object in this scenario has this value, only {word}: correct the value or the YAML, or add => 0 for an empty result",
	"split":      "this value is only a part of a comma-separated list: to index each part, write the index's path as {word}",
	"node":       "{word} is read as the name of a node: remove it, or write node={word} if you mean a node",
	"namespace":  "{word} is read as name/node: to use a namespace, add a resourceVersion, as in shop/web@5",
}

// Warnings returns, in file order and in the given language, the valid lines that probably do not do
// what the author intends.
func (l *Lesson) Warnings(lang string) []*Error {
	return l.describeWarnings(l.warnings, lang)
}

func (l *Lesson) describeWarnings(warnings []warning, lang string) []*Error {
	var all []*Error
	for _, w := range warnings {
		text := explained(lang, w.kind+" warning", warningTexts[w.kind])
		word := shorten(w.word)
		if w.kind == "field" && l.config.Kind != "" {
			text = strings.NewReplacer("a Pod", "the kind "+l.config.Kind, "Pod", l.config.Kind).Replace(text)
		}
		switch w.kind {
		case "yaml", unplacedNote:
			word = ErrorText(lang, w.word)
		case "path", "split", "identity", "value", "func", "step-func": // a correction is useful only if it is whole
			word = w.word
		}
		all = append(all, failure(l.File, w.line, "", errors.New(strings.ReplaceAll(text, "{word}", word))))
	}
	return all
}

func (p *parser) warn(kind, word string) {
	p.l.warnings = append(p.l.warnings, warning{p.line, kind, word})
}

var (
	deletionField = regexp.MustCompile(`\b(finalizers|deletionTimestamp)["']?\s*:`)
	objectFields  = []string{"status", "spec", "metadata", "label", "labels", "annotation", "annotations", "finalizer", "finalizers", "generation"}
)

// checkBody warns about a line of an object's YAML that would delay a deletion on a real cluster.
func (p *parser) checkBody(line string) {
	if m := deletionField.FindStringSubmatch(line); m != nil {
		p.warn("finalizers", m[1])
	}
}

// checkNode warns if a command's positional node argument looks like a field or an object.
func (p *parser) checkNode(command, node string) {
	field, _, _ := strings.Cut(strings.TrimPrefix(node, "."), ".")
	if (slices.Contains(objectFields, field) || strings.Contains(node, "@")) && !strings.Contains(command, "node=") {
		p.warn("node", node)
	}
}
