// Package controller is one solution of all six stages. To try it, copy this file to internal/controller.
package controller

import (
	"context"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	labv1 "example.com/lab/api/v1"
	"example.com/lab/internal/bucket"
)

// WidgetReconciler reconciles Widgets. If you add fields, set them in SetupWithManager.
type WidgetReconciler struct {
	client.Client // Get and List read the cache. Writes go to the API server.

	Scheme  *runtime.Scheme
	Buckets bucket.Service
}

// SetupWithManager declares which events cause a reconcile.
func (r *WidgetReconciler) SetupWithManager(mgr ctrl.Manager) error {
	return ctrl.NewControllerManagedBy(mgr).
		For(&labv1.Widget{}).
		Owns(&corev1.Pod{}). // Stage 2: a Pod's event queues its owner.
		Complete(r)
}

// Reconcile makes the cluster match the Widget that req names.
func (r *WidgetReconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	// Stage 1: a Widget that is gone needs no retry.
	w := &labv1.Widget{}
	if err := r.Get(ctx, req.NamespacedName, w); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}

	// Stage 6: create nothing for a Widget that is being deleted.
	if !w.DeletionTimestamp.IsZero() {
		return ctrl.Result{}, r.deleteBucket(ctx, w)
	}
	if err := r.createBucket(ctx, w); err != nil {
		return ctrl.Result{}, err
	}

	// Stage 1: read the current state each time.
	var pods corev1.PodList
	if err := r.List(ctx, &pods, client.InNamespace(w.Namespace), client.MatchingLabels{labv1.Label: w.Name}); err != nil {
		return ctrl.Result{}, err
	}
	// Stage 4: return every error, so that the workqueue retries the key.
	if err := r.scale(ctx, w, pods.Items); err != nil {
		return ctrl.Result{}, err
	}
	return ctrl.Result{}, r.report(ctx, w, pods.Items)
}

// scale creates the missing Pods and deletes the surplus ones.
func (r *WidgetReconciler) scale(ctx context.Context, w *labv1.Widget, pods []corev1.Pod) error {
	surplus := map[string]*corev1.Pod{}
	for _, pod := range pods {
		surplus[pod.Name] = &pod
	}
	for i := range w.Spec.Replicas {
		// Stage 5: with fixed names, a stale list only repeats a Create or a Delete, which is harmless.
		name := fmt.Sprintf("%s-%d", w.Name, i)
		if surplus[name] != nil {
			delete(surplus, name)
			continue
		}
		pod := NewPod(w)
		pod.Name = name
		// Stage 2: Owns and the garbage collector follow this reference.
		if err := controllerutil.SetControllerReference(w, pod, r.Scheme); err != nil {
			return err
		}
		// Stage 5: return AlreadyExists too, because the name can belong to someone else's Pod.
		if err := r.Create(ctx, pod); err != nil {
			return err
		}
	}
	// Stage 2: scale down.
	for _, pod := range surplus {
		if err := r.Delete(ctx, pod); client.IgnoreNotFound(err) != nil {
			return err
		}
	}
	return nil
}

// report writes the status.
func (r *WidgetReconciler) report(ctx context.Context, w *labv1.Widget, pods []corev1.Pod) error {
	// Stage 3: compute the whole status from what you read, and write it only if it differs.
	status := labv1.WidgetStatus{ObservedGeneration: w.Generation}
	for _, pod := range pods {
		if pod.Status.Phase == corev1.PodRunning {
			status.Running++
		}
	}
	if status == w.Status {
		return nil
	}
	w.Status = status
	return r.Status().Update(ctx, w)
}

// createBucket adds the finalizer and creates the bucket.
func (r *WidgetReconciler) createBucket(ctx context.Context, w *labv1.Widget) error {
	// Stage 6: save the finalizer first, so that no bucket ever exists without it.
	if controllerutil.AddFinalizer(w, labv1.Finalizer) {
		if err := r.Update(ctx, w); err != nil {
			return err
		}
	}
	if err := r.Buckets.Create(ctx, w.BucketName()); err != nil && !errors.Is(err, bucket.ErrExists) {
		return err
	}
	return nil
}

// deleteBucket deletes the bucket and removes the finalizer.
func (r *WidgetReconciler) deleteBucket(ctx context.Context, w *labv1.Widget) error {
	if !controllerutil.ContainsFinalizer(w, labv1.Finalizer) {
		return nil
	}
	// Stage 6: an earlier reconcile may have deleted the bucket and then failed.
	if err := r.Buckets.Delete(ctx, w.BucketName()); err != nil && !errors.Is(err, bucket.ErrNotFound) {
		return err
	}
	controllerutil.RemoveFinalizer(w, labv1.Finalizer)
	return client.IgnoreNotFound(r.Update(ctx, w))
}

// NewPod returns a Pod for w. It has no name and no owner yet.
func NewPod(w *labv1.Widget) *corev1.Pod {
	return &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Namespace: w.Namespace, Labels: map[string]string{labv1.Label: w.Name}},
		Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "main", Image: "registry.k8s.io/pause:3.10"}}},
	}
}
