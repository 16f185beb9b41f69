package input

import (
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/informerscope/informerscope/internal/text/pasted"
)

// kind is a supported kind of file, or the key of the message that explains an unsupported one.
type kind string

const (
	plainText    kind = "text"
	scenarioText kind = "scenario" // identify returns plainText for it
	traceLines   kind = "trace"
	apiObjects   kind = "objects"
)

type signature struct {
	kind    kind
	pattern *regexp.Regexp
}

const (
	logKey = `"(msg|level|ts|log|severity)"\s*:`
	// objectLine matches the start of an object or a watch event on a later line.
	objectLine = `\n\{\s*("apiVersion"\s*:|"kind"\s*:\s*"\w+",\s*"apiVersion"|"type"\s*:\s*"(ADDED|MODIFIED|DELETED|BOOKMARK)")`
	// firstStep matches the start of a scenario without an id: any header lines, comments and captions, and then a
	// command. Prose is allowed only above a fence that names the language.
	firstStep = `(^|\n\x60{3}(iq|informerscope)\s)(\s*([#@]|== |\x60{3}|~~~|[\w-]+[:：] *\S).*\n)*\s*` +
		`((create|update|delete|Add\w*|Update|Replace|add-\w+|hold)[ (]\S*[^\s:.]( \S*[\d=]\S*)*( \| .*)?|start|step .*\{)[ \r]*(\n|$)`
)

// signatures are tried in order. Patterns with [^{]* match only the outermost JSON object, because an
// API object can contain any text. They are compiled on first use to keep the web app's start fast.
var signatures = sync.OnceValue(func() []signature {
	re := regexp.MustCompile
	return []signature{
		{traceLines, re(`^\{([^{\n]|\{[^{\n]*\})*"format"\s*:\s*"informerscope-trace"`)},
		{"input.reformatted", re(`^[\[\s]*\{[^{]*"format"\s*:\s*"informerscope-trace"`)},
		{traceLines, re(`^\{\s*"(format|def|seq)"`)}, // the trace reader reports the bad header
		{"input.report", re(`^\{\s*"reconciles"\s*:\s*\d+,\s*"unexplained"`)},
		{"input.perfetto", re(`^\{[^{]*"traceEvents"`)},
		{"input.audit", re(`^\{[^{]*("audit\.k8s\.io/|"auditID")`)},
		{apiObjects, re(`^\{[^{]*` + logKey + `(?s:.*)` + objectLine)},
		{"input.log", re(`^\{[^{]*` + logKey)},
		{apiObjects, re(`^\{\s*(apiVersion|kind|metadata|items|type|object):\s`)}, // KYAML without its first line
		{apiObjects, re(`^(\[\s*)?\{`)},
		{scenarioText, re(`(?m)^(id[:：]|# title\s*$)`)},
		{scenarioText, re(firstStep)},
		{apiObjects, re(`(?m)^((- )?(apiVersion|kind):\s|(items|metadata|object):\s*$)`)},
		{apiObjects, re(`^((#|\x60{3}).*\n)*---\s*\n(#.*\n)*\{\s`)}, // KYAML
		{apiObjects, re(objectLine)},                                // after other text, such as a warning
		{"input.metrics", re(`^(# (HELP|TYPE) \w+ |\w+_\w+(\{.*\})? [0-9])`)},
		{"input.log", re(`^(\[?\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:|[IWEF]\d{4} \d\d:|\d\.\d+e\+09\s|(time|ts|level)=)`)},
		{"input.table", re(`^((NAME|NAMESPACE|EVENT|LAST SEEN)\s+[A-Z]|Name: {2})`)},
		{"input.html", re(`(?i)^<(!doctype html|html)`)},
		{"input.preamble", re(`(?m)^\{\s*"(apiVersion|kind|type|format)"`)},
	}
})

// identify returns the kind of the file that starts with head.
func identify(head string) kind {
	head, _, _ = strings.Cut(pasted.Uncolour(head), "\n"+logsStart)
	if pasted.IsGoFile(head) { // its strings can hold objects; the scenario parser says what to do
		return plainText
	}
	found := plainText
	start := strings.TrimSpace(head[:min(len(head), sniffBytes)])
	for _, s := range signatures() {
		if s.pattern.MatchString(start) {
			found = s.kind
			break
		}
	}
	switch {
	case found == scenarioText:
		return plainText
	case found.canPrecedeObjects(start) && hasPastedObjects(head):
		return apiObjects
	}
	return found
}

// canPrecedeObjects reports whether a file that starts like this kind can be a paste with objects further down.
func (k kind) canPrecedeObjects(head string) bool {
	switch k {
	case plainText, "input.table", "input.preamble":
		return true
	case "input.log", "input.metrics":
		return !strings.HasPrefix(head, "{") && isTranscript(head)
	}
	return false
}

// isTranscript reports whether a text has a fence or a prompt.
func isTranscript(text string) bool {
	for line := range strings.Lines(text) {
		if _, content := pasted.CutMargin(line); pasted.IsFence(content) || pasted.IsPrompt(content) {
			return true
		}
	}
	return false
}

var scenarioHeader = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`(?i)^[\s\p{Zs}>]*(id|ｉｄ|workers|handlers|indexes)\s*[:：]`)
})

// hasPastedObjects reports whether a text has objects, or a reason for their absence, and is not a scenario.
func hasPastedObjects(text string) bool {
	first := 0
	line, _, err := pasted.NewReader(strings.NewReader(text), func(gap pasted.Gap) {
		isOnlyOutput := gap.Cause == pasted.Failure && len(text) < sniffBytes // a log can have errors too
		if first == 0 && (isOnlyOutput || gap.Cause == pasted.Unclear) {
			first = gap.Line
		}
	}).Next()
	if err == nil && strings.Contains(text, "apiVersion") {
		first = line
	}
	lines := strings.SplitN(text, "\n", first+1)
	return first > 0 && !slices.ContainsFunc(lines[:min(first, len(lines))], scenarioHeader().MatchString)
}

var watchEvent = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`"type"\s*:\s*"(ADDED|MODIFIED|DELETED|BOOKMARK)"`) })

// HasWatchEvents reports whether JSON that starts with head holds watch events.
func HasWatchEvents(head []byte) bool { return watchEvent().MatchString(pasted.Uncolour(string(head))) }

// binaryFormat returns the message key for a binary format that cannot be read, or "".
func binaryFormat(head string) string {
	const tarMagicAt = 257
	if len(head) > tarMagicAt && strings.HasPrefix(head[tarMagicAt:], "ustar") && head[tarMagicAt-1] == 0 {
		return "input.archive"
	}
	for _, magic := range []string{"PK\x03\x04", "\xfd7zXZ", "\x28\xb5\x2f\xfd", "BZh", "7z\xbc\xaf", "\x1f\x8b"} {
		if strings.HasPrefix(head, magic) {
			return "input.archive"
		}
	}
	return ""
}
