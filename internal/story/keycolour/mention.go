package keycolour

import (
	"slices"
	"strings"
	"unicode"

	"github.com/informerscope/informerscope/internal/text"
)

const digits = "0123456789"

// word is a range of bytes in a span, and the key that it could stand for.
type word struct {
	from, to int
	key      string
}

// mentions returns the words of a span that certainly stand for keys.
func (k Keys) mentions(span text.Span) []word {
	if k.find == nil {
		return nil
	}
	if key := k.keyOf(span.Text); span.Code && key != "" {
		return []word{{0, len(span.Text), key}}
	}
	all := words(span)
	isKeyList := span.Code
	for i, w := range all {
		all[i].key = k.keyOf(span.Text[w.from:w.to])
		isKeyList = isKeyList && all[i].key != ""
	}
	return slices.DeleteFunc(all, func(w word) bool {
		before, name, after := span.Text[:w.from], span.Text[w.from:w.to], span.Text[w.to:]
		isLabel := strings.HasSuffix(before, "=") || strings.HasPrefix(after, "=")
		if w.key == "" || isLabel {
			return true
		}
		isCertain := isKeyList || isDistinctive(name) || isKeyArgument(before, after)
		return !isCertain
	})
}

// keyOf returns the key of a name, which may end with a resourceVersion, or "".
func (k Keys) keyOf(name string) string {
	if key := k.find(name); key != "" {
		return key
	}
	if bare, versioned := strings.CutSuffix(strings.TrimRight(name, digits), "@"); versioned {
		return k.find(bare)
	}
	return ""
}

// words returns everything in a span that could be a name. Chinese prose has no spaces, so a Chinese
// character belongs to a name only in code style.
func words(span text.Span) (all []word) {
	const punctuation = ".:" // inside a name, but not at its end
	isSeparator := func(r rune) bool {
		if unicode.Is(unicode.Han, r) {
			return !span.Code
		}
		return !unicode.IsLetter(r) && !unicode.IsDigit(r) && !strings.ContainsRune("-_/@&"+punctuation, r)
	}
	at := 0
	for field := range strings.FieldsFuncSeq(span.Text, isSeparator) {
		at += strings.Index(span.Text[at:], field)
		all = append(all, word{from: at, to: at + len(strings.TrimRight(field, punctuation))})
		at += len(field)
	}
	return all
}

// isDistinctive reports whether a name cannot be a word, a quantity, a worker or an API version.
func isDistinctive(name string) bool {
	stem := strings.TrimRight(name, digits)
	isQuantity := strings.IndexAny(name, digits) == 0
	return strings.ContainsAny(name, digits+"/") && !isQuantity && stem != "W" && stem != "v"
}

// keyMethods take a key or an object as their first argument.
var keyMethods = strings.Fields(`Add AddAfter AddRateLimited Delete Done Forget Get GetByKey NumRequeues Reconcile Update When`)

// isKeyArgument reports whether the word between two texts is the first argument of one of keyMethods.
func isKeyArgument(before, after string) bool {
	call, opens := strings.CutSuffix(strings.TrimSuffix(before, `"`), "(")
	ends := after != "" && strings.Contains(`),"`, after[:1])
	return opens && ends && slices.ContainsFunc(keyMethods, func(method string) bool { return strings.HasSuffix(call, method) })
}
