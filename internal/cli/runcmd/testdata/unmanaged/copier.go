// Package unmanaged has a reconciler whose tests start no manager.
package unmanaged

import (
	"context"
	"errors"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// Copier creates a ConfigMap for a Pod, and then sets the Pod's phase.
type Copier struct{ client.Client }

func (r Copier) Reconcile(ctx context.Context, req reconcile.Request) (_ reconcile.Result, err error) {
	pod := &corev1.Pod{}
	if err := r.Get(ctx, req.NamespacedName, pod); err != nil {
		return reconcile.Result{}, err
	}
	defer func() {
		before := client.MergeFrom(pod.DeepCopy())
		pod.Status.Phase = corev1.PodRunning
		err = errors.Join(err, r.Status().Patch(ctx, pod, before))
	}()
	child := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: req.Namespace, Name: req.Name}}
	return reconcile.Result{}, client.IgnoreAlreadyExists(r.Create(ctx, child))
}
