package route

import (
	"fmt"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/scenarios"
)

func parse(t *testing.T, steps string) *scenarios.Lesson {
	t.Helper()
	l, err := scenarios.Parse("", "id: x\nworkers: W1\n\n"+steps)
	if err != nil {
		t.Fatal(err)
	}
	return l
}

const threeSteps = "Add a\n@added A.\n\nAdd b\n\nW1 Get\n@taken B.\n"

func TestOnlyAValueWithALetterIsAnID(t *testing.T) {
	for value, want := range map[string]bool{"done": true, "try-2": true, "2nd": true, "12": false, "-1": false, "": false, "Done": false, "a b": false} {
		if got := IsStepID(value); got != want {
			t.Errorf("IsStepID(%q) = %v, want %v", value, got, want)
		}
	}
}

func TestFindReturnsTheStepOfAnID(t *testing.T) {
	l := parse(t, threeSteps)
	if n, ok := stepWithID(l, "taken"); n != 3 || !ok {
		t.Errorf("taken is step %d (%v), want 3", n, ok)
	}
	for _, id := range []string{"", "gone"} {
		if n, ok := stepWithID(l, id); ok {
			t.Errorf("%q is step %d, want none", id, n)
		}
	}
	if _, ok := stepWithID(nil, "taken"); ok || listStepIDs(nil) != "" || StepID(l, 99) != "" {
		t.Error("a missing lesson or step has an id")
	}
}

func TestListIsLimited(t *testing.T) {
	var steps strings.Builder
	for i := range maxListed + 1 {
		fmt.Fprintf(&steps, "Add a\n@s%d A.\n\n", i)
	}
	if got := listStepIDs(parse(t, steps.String())); !strings.HasPrefix(got, "s0, s1, ") || !strings.HasSuffix(got, "s15, …") {
		t.Errorf("the list is %q, want s0 to s15 and an ellipsis", got)
	}
}

func TestBranchesKeepTheNumberOfAStepWithoutAnID(t *testing.T) {
	if got, want := BranchesWithIDs(parse(t, threeSteps), "1:Add c\n2:Add d"), "added:Add c\n2:Add d"; got != want {
		t.Errorf("the branches are %q, want %q", got, want)
	}
}
