// Package controller is your controller. This is the only file that you edit; README.md has the tasks.
package controller

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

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
		Complete(r)
}

// Reconcile makes the cluster match the Widget that req names.
func (r *WidgetReconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	// Start here: get the Widget, and create its missing Pods.
	return ctrl.Result{}, nil
}

// NewPod returns a Pod for w. It has no name and no owner yet.
func NewPod(w *labv1.Widget) *corev1.Pod {
	return &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Namespace: w.Namespace, Labels: map[string]string{labv1.Label: w.Name}},
		Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "main", Image: "registry.k8s.io/pause:3.10"}}},
	}
}
