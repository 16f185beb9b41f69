package gocode

import (
	"testing"

	"github.com/informerscope/informerscope/core/controlloop/script"
)

func TestGoSpellingsMeanTheSame(t *testing.T) {
	listing := func(line string) string {
		t.Helper()
		p, err := script.Parse("kind Widget spec.n:int status.tier status.lastSync:int\ncontroller c {\nFor Widget\nReconcile {\nw = try Get Widget\npods = List Pod\n" + line + "\n}\n}")
		if err != nil {
			t.Fatalf("%s: %v", line, err)
		}
		return Find(p, "c_controller.go").String()
	}
	for goLine, line := range map[string]string{
		`w.Status.Tier = w.Labels["tier"]`:                            `w.status.tier = w.labels.tier`,
		`w.Status.LastSync++`:                                         `w.status.lastSync = w.status.lastSync + 1`,
		`w.spec.n -= len(pods.Items) + 1`:                             `w.spec.n = w.spec.n - (len(pods) + 1)`,
		`r.Status().Update(ctx, &w)`:                                  `Status.Update w`,
		`err = r.Patch(ctx, w, client.MergeFrom(base))`:               `try Patch w`,
		`controllerutil.AddFinalizer(w, "a.io/b")`:                    `AddFinalizer w "a.io/b"`,
		`return ctrl.Result{}, nil`:                                   `return`,
		`return ctrl.Result{RequeueAfter: 10 * time.Second}, err`:     `return RequeueAfter 10s, err`,
		`return ctrl.Result{}, errors.New("no")`:                      `return error "no"`,
		"if !w.DeletionTimestamp.IsZero() {\n}":                       "if deleting(w) {\n}",
		"if err != nil && !apierrors.IsConflict(err) {\n}":            "if err && !Conflict {\n}",
		"if w.Generation != w.Spec.N {\n}":                            "if w.generation != w.spec.n {\n}",
		"for _, p := range pods.Items {\nr.Delete(ctx, &p)\n}":        "for p in pods {\nDelete p\n}",
		`w.Status.Tier = req.Name + " w.Spec.N req.Name time.Second"`: `w.status.tier = name + " w\x2eSpec\x2eN req\x2eName time\x2eSecond"`,

		"if err := r.Status().Update(ctx, w); err != nil {\nreturn ctrl.Result{}, err\n}": "Status.Update w",
		"if err = r.Delete(ctx, w); client.IgnoreNotFound(err) != nil {\nreturn err\n}":   "try Delete w\nif err && !NotFound {\nreturn err\n}",
		"if NotFound {\n} else if err := r.Update(ctx, w); err != nil {\nreturn err\n}":   "if NotFound {\n} else {\nUpdate w\n}",
	} {
		if got, want := listing(goLine), listing(line); got != want {
			t.Errorf("%s becomes\n%s\nwant\n%s", goLine, got, want)
		}
	}
}
