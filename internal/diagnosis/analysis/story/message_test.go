package story

import (
	"strings"
	"testing"
)

func TestGist(t *testing.T) {
	dump, context := strings.Repeat("Field:1, ", 30), strings.Repeat("  Other: 1,\n", 8)
	for name, c := range map[string]struct{ message, want string }{
		"testify": {"Error Trace:\ta.go:1\n\tError: \tNot equal:\nexpected: " + dump + "\nactual: " + dump + "\n\nDiff:\n" + context + "-  Ready: 3,\n+  Ready: 1,\n\tTest: \tTestWeb\n\tMessages: \tstatus",
			"Not equal:|- Ready: 3,|+ Ready: 1,|Messages: status"},
		"go-cmp": {"wrong (-want +got):\n\u00a0\u00a0Web{\n" + context + "-\u00a0\tReady: 3,\n+\u00a0\tReady: 1,\n}",
			"wrong (-want +got):|Web{|Other: 1,|- Ready: 3,|+ Ready: 1,"},
		"Gomega": {"Expected\n    <[]Web | len:1>: [\n" + context + "]\nto have length\n    <int>: 2",
			"Expected|<[]Web | len:1>: [|Other: 1,|to have length|<int>: 2"},
		"two dumps": {"Expected\n<Web>: {\n" + context + "Ready: 1,\n}\nto equal\n<Web>: {\n" + context + "Ready: 3,\n}",
			"Expected|Ready: 1,|to equal|Ready: 3,"},
		"a map": {"Not equal:\n" + dump + "\n" + dump + "\n--- Expected\n+++ Actual\n" + context + "Labels: {\n- a: b,\n}",
			"Not equal:|--- Expected +++ Actual|Labels: {|- a: b,"},
		"short":   {"got\n" + dump + "\nand\nthen\n-1", "got|" + strings.TrimSpace(dump) + "|and|then|-1"},
		"no diff": {context, strings.Repeat("Other: 1,|", 7) + "Other: 1,"},
	} {
		if got := strings.Join(gist(messageLines(c.message)), "|"); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
