package controller

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	webv1 "github.com/informerscope/informerscope/examples/operator/api/v1"
)

const (
	poolLabel = "informerscope.example.com/pool"
	// pollInterval is short so that a short recording shows RequeueAfter.
	pollInterval = time.Second
)

// PoolReconciler keeps the requested number of Pods in each Pool.
type PoolReconciler struct {
	client.Client
	Bugs map[string]bool
}

// SetupWithManager registers the controller and its watches.
func (r *PoolReconciler) SetupWithManager(mgr ctrl.Manager) error {
	return ctrl.NewControllerManagedBy(mgr).For(&webv1.Pool{}).Owns(&corev1.Pod{}).Complete(r)
}

// Reconcile implements reconcile.Reconciler.
func (r *PoolReconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	pool := &webv1.Pool{}
	if err := r.Get(ctx, req.NamespacedName, pool); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	var pods corev1.PodList
	if err := r.List(ctx, &pods, client.InNamespace(pool.Namespace), client.MatchingLabels{poolLabel: pool.Name}); err != nil {
		return ctrl.Result{}, err
	}
	if err := r.scale(ctx, pool, pods.Items); err != nil {
		return ctrl.Result{}, err
	}
	if err := r.updateStatus(ctx, pool, len(pods.Items)); err != nil {
		return ctrl.Result{}, err
	}
	return ctrl.Result{RequeueAfter: pollInterval}, nil
}

func (r *PoolReconciler) scale(ctx context.Context, pool *webv1.Pool, pods []corev1.Pod) error {
	slices.SortFunc(pods, func(a, b corev1.Pod) int { return strings.Compare(a.Name, b.Name) })
	for i := int(pool.Spec.Replicas); i < len(pods); i++ {
		if err := r.Delete(ctx, &pods[i]); client.IgnoreNotFound(err) != nil {
			return err
		}
	}
	for i, missing := 0, int(pool.Spec.Replicas)-len(pods); missing > 0; i++ {
		name := fmt.Sprintf("%s-%d", pool.Name, i)
		if slices.ContainsFunc(pods, func(pod corev1.Pod) bool { return pod.Name == name }) {
			continue
		}
		if err := r.createPod(ctx, pool, name); err != nil {
			return err
		}
		missing--
	}
	return nil
}

func (r *PoolReconciler) createPod(ctx context.Context, pool *webv1.Pool, name string) error {
	pod := &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Namespace: pool.Namespace, Name: name, Labels: map[string]string{poolLabel: pool.Name}},
		Spec: corev1.PodSpec{
			Containers:    []corev1.Container{{Name: "web", Image: "example.com/web"}},
			SchedulerName: "informerscope-none", // no such scheduler exists, so the Pod never runs
		},
	}
	if err := ctrl.SetControllerReference(pool, pod, r.Scheme()); err != nil {
		return err
	}
	if r.Bugs["stale-read"] {
		// The cached list can lack Pods that the last reconcile created. With a random name,
		// the API server cannot reject the duplicate.
		pod.Name, pod.GenerateName = "", pool.Name+"-"
		return r.Create(ctx, pod) // BUG stale-read
	}
	return client.IgnoreAlreadyExists(r.Create(ctx, pod))
}

func (r *PoolReconciler) updateStatus(ctx context.Context, pool *webv1.Pool, replicas int) error {
	before := pool.DeepCopy()
	pool.Status = webv1.PoolStatus{ObservedGeneration: pool.Generation, Replicas: int32(replicas)}
	switch {
	case r.Bugs["no-op-write"]:
		// The status rarely changes, but every reconcile sends it.
		return r.Status().Update(ctx, pool) // BUG no-op-write
	case pool.Status == before.Status:
		return nil
	}
	return r.Status().Patch(ctx, pool, client.MergeFrom(before))
}
