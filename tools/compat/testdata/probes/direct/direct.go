// Package direct has tests that start no manager. TestPhase fails, so that a recording has its message.
package direct

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// labeller labels a Pod, even if it already has the label.
type labeller struct{ client.Client }

func (r labeller) Reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	pod := &corev1.Pod{}
	if err := r.Get(ctx, req.NamespacedName, pod); err != nil {
		return reconcile.Result{}, err
	}
	pod.Labels = map[string]string{"app": "web"}
	return reconcile.Result{}, r.Update(ctx, pod)
}
