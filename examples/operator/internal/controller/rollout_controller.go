package controller

import (
	"context"
	"fmt"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	webv1 "github.com/informerscope/informerscope/examples/operator/api/v1"
)

// rolledOut is an annotation that holds a generation of a Website.
const rolledOut = "informerscope.example.com/rolled-out"

// RolloutReconciler runs a migration and restarts the Pool when a Website changes. Only its test starts it.
// Its bugs need a stale cache or a failed write, so the test passes until you provoke them.
type RolloutReconciler struct {
	client.Client
	Bugs map[string]bool
}

// SetupWithManager registers the controller and its watches.
func (r *RolloutReconciler) SetupWithManager(mgr ctrl.Manager) error {
	return ctrl.NewControllerManagedBy(mgr).Named("rollout").For(&webv1.Website{}).Complete(r)
}

// Reconcile implements reconcile.Reconciler.
func (r *RolloutReconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	site := &webv1.Website{}
	if err := r.Get(ctx, req.NamespacedName, site); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	if site.Annotations[rolledOut] == fmt.Sprint(site.Generation) {
		return ctrl.Result{}, nil
	}
	if err := r.migrate(ctx, site); err != nil {
		return ctrl.Result{}, err
	}
	if err := r.configure(ctx, site); err != nil {
		return ctrl.Result{}, err
	}
	return ctrl.Result{}, r.Patch(ctx, site, markRolledOut(site))
}

func (r *RolloutReconciler) migrate(ctx context.Context, site *webv1.Website) error {
	job := &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: site.Namespace, Name: fmt.Sprint(site.Name, "-migrate-", site.Generation)}}
	job.Spec.Template.Spec = corev1.PodSpec{RestartPolicy: corev1.RestartPolicyNever, Containers: []corev1.Container{{Name: "migrate", Image: "example.com/web"}}}
	if r.Bugs["repeated-write"] {
		// Only the annotation prevents a second Job, and the cached Website may not have it yet.
		job.Name, job.GenerateName = "", site.Name+"-migrate-"
		return r.Create(ctx, job) // BUG repeated-write
	}
	return client.IgnoreAlreadyExists(r.Create(ctx, job))
}

func (r *RolloutReconciler) configure(ctx context.Context, site *webv1.Website) error {
	meta := metav1.ObjectMeta{Namespace: site.Namespace, Name: site.Name}
	config, pool := &corev1.ConfigMap{ObjectMeta: meta}, &webv1.Pool{ObjectMeta: meta}
	result, err := controllerutil.CreateOrPatch(ctx, r.Client, config, func() error {
		config.Data = map[string]string{"secretName": site.Spec.SecretName}
		return nil
	})
	switch {
	case err != nil:
		return err
	case !r.Bugs["abandoned-write"]:
		return r.Patch(ctx, pool, markRolledOut(site))
	case result != controllerutil.OperationResultNone:
		// If this write fails, the retry finds the ConfigMap unchanged and never restarts the Pool.
		return r.Patch(ctx, pool, markRolledOut(site)) // BUG abandoned-write
	}
	return nil
}

func markRolledOut(site *webv1.Website) client.Patch {
	return client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"metadata":{"annotations":{%q:"%d"}}}`, rolledOut, site.Generation))
}
