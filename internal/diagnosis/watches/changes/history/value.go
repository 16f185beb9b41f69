package history

import (
	"bytes"
	"hash/fnv"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Pattern says how a value changed. The patterns are ordered by how much they look like progress.
type Pattern int

// The patterns.
const (
	Timestamp Pattern = iota + 1
	Order
	Hash
	Version // a copy of a resourceVersion
	Hidden  // the content is not read
	Cycle   // back to a recent value
	Progress
)

var patternNames = [...]string{Timestamp: "timestamp", Order: "order", Hash: "hash", Version: "version", Cycle: "cycle", Hidden: "content", Progress: "busy"}

// String returns the name that findings use for the pattern.
func (p Pattern) String() string { return patternNames[p] }

const (
	maxValue      = 160     // bytes of a value that are kept
	maxClassified = 8 << 10 // bytes of a changed part that are searched for timestamps and hashes
	context       = 40      // bytes around a changed part, which is enough for a timestamp or a UUID
	cycleLength   = 4       // values
	MinVersion    = 3       // digits of a resourceVersion that a value does not contain by chance
)

var tokens = regexp.MustCompile(`[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|[0-9A-Za-z+/=\\]{8,}`)

// classify returns the pattern of an edit, whose sample is s. earlier holds the field's previous changes.
func classify(e edit, earlier []Sample, s Sample) Pattern {
	before, after := changedPart(e.before, e.after)
	// A field that appears or disappears is a change, whatever its value.
	searched := min(len(e.before), len(e.after)) > 0 && len(before)+len(after) <= maxClassified
	sameWithout := func(re *regexp.Regexp, mask func([]byte) []byte) bool {
		return searched && bytes.Equal(re.ReplaceAllFunc(before, mask), re.ReplaceAllFunc(after, mask))
	}
	recent := earlier[max(len(earlier)-cycleLength+1, 0):]
	returns := slices.ContainsFunc(recent, func(old Sample) bool { return old.Before == s.After })
	isCycle := returns && len(earlier) > 1 // to undo one change is no cycle
	isFile := searched && len(e.before) == len(e.after) && len(e.after) <= maxClassified && bytes.Contains(before, []byte(`\n`))
	pattern := Progress
	switch {
	case e.reordered:
		return Order
	case isShuffled(e.before, e.after):
		pattern = Order
	case e.opaque:
		return Hidden
	case sameWithout(timestamps, func([]byte) []byte { return nil }) && followsClock(before, after, earlier, s):
		pattern = Timestamp
	case isFile && isShuffled(timestamps.ReplaceAll(e.before, nil), timestamps.ReplaceAll(e.after, nil)):
		pattern = Order // a generated file often says when it was made
	case isCycle:
		return Cycle
	case e.isImage(): // a new image is progress, whatever its tag
	case sameWithout(tokens, maskRandom) || searched && sameButForRandom(before, after):
		return Hash
	}
	// A new credential counts as a random value, whatever it looks like.
	switch {
	case !e.newCredential:
		return pattern
	case isCycle:
		return Cycle
	}
	return max(pattern, Hash)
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

func commonPrefix[T string | []byte](a, b T) (n int) {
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

// Clip shortens s to n bytes and an ellipsis.
func Clip(s string, n int) string {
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

// isImage reports whether an edit changes the image of a container.
func (e edit) isImage() bool {
	n := len(e.path)
	return n > 2 && e.leaf() == "image" && slices.Contains([]string{"containers", "initContainers"}, e.path[n-3].name)
}

// isCertificate reports whether a value starts with a certificate in PEM format, or with its base64 encoding.
func isCertificate(value []byte) bool {
	return bytes.HasPrefix(value, []byte(`"-----BEGIN CERT`)) || bytes.HasPrefix(value, []byte(`"LS0tLS1CRUdJTiBDRVJU`))
}

// HasTimestamp reports whether a value contains something that looks like a time.
func HasTimestamp(value string) bool { return timestamps.MatchString(value) }
