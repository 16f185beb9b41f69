package trial

import (
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	labv1 "example.com/lab/api/v1"
)

// otherFinalizer belongs to another controller.
const otherFinalizer = "other.example.com/backup"

var (
	web      = client.ObjectKey{Namespace: "default", Name: "web"}
	db       = client.ObjectKey{Namespace: "default", Name: "db"}
	otherWeb = client.ObjectKey{Namespace: "shop", Name: "web"}
)

func (w *world) create(key client.ObjectKey, replicas int32) {
	w.step("create", key, replicas)
	w.wanted[key] = replicas
	widget := &labv1.Widget{Spec: labv1.WidgetSpec{Replicas: replicas}}
	widget.Namespace, widget.Name = key.Namespace, key.Name
	w.must(w.user.Create(w.ctx, widget))
}

// given creates web and waits for the controller.
func (w *world) given(replicas int32) {
	w.create(web, replicas)
	w.settle()
}

// current returns web, which must exist.
func (w *world) current() *labv1.Widget {
	widget := w.widget(web)
	w.require(widget != nil, "spec", "spec-changed", web)
	return widget
}

func (w *world) edit(change func(*labv1.Widget)) {
	widget := w.current()
	patch := client.MergeFrom(widget.DeepCopy())
	change(widget)
	w.must(w.user.Patch(w.ctx, widget, patch))
}

func (w *world) scale(replicas int32) {
	w.step("scale", replicas)
	w.wanted[web] = replicas
	w.edit(func(widget *labv1.Widget) { widget.Spec.Replicas = replicas })
}

// describe causes a reconcile that needs no change to the Pods, even with GenerationChangedPredicate.
func (w *world) describe() {
	w.wait(50 * time.Millisecond)
	w.step("describe")
	w.edit(func(widget *labv1.Widget) { widget.Spec.Description = fmt.Sprint("edit ", widget.Generation) })
}

func (w *world) addOtherFinalizer() {
	w.step("finalize", otherFinalizer)
	w.edit(func(widget *labv1.Widget) { widget.Finalizers = append(widget.Finalizers, otherFinalizer) })
}

func (w *world) deleteWidget() {
	w.step("delete", "Widget", web)
	delete(w.wanted, web)
	w.must(w.user.Delete(w.ctx, w.current()))
}

func (w *world) deletePod(pod *corev1.Pod) {
	w.step("delete", "Pod", pod.Name)
	w.podChanged.Store(true)
	w.must(w.user.Delete(w.ctx, pod))
}

func (w *world) setPhase(pod *corev1.Pod, phase corev1.PodPhase) {
	w.step("phase", pod.Name, phase)
	w.podChanged.Store(true)
	patch := client.MergeFrom(pod.DeepCopy())
	pod.Status.Phase = phase
	w.must(w.user.Status().Patch(w.ctx, pod, patch))
}

func (w *world) hold(kind string) {
	w.step("hold", kind, faultDuration)
	w.server.Hold(kind, faultDuration)
}
