package direct

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes/scheme"
	fakecorev1 "k8s.io/client-go/kubernetes/typed/core/v1/fake"
	clienttesting "k8s.io/client-go/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

var (
	web     = metav1.ObjectMeta{Namespace: "shop", Name: "web"}
	request = reconcile.Request{NamespacedName: client.ObjectKey{Namespace: "shop", Name: "web"}}
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func TestLabel(t *testing.T) {
	r := labeller{fake.NewFakeClient(&corev1.Pod{ObjectMeta: web})}
	for range 2 {
		_, err := r.Reconcile(t.Context(), request)
		must(t, err)
	}
}

func TestClientset(t *testing.T) {
	tracker := clienttesting.NewObjectTracker(scheme.Scheme, scheme.Codecs.UniversalDecoder())
	must(t, tracker.Add(&corev1.Pod{ObjectMeta: web}))
	core := &fakecorev1.FakeCoreV1{Fake: &clienttesting.Fake{}}
	core.AddReactor("*", "*", clienttesting.ObjectReaction(tracker))
	bound := &corev1.Pod{ObjectMeta: web, Spec: corev1.PodSpec{NodeName: "node-1"}}
	_, err := core.Pods("shop").Update(t.Context(), bound, metav1.UpdateOptions{})
	must(t, err)
	must(t, core.Pods("shop").Delete(t.Context(), "web", metav1.DeleteOptions{}))
}

func TestPhase(t *testing.T) {
	r, pod := labeller{fake.NewFakeClient(&corev1.Pod{ObjectMeta: web})}, &corev1.Pod{}
	_, err := r.Reconcile(t.Context(), request)
	must(t, err)
	must(t, r.Get(t.Context(), request.NamespacedName, pod))
	if pod.Status.Phase != corev1.PodRunning {
		t.Error("the Pod is not running")
	}
}
