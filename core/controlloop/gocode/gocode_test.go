package gocode

import (
	"go/parser"
	"go/token"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/controlloop/script"
)

// The comment on each line is part of the Go line that it must map to.
const annotated = `kind Widget spec.config spec.replicas:int status.at:time
cache Pod selector app=web
controller my-widget {
  For Widget with GenerationChanged or LabelChanged # predicate.Or(predicate.GenerationChangedPredicate{}, predicate.LabelChangedPredicate{})
  Watches ConfigMap -> referencedBy spec.config # EnqueueRequestsFromMapFunc(r.requestsForConfigMap)
  Owns Pod with FieldChanged status.phase # Owns(&corev1.Pod{}
  MaxConcurrentReconciles 2
  Reconcile {
    w = Get Widget # r.Get(ctx, req.NamespacedName, w)
    d = try APIReader.Get Deployment # err = r.APIReader.Get(
    if !(NotFound || attempt > 2) && !deleting(w) { # if !(apierrors.IsNotFound(err) || attempt > 2) && w.DeletionTimestamp.IsZero() {
      d.spec.replicas = 5 - (w.spec.replicas - 1) # ptr.To(int32(5 - (w.Spec.Replicas - 1)))
      Patch d # r.Patch(ctx, d, client.MergeFrom(dBase))
    } else if expecting { # } else if r.creates.get(
      return RequeueAfter 90s, err # ctrl.Result{RequeueAfter: 90 * time.Second}, err
    }
    pods = List Pod ownedBy w # r.List(ctx, pods
    for p in pods { # for i := range pods.Items {
      expect Delete p # r.Delete(ctx, p)
    }
    repeat 2 { # for i := range 2 {
      Create Pod name=name+"-"+i owner=w labels.app="100%" # r.Create(ctx, newPod)
    }
    w.status.at = now # w.Status.At = metav1.NowMicro()
    Status.Update w # r.Status().Update(ctx, w)
  } # return ctrl.Result{}, nil
}`

func TestEachStatementMapsToItsGoLine(t *testing.T) {
	p, err := script.Parse(annotated)
	if err != nil {
		t.Fatal(err)
	}
	l := Find(p, "my-widget_controller.go")
	if _, err := parser.ParseFile(token.NewFileSet(), l.Name, "package p\n"+l.String(), 0); err != nil {
		t.Errorf("%v\n%s", err, l)
	}
	for i, line := range strings.Split(annotated, "\n") {
		if _, want, ok := strings.Cut(line, " # "); ok {
			if got := l.Lines[l.LineOf(i+1)-1]; !strings.Contains(got.Text, want) || got.Source != i+1 {
				t.Errorf("line %d maps to %+v, want %q", i+1, got, want)
			}
		}
	}
	for name, r := range map[string]Range{"Reconcile": l.Reconcile, "SetupWithManager": l.Setup} {
		if !strings.HasPrefix(l.Lines[r.First-1].Text, "func (r *MyWidgetReconciler) "+name) || l.Lines[r.Last-1].Text != "}" {
			t.Errorf("%s is not at %v:\n%s", name, r, l)
		}
	}
}
