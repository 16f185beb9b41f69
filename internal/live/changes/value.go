package changes

import (
	"bytes"
	"hash/fnv"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// pattern says how a value changed. The patterns are ordered by how much they look like progress.
type pattern int

const (
	timestamp pattern = iota + 1
	order
	hash
	attempts // a counter of reconciles or retries
	version  // a copy of a resourceVersion
	hidden   // the content is not read
	cycle    // back to a recent value
	progress
)

var patternNames = [...]string{timestamp: "timestamp", order: "order", hash: "hash", attempts: "attempts", version: "version", cycle: "cycle", hidden: "content", progress: "busy"}

const (
	maxValue      = 160     // bytes of a value that are kept
	maxClassified = 8 << 10 // bytes of a changed part that are searched for timestamps and hashes
	context       = 40      // bytes around a changed part, which is enough for a timestamp or a UUID
	cycleLength   = 4       // values
	minVersion    = 3       // digits of a resourceVersion that a value does not contain by chance
)

var tokens = regexp.MustCompile(`[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|[0-9A-Za-z+/=\\]{8,}`)

// attemptNames are the parts of a field's name that mark a count of attempts. Its values alone look like
// progress.
var attemptNames = []string{"reconcilecount", "reconciles", "reconciliations", "attempt", "retries", "retrycount", "synccount", "resourceversion"}

// classify returns the pattern of an edit, whose sample is s. history holds the field's earlier changes.
func classify(e edit, history []Sample, s Sample) pattern {
	before, after := changedPart(e.before, e.after)
	// A field that appears or disappears is a change, whatever its value.
	searched := min(len(e.before), len(e.after)) > 0 && len(before)+len(after) <= maxClassified
	sameWithout := func(re *regexp.Regexp, mask func([]byte) []byte) bool {
		return searched && bytes.Equal(re.ReplaceAllFunc(before, mask), re.ReplaceAllFunc(after, mask))
	}
	recent := history[max(len(history)-cycleLength+1, 0):]
	returns := slices.ContainsFunc(recent, func(earlier Sample) bool { return earlier.before == s.after })
	isFile := searched && len(e.before) == len(e.after) && len(e.after) <= maxClassified && bytes.Contains(before, []byte(`\n`))
	switch {
	case e.reordered || isShuffled(e.before, e.after):
		return order
	case e.opaque:
		return hidden
	case sameWithout(timestamps, func([]byte) []byte { return nil }) && followsClock(before, after, history, s):
		return timestamp
	case isFile && isShuffled(timestamps.ReplaceAll(e.before, nil), timestamps.ReplaceAll(e.after, nil)):
		return order // a generated file often says when it was made
	case returns && len(history) > 1: // to undo one change is no cycle
		return cycle
	case e.leaf() == "image": // a new image is progress, whatever its tag
	case sameWithout(tokens, maskRandom) || searched && sameButForRandom(before, after):
		return hash
	case isNumber(e.after) && containsAny(strings.ToLower(e.leaf()), attemptNames...):
		return attempts
	}
	return progress
}

// maskRandom removes a token that looks like a hash or a random value.
func maskRandom(token []byte) []byte {
	turns, capitals := 0, 0 // turns are between letters and digits
	for i := 1; i < len(token); i++ {
		if isDigit(token[i]) != isDigit(token[i-1]) {
			turns++
		}
		if unicode.IsUpper(rune(token[i])) {
			capitals++
		}
	}
	mixed := turns >= 4                                                 // unlike "replica12"
	hex := turns > 0 && len(bytes.Trim(token, "0123456789abcdef")) == 0 // unlike a number
	long := len(token) >= 20 && !bytes.ContainsAny(token, `/\`)         // unlike a path
	unreadable := turns > 1 || 5*capitals > len(token)                  // unlike "WaitingForDependencies"
	if mixed || hex || long && unreadable {
		return nil
	}
	return token
}

func isDigit(c byte) bool { return '0' <= c && c <= '9' }

func isNumber(value []byte) bool { return len(value) > 0 && len(bytes.Trim(value, `"0123456789`)) == 0 }

func containsAny(s string, parts ...string) bool {
	return slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(s, part) })
}

func commonPrefix(a, b []byte) (n int) {
	for n < len(a) && n < len(b) && a[n] == b[n] {
		n++
	}
	return n
}

// changedPart removes what two values have in common at both ends, except for some context.
func changedPart(a, b []byte) (_, _ []byte) {
	start, end := commonPrefix(a, b), 0
	for end < min(len(a), len(b))-start && a[len(a)-1-end] == b[len(b)-1-end] {
		end++
	}
	start, end = max(start-context, 0), max(end-context, 0)
	return a[start : len(a)-end], b[start : len(b)-end]
}

// shorten returns both values of an edit for display. Long values start near their first difference.
func shorten(e edit) (before, after string) {
	start := 0
	if max(len(e.before), len(e.after)) > maxValue {
		start = max(commonPrefix(e.before, e.after)-context, 0)
	}
	for start > 0 && !utf8.RuneStart(e.before[start]) {
		start--
	}
	part := func(value []byte) string {
		s := clip(string(value[start:min(len(value), start+maxValue+1)]), maxValue)
		if start > 0 {
			return "…" + s
		}
		return s
	}
	return part(e.before), part(e.after)
}

// clip shortens s to n bytes and an ellipsis.
func clip(s string, n int) string {
	if len(s) <= n {
		return s
	}
	for n > 0 && !utf8.RuneStart(s[n]) {
		n--
	}
	return s[:n] + "…"
}

func sum(value []byte) uint64 {
	h := fnv.New64a()
	h.Write(value)
	return h.Sum64()
}
