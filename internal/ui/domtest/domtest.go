// Package domtest reads and uses a view in tests, as a user would: it skips hidden elements.
package domtest

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/ui/dom"
)

// Text returns the visible text of the nodes.
func Text(nodes ...*dom.Node) string {
	var b strings.Builder
	for _, n := range nodes {
		if !n.Has("hidden") {
			b.WriteString(n.Data())
			b.WriteString(Text(n.Children()...))
		}
	}
	return b.String()
}

// Find returns the first visible element whose attribute has the value, or nil.
func Find(attribute, value string, nodes ...*dom.Node) *dom.Node {
	for _, n := range nodes {
		if n.Has("hidden") {
			continue
		}
		if got, ok := n.Lookup(attribute); ok && got == value {
			return n
		}
		if found := Find(attribute, value, n.Children()...); found != nil {
			return found
		}
	}
	return nil
}

// Click returns the message of the control whose attribute has the value. The test fails if the user
// could not click that control.
func Click(t testing.TB, attribute, value string, nodes ...*dom.Node) dom.Msg {
	t.Helper()
	control := Find(attribute, value, nodes...)
	if control == nil || control.Has("disabled") || control.Handler("click") == nil {
		t.Fatalf("no enabled control has %s=%q in %q", attribute, value, Text(nodes...))
	}
	return control.Handler("click")(dom.Event{})
}
