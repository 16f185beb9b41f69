package scenarios

import (
	"slices"
	"strings"
	"testing"
)

// edited applies pairs of old and new text, and fails if an old text is missing.
func edited(t *testing.T, text string, pairs ...string) string {
	t.Helper()
	for i := 0; i < len(pairs); i += 2 {
		if !strings.Contains(text, pairs[i]) {
			t.Fatalf("%q is not in:\n%s", pairs[i], text)
		}
		text = strings.ReplaceAll(text, pairs[i], pairs[i+1])
	}
	return text
}

func TestControlLoopLessonsAssertEveryStepAndDeployAFix(t *testing.T) {
	_, part := PartOf(Find("control-loop"))
	_, practice := PartOf(Find("shutdown"))
	for _, l := range slices.Concat(part.Lessons, practice.Lessons) {
		fixed := false
		for _, it := range l.Items[1:] {
			if it.Beat == "" || len(it.Expect) == 0 {
				t.Errorf("%s:%d: the step needs a caption and assertions", l.File, it.Line)
			}
			for _, c := range it.Calls {
				fixed = fixed || c.Command.Verb == "deploy" && c.Command.Text == "fixed"
			}
		}
		if !fixed {
			t.Errorf("%s never deploys its fix", l.ID)
		}
	}
}

// Some captions and notes say what would happen with other code or more objects. The lesson's assertions
// must pass with those changes too.
func TestClaimsAboutVariationsOfLessons(t *testing.T) {
	for id, pairs := range map[string][]string{
		"status-loop":      {"\n    Status.Update w\n", "\n    Status.Update w\n    return RequeueAfter 1m\n"},
		"finalizers":       {"For Widget", "For Widget with GenerationChanged"},
		"fan-out":          {"1..4", "1..500", "reconciles=4", "reconciles=500", "reconciles=9", "reconciles=1001", "a1 a2 a3 a4", "a1 ... a99"},
		"controller-fight": {"For Deployment", "For Deployment with GenerationChanged"},
		"reconcile-result": {"1..118", "1..998", "=120", "=1000", "=240", "=2000", "=220", "=1100", "x20", "x900", "t=42s", "t=2m10s"},
	} {
		l, err := Parse(id+".iq", edited(t, strings.Join(Find(id).lines, "\n"), pairs...))
		if err != nil {
			t.Fatal(err)
		}
		r, err := l.Run(l.Engines[0])
		if err != nil {
			t.Fatal(err)
		}
		for _, f := range r.Failures {
			t.Error(f)
		}
	}
}

func TestEmptyReconcilerSolvesNoExercise(t *testing.T) {
	_, part := PartOf(Find("control-loop"))
	if n := len(part.Exercises()); n < 5 {
		t.Fatalf("got %d exercises, want at least 5", n)
	}
	for _, x := range part.Exercises() {
		if r, err := x.Attempt("controller widget {\nFor Widget\nReconcile {\n}\n}"); r == nil || len(r.Failures) == 0 {
			t.Errorf("%s: no assertion failed (error: %v)", x.ID, err)
		}
	}
}

func TestExercisesAcceptOtherFixesAndRejectPartialOnes(t *testing.T) {
	const create = `Create Pod generateName=name+"-" owner=w`
	cleanUpFirst := func(cleanup string) []string {
		return []string{`b = Get Bucket name + "-data"`, "", "Delete b", "", "RemoveFinalizer", cleanup + "\nRemoveFinalizer"}
	}
	for _, c := range []struct {
		id, name string
		solves   bool
		edits    []string // of the starter
	}{
		{"stop-the-loop", "generation predicate", false, []string{"For Widget", "For Widget with GenerationChanged"}},
		{"stop-the-loop", "label predicate", false, []string{"For Widget", "For Widget with LabelChanged"}},
		{"stop-the-loop", "constant revision", false, []string{"w.status.revision + 1", "1"}},
		{"stop-the-loop", "early return", true, []string{"Get Widget", "Get Widget\nif w.status.tier == w.labels.tier {\nreturn\n}"}},
		{"follow-the-child", "only the owner", false, []string{"name=name", "name=name owner=w"}},
		{"follow-the-child", "only the filter", false, []string{"WithEventFilter GenerationChanged", ""}},
		{"follow-the-child", "polling", false, []string{"name=name", "name=name owner=w", "\n  }\n}", "\nreturn RequeueAfter 100ms\n}\n}"}},
		{"follow-the-child", "no predicate", true, []string{"name=name", "name=name owner=w", "WithEventFilter GenerationChanged", ""}},
		{"follow-the-child", "predicate only on the Widget", true, []string{"name=name", "name=name owner=w", "WithEventFilter GenerationChanged", "", "For Widget", "For Widget with GenerationChanged"}},
		{"follow-the-child", "as in the lesson", true, []string{"Create Pod", "controllerutil.SetControllerReference(w, p, r.Scheme)\nCreate Pod", "WithEventFilter GenerationChanged", ""}},
		{"follow-the-child", "as in the hint", true, []string{"Create Pod", "SetControllerReference(w)\nCreate Pod", "WithEventFilter GenerationChanged", ""}},
		{"follow-the-child", "plain owner", false, []string{"Create Pod", "SetOwnerReference w\nCreate Pod", "WithEventFilter GenerationChanged", ""}},
		{"watch-the-config", "every Widget", false, []string{"Owns ConfigMap", "Watches ConfigMap -> all"}},
		{"watch-the-config", "polling", false, []string{"\n  }\n}", "\nreturn RequeueAfter 1s\n}\n}"}},
		{"watch-the-config", "predicate", true, []string{"For Widget", "For Widget with GenerationChanged", "Owns ConfigMap", "Watches ConfigMap -> referencedBy spec.config"}},
		{"no-extra-pods", "predicate", false, []string{"For Widget", "For Widget with GenerationChanged"}},
		{"no-extra-pods", "sleep", false, []string{"\n  }\n}", "\nSleep 3s\n}\n}"}},
		{"no-extra-pods", "first attempt only", false, []string{"Get Widget", "Get Widget\nif attempt > 1 {\nreturn\n}"}},
		{"no-extra-pods", "dropped error", false, []string{" - len(pods)", "", create, `try Create Pod name=name+"-"+i owner=w`}},
		{"no-extra-pods", "fixed names", true, []string{" - len(pods)", "", create, `try Create Pod name=name+"-"+i owner=w` + "\nif err && !AlreadyExists {\nreturn err\n}"}},
		{"no-extra-pods", "expectations", true, []string{"Get Widget", "Get Widget\nif expecting {\nreturn\n}", create, "expect " + create}},
		{"no-extra-pods", "uncached list", true, []string{"List Pod", "APIReader.List Pod"}},
		{"finish-the-cleanup", "no cleanup", false, cleanUpFirst("")},
		{"finish-the-cleanup", "only reordered", false, cleanUpFirst("b = Get Bucket name + \"-data\"\nDelete b")},
		{"finish-the-cleanup", "ignored error", false, cleanUpFirst("b = try Get Bucket name + \"-data\"\nif err == nil {\ntry Delete b\n}")},
		{"finish-the-cleanup", "list", true, cleanUpFirst("all = List Bucket\nfor b in all {\nif b.name == name + \"-data\" {\nDelete b\n}\n}")},
	} {
		t.Run(c.id+"/"+c.name, func(t *testing.T) {
			x := ExerciseNamed(c.id)
			r, err := x.Attempt(edited(t, x.Starter(), c.edits...))
			if err != nil {
				t.Fatal(err)
			}
			if solved := len(r.Failures) == 0; solved != c.solves {
				t.Errorf("solved = %t, want %t; failures: %v", solved, c.solves, r.Failures)
			}
		})
	}
}

func TestAMisplacedSetControllerReferenceSaysWhereItGoes(t *testing.T) {
	x := ExerciseNamed("follow-the-child")
	for _, rest := range []string{"\nctrl.SetControllerReference(w, p, r.Scheme)", " SetControllerReference(w)", " SetControllerReference=w",
		"\nif err := ctrl.SetControllerReference(w, p, r.Scheme); err != nil {\n}"} {
		_, err := x.Attempt(edited(t, x.Starter(), "name=name", "name=name"+rest))
		if err == nil || !strings.Contains(err.Error(), "on its own line above Create") {
			t.Errorf("%q: got the error %v", rest, err)
		}
	}
}
