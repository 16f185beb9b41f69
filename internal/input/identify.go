package input

import (
	"regexp"
	"strings"
	"sync"
)

// kind is a supported kind of file, or the key of the message that explains an unsupported one.
type kind string

const (
	plainText   kind = "text"
	traceLines  kind = "trace"
	objectsJSON kind = "json"
	objectsYAML kind = "yaml"
)

type signature struct {
	kind    kind
	pattern *regexp.Regexp
}

const (
	logKey = `"(msg|level|ts|log|severity)"\s*:`
	// objectLine matches the start of an object or a watch event on a later line.
	objectLine = `\n\{\s*("apiVersion"\s*:|"kind"\s*:\s*"\w+",\s*"apiVersion"|"type"\s*:\s*"(ADDED|MODIFIED|DELETED|BOOKMARK)")`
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
		{objectsJSON, re(`^\{[^{]*` + logKey + `(?s:.*)` + objectLine)},
		{"input.log", re(`^\{[^{]*` + logKey)},
		{objectsYAML, re(`^\{\s*(apiVersion|kind|metadata|items|type|object):\s`)}, // KYAML without its first line
		{objectsJSON, re(`^(\[\s*)?\{`)},
		{plainText, re(`(?m)^(id[:：]|# title\s*$)`)},
		{objectsYAML, re(`(?m)^((- )?(apiVersion|kind):\s|(items|metadata|object):\s*$)`)},
		{objectsYAML, re(`^((#|\x60{3}).*\n)*---\s*\n(#.*\n)*\{\s`)}, // KYAML
		{objectsJSON, re(objectLine)},                                // after other text, such as a warning
		{"input.metrics", re(`^(# (HELP|TYPE) \w+ |\w+_\w+(\{.*\})? [0-9])`)},
		{"input.log", re(`^(\[?\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:|[IWEF]\d{4} \d\d:|\d\.\d+e\+09\s|(time|ts|level)=)`)},
		{"input.table", re(`^((NAME|NAMESPACE|EVENT|LAST SEEN)\s+[A-Z]|Name: {2})`)},
		{"input.html", re(`(?i)^<(!doctype html|html)`)},
		{"input.preamble", re(`(?m)^\{\s*"(apiVersion|kind|type|format)"`)},
	}
})

// identify returns the kind of the file that starts with head.
func identify(head string) kind {
	head, _, _ = strings.Cut(strings.TrimSpace(head), "\n"+logsStart)
	for _, s := range signatures() {
		if s.pattern.MatchString(head) {
			return s.kind
		}
	}
	return plainText
}

var watchEvent = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`"type"\s*:\s*"(ADDED|MODIFIED|DELETED|BOOKMARK)"`) })

// HasWatchEvents reports whether JSON that starts with head holds watch events.
func HasWatchEvents(head []byte) bool { return watchEvent().Match(head) }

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
	if strings.HasPrefix(head, "\xff\xfe\x00\x00") || strings.HasPrefix(head, "\x00\x00\xfe\xff") { // UTF-32
		return "input.encoding"
	}
	return ""
}
