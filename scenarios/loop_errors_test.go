package scenarios

import (
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/controlloop/apiserver"
	"github.com/informerscope/informerscope/core/controlloop/script"
)

func TestGoErrorHandling(t *testing.T) {
	const call = "r.Status().Update(ctx, w)"
	const ignoreForbidden = "if err := " + call + "; err != nil && !apierrors.IsForbidden(err) {\nreturn err\n}"
	for _, c := range []struct{ code, result, message string }{
		{call, "error", "x.iq:10: Go would discard"},
		{"_ = " + call, "ok", ""},
		{"Status.Update w", "error", ""},
		{"if err := " + call + "; err != nil {\nreturn ctrl.Result{}, err\n}", "error", ""},
		{"if err := " + call + "; err != nil {\nreturn ctrl.Result{}, nil\n}", "ok", ""},
		{"if err = " + call + "; err == nil {\n}\nreturn err", "error", ""},
		{ignoreForbidden + "\n" + ignoreForbidden, "ok", ""},
		{ignoreForbidden + "\nreturn err", "", "x.iq:13: err refers to"},
		{"try Update w\n" + ignoreForbidden, "", "x.iq:11: err := hides"},
		{"return ctrl.Result{}, " + call, "error", ""},
		{"return ctrl.Result{}, client.IgnoreNotFound(" + call + ")", "error", ""},
		{"err := " + call + "\nreturn ctrl.Result{}, client.IgnoreNotFound(err)", "error", ""},
		{"p = try Get Widget \"db\"\nreturn ctrl.Result{}, client.IgnoreNotFound(err)", "ok", ""},
		{"p = try Get Widget \"db\"\nreturn ctrl.Result{}, client.IgnoreAlreadyExists(err)", "error", ""},
		{"if err := " + call + "; err != nil {\nreturn ctrl.Result{}, fmt.Errorf(\"update %s: %w\", name, err)\n}", "error", ""},
		{"return ctrl.Result{}, client.IgnoreNotFound(err)", "", "x.iq:10: err refers to"},
		{"return ctrl.Result{}, r.Get(ctx, key, w)", "", "x.iq:10: a return can call only"},
		{"if err := r.Get(ctx, key, w); err != nil {\n}", "", "x.iq:10: an if can call only"},
	} {
		l, err := Parse("x.iq", "id: x\n\nkind Widget status.phase\nobject Widget web\ncontroller widget {\nFor Widget\nReconcile {\n"+
			"w = Get Widget\nw.Status.Phase = \"Ready\"\n"+c.code+"\n}\n}\n\nforbid update Widget\nstart\nrun for 1ms\n----\nresults=[web:"+c.result+"]\n")
		message := ""
		if err != nil {
			message = err.Error()
		} else {
			for _, warning := range l.Warnings("en") {
				message += warning.Error()
			}
			for _, failure := range l.Check() {
				t.Errorf("%s: %v", c.code, failure)
			}
		}
		if !strings.HasPrefix(message, c.message) || c.message == "" && message != "" {
			t.Errorf("%s: got %q, want %q", c.code, message, c.message)
		}
	}
}

// Readers copy the fixes and solutions, so each must return an error that it did not expect.
func TestFixedControllersReturnUnexpectedErrors(t *testing.T) {
	lessons := slices.Clone(List())
	for _, x := range Exercises() {
		lessons = append(lessons, x.Lesson)
	}
	for _, l := range lessons {
		if l.program == nil {
			continue
		}
		var visit func(body, after []*script.Stmt)
		visit = func(body, after []*script.Stmt) {
			for i, s := range body {
				rest := slices.Concat(body[i+1:], after)
				if s.Try && !returnsError(rest) {
					t.Errorf("%s:%d: an unexpected error of this call is lost", l.File, s.Line)
				}
				visit(s.Body, rest)
				visit(s.Else, rest)
			}
		}
		for _, variant := range l.program.Variants[1:] {
			for _, c := range variant.Controllers {
				visit(c.Body, nil)
			}
		}
	}
}

// returnsError reports whether body returns err if err is none of the errors that a condition can name.
func returnsError(body []*script.Stmt) bool {
	for i, s := range body {
		switch {
		case s.Try, s.Op == script.Return:
			return s.Result.Err
		case s.Op == script.If && !s.Contains(testsError): // either branch can run
			return returnsError(slices.Concat(s.Body, body[i+1:])) && returnsError(slices.Concat(s.Else, body[i+1:]))
		case s.Op == script.If && holdsForOtherError(s.X):
			return returnsError(slices.Concat(s.Body, body[i+1:]))
		case s.Op == script.If:
			return returnsError(slices.Concat(s.Else, body[i+1:]))
		}
	}
	return false
}

func testsError(x *script.Expr) bool { return slices.Contains(script.ErrorTests, x.Op) }

func holdsForOtherError(x *script.Expr) bool {
	switch x.Op {
	case "!":
		return !holdsForOtherError(x.X)
	case "&&":
		return holdsForOtherError(x.X) && holdsForOtherError(x.Y)
	case "||":
		return holdsForOtherError(x.X) || holdsForOtherError(x.Y)
	}
	return x.Op == "err"
}

// Learners take the solutions to the lab, so none may contain a mistake that its trials reject.
func TestSolutionsAvoidTheMistakesOfTheLab(t *testing.T) {
	for _, x := range Exercises() {
		if x.program == nil {
			continue
		}
		for code, harm := range map[string]string{
			"GenerationChanged": "filters the event that corrects a stale status",
			"generateName":      "creates a duplicate if a saved Create returns an error",
			"Conflict":          "drops a write that needs a retry",
		} {
			if strings.Contains(x.Fixed(), code) {
				t.Errorf("%s: %s %s", x.ID, code, harm)
			}
		}
		for _, c := range x.program.Variant(solutionVariant).Controllers {
			for _, s := range c.Body {
				if strings.HasPrefix(string(s.Op), "Status.") {
					t.Errorf("%s:%d: the status is written even if it has not changed", x.File, s.Line)
				}
			}
		}
	}
}

func TestEveryKindIsBuiltInOrCanBeDeclared(t *testing.T) {
	const text = "id: x\n\nkind W\nkind Job\nobject W w\ncontroller c {\nFor W\nOwns $\nReconcile {\n}\n}\n" +
		"start\nrun until idle\nkubectl create $ child owner=W/w\nrun until idle\n----\nreconciles=2"
	for _, kind := range append(apiserver.Builtin[:], apiserver.KindOf("Job")) {
		if r := runLoop(t, strings.ReplaceAll(text, "$", kind.Name)); len(r.Failures) > 0 {
			t.Errorf("Owns %s: %v", kind.Name, r.Failures)
		}
	}
}
