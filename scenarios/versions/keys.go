package versions

import (
	"regexp"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/scenarios"
)

// namespacedWord matches a namespaced key in a view, with any ":value" that follows it.
var namespacedWord = regexp.MustCompile(`[^\s\[\]{}()@]+/[^\s\[\]{}()@]+`)

// shortKeys writes the keys in a view of client-go as assertions do in the state s: without a
// namespace, unless two keys differ only in it.
func shortKeys(s *state.State, view string) string {
	return namespacedWord.ReplaceAllStringFunc(view, func(word string) string {
		for end := len(word); end > 0; end = strings.LastIndexByte(word[:end], ':') { // a name can have colons too
			if key, ok := s.Find(word[:end]); ok {
				return s.Name(key) + word[end:]
			}
		}
		return word
	})
}

// wantHolds compares an assertion, which may spell out namespaces, with a view that has short keys.
func wantHolds(w scenarios.Want, s *state.State, view string) bool {
	short := w
	short.Value = shortKeys(s, w.Value)
	return w.Holds(view) || short.Holds(view)
}

// callWithWholeKey prints a handler call as the oracle does. Calls are compared several steps later,
// when the short name may no longer be unique.
func callWithWholeKey(s *state.State, n state.Note) string {
	return strings.ReplaceAll(s.CallText(n), s.Name(n.Key)+"@", s.Text(n.Key)+"@")
}

// resultMatches reports whether a command gave the expected result. A scenario can omit the namespace
// from the result of a read.
func resultMatches(verb, got, want string) bool {
	_, name, _ := strings.Cut(got, "/")
	return got == want || verb == "read" && name == want
}
