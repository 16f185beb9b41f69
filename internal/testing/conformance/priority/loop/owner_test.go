package loop

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
)

// The simulator has one namespace, so this test checks what the lesson old-child says about others.
func TestOwnerInAnotherNamespace(t *testing.T) {
	owner, child, scheme := newObject("Widget"), newObject("Pod"), runtime.NewScheme()
	owner.SetName("web")
	owner.SetNamespace("shop")
	child.SetNamespace("other")
	if err := controllerutil.SetControllerReference(owner, child, scheme); err == nil || !strings.HasPrefix(err.Error(), "cross-namespace owner references are disallowed") {
		t.Errorf("SetControllerReference returns %v", err)
	}
	owner.SetNamespace("")
	if err := controllerutil.SetControllerReference(owner, child, scheme); err != nil {
		t.Fatalf("with a cluster-scoped owner, SetControllerReference returns %v", err)
	}

	// If Widgets have namespaces, Owns takes the same reference to mean the child's namespace.
	mapper := meta.NewDefaultRESTMapper(nil)
	mapper.Add(gvkOf("Widget"), meta.RESTScopeNamespace)
	queue := workqueue.NewTypedRateLimitingQueue(workqueue.DefaultTypedControllerRateLimiter[request]())
	handler.EnqueueRequestForOwner(scheme, mapper, owner).Create(t.Context(), event.CreateEvent{Object: child}, queue)
	queue.ShutDown()
	if got, _ := queue.Get(); got.String() != "other/web" {
		t.Errorf("Owns queues %s, want other/web", got)
	}
}
