package scenarios

import (
	"strings"
	"testing"
)

const markedLesson = `id: marked

controller c {
  For Pod
  Reconcile {
    p = Get Pod
    Update p
  }
}
variant fixed {
  cache Pod disabled
}

start
@first **One.**
%s

run until idle
deploy fixed
`

func TestSubjectsAndBugsAreRead(t *testing.T) {
	l, err := Parse("x.iq", strings.Replace(markedLesson, "%s", "@@！  cache  Pod，write\n@@bug Update p => It changes nothing.", 1))
	if err != nil {
		t.Fatal(err)
	}
	if got := l.Items[1].Subject; got != "!cache Pod,write" {
		t.Errorf("the subject is %q", got)
	}
	if bug := l.BugAt(2); bug == nil || bug.Line != 7 || l.Text("en", bug.ID) != "It changes nothing." {
		t.Errorf("step 2 marks %+v, want line 7", bug)
	}
	if l.BugAt(0) != nil || l.BugAt(3) != nil {
		t.Error("the bug is marked before its step or after the fix")
	}
	if bare, _ := Parse("x.iq", strings.Replace(markedLesson, "%s", "", 1)); bare.Fingerprint() != l.Fingerprint() {
		t.Error("the marks change what is verified")
	}
}

func TestMistakesInSubjectsAndBugsAreExplained(t *testing.T) {
	for line, want := range map[string]string{
		"@@":                   "subject is missing",
		"@@ cahce Pod":         `did you mean "cache"`,
		"@@ cache":             "such as cache Pod",
		"@@ cache Pdo":         "unknown kind",
		"@@queue":              "followed by a space",
		"@@ queue\n@@ write":   "already has a subject",
		"@@bug Update p":       "and a sentence",
		"@@bug Pod => Twice.":  "matches 2",
		"@@bug List => Never.": "matches 0",
	} {
		if _, err := Parse("x.iq", strings.Replace(markedLesson, "%s", line, 1)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %q", line, err, want)
		}
	}
}
