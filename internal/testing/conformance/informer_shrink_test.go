package conformance

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
)

// checkInformerScript ends the test if the script shows a difference, and saves a shorter script that does.
func checkInformerScript(t *testing.T, e engine, number uint64, script []string, differs func([]string) string) {
	t.Helper()
	diff := differs(script)
	if diff == "" {
		return
	}
	// A shorter script can differ for another reason, such as a missing sleep after a random backoff.
	t.Logf("script %d of -seed=%d, engine %q:\n%s", number, seed(), e.name, diff)
	script, diff = shrinkInformerScript(script, diff, differs)
	comment := "# engine " + e.name + "\n# " + strings.ReplaceAll(strings.TrimSpace(diff), "\n", "\n# ")
	text := comment + "\n" + strings.Join(script, "\n") + "\n"
	t.Fatalf("kept as %s:\n%s", keep(t, "informer", number, text), text)
}

// shrinkInformerScript removes the lines that a difference does not need. It returns the last difference
// that it saw, because one that depends on scheduling may not appear again.
func shrinkInformerScript(script []string, diff string, differs func([]string) string) ([]string, string) {
	short := shrink(script, func(candidate []string) bool {
		if !validInformerScript(candidate) {
			return false
		}
		found := differs(candidate)
		if found != "" {
			diff = found
		}
		return found != ""
	})
	return short, diff
}

// validInformerScript reports whether each Pod and handler exists when a line uses it, and no Pod is
// created while it exists.
func validInformerScript(script []string) bool {
	exists := map[string]bool{}
	for _, line := range script {
		verb, rest, _ := strings.Cut(line, " ")
		name, _, _ := strings.Cut(rest, " ")
		switch verb {
		case "create", "handler":
			if exists[name] {
				return false
			}
			exists[name] = true
		case "update", "delete", "hold", "release", "remove":
			if !exists[name] {
				return false
			}
			exists[name] = verb != "delete"
		}
	}
	return true
}

func TestShrinkingKeepsTheLinesThatOthersNeed(t *testing.T) {
	script := []string{"create p1 n1", "create p2 n1", "handler h0", "handler h1", "start", "hold h1", "delete p2", "update p1 n2"}
	short, diff := shrinkInformerScript(script, "first", func(s []string) string {
		if slices.Contains(s, "hold h1") && slices.Contains(s, "update p1 n2") {
			return strings.Join(s, "; ")
		}
		return ""
	})
	const want = "create p1 n1; handler h1; hold h1; update p1 n2"
	if strings.Join(short, "; ") != want || diff != want {
		t.Errorf("got the script %q and the difference %q, want %q for both", short, diff, want)
	}
}

func TestShrinkingKeepsADifferenceThatDoesNotRepeat(t *testing.T) {
	for _, generate := range []func(*rand.Rand) []string{informerScript, resyncScript, panicScript} {
		for i := range uint64(3) {
			script := generate(rand.New(rand.NewPCG(seed(), i)))
			runs := 0
			short, diff := shrinkInformerScript(script, "first", func(s []string) string {
				runs++
				// runOurs panics on an invalid script, and has no verb "anger".
				supported := slices.DeleteFunc(slices.Clone(s), func(line string) bool { return strings.HasPrefix(line, "anger") })
				runOurs(engines()[0], supported)
				return ""
			})
			if runs == 0 || !slices.Equal(short, script) || diff != "first" {
				t.Errorf("-seed=%d: after %d runs, %q became %q with the difference %q", seed(), runs, script, short, diff)
			}
		}
	}
}
