package hookruntime

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

func TestMutationWithoutAWrite(t *testing.T) {
	for want, change := range map[string]func(*corev1.Pod){
		"": func(p *corev1.Pod) {
			p.Kind, p.DeepCopy().Labels["new"] = "", "x"
			_ = p.Spec.Volumes[0].EmptyDir.SizeLimit.String()
		},
		"metadata.labels":                        func(p *corev1.Pod) { shallow := *p; shallow.Labels["new"] = "x" },
		"metadata.annotations":                   func(p *corev1.Pod) { p.Annotations = map[string]string{} },
		"metadata.finalizers[0]":                 func(p *corev1.Pod) { p.Finalizers[0] = "other" },
		"spec.containers[0].image":               func(p *corev1.Pod) { p.Spec.Containers[0].Image = "web:2" },
		"status.conditions[1].status":            func(p *corev1.Pod) { p.Status.Conditions[1].Status = "True" },
		"metadata.ownerReferences[0].controller": func(p *corev1.Pod) { *p.OwnerReferences[0].Controller = false },
	} {
		for _, list := range []bool{false, true} {
			r, pod := testRecorder(t, 1), testPod()
			pod.Spec.Volumes = []corev1.Volume{{VolumeSource: corev1.VolumeSource{EmptyDir: &corev1.EmptyDirVolumeSource{SizeLimit: resource.NewQuantity(1, resource.BinarySI)}}}}
			i, q := r.NewInformer(pod), r.NewQueue("web", false)
			defer i.Run(nil)()
			deliver(i, "Added", "shop/web", pod)
			for range 2 {
				reconcile(q, "a", func() {
					if list {
						i.ReadList("", nil, 1)
					} else {
						i.ReadKey("shop/web")
					}
					change(pod)
				})
			}
			got := ""
			for _, m := range analyze(t, r).Mutations {
				if got += changesText(m.Diff); m.Reconcile != 1 {
					t.Errorf("%s was changed in reconcile %d", want, m.Reconcile)
				}
			}
			if got != want {
				t.Errorf("list=%t: got %q, want %q", list, got, want)
			}
		}
	}
}

func TestMutationBeforeTheReadHasNoReconcile(t *testing.T) {
	r, cached := testRecorder(t, 1), bothForms(t, testPod())[1].(*unstructured.Unstructured)
	i := r.NewInformer(cached)
	defer i.Run(nil)()
	deliver(i, "Added", "shop/web", cached)
	must(t, unstructured.SetNestedField(cached.Object, "n1", "spec", "nodeName"))
	reconcile(r.NewQueue("web", false), "a", func() { i.ReadKey("shop/web") })
	if m := analyze(t, r).Mutations; len(m) != 1 || changesText(m[0].Diff) != "spec" || m[0].Reconcile != 0 {
		t.Errorf("got %+v", m)
	}
}
