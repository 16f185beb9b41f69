// Package selftest tests the lab itself. It is not part of the download.
package selftest

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	metav1ac "k8s.io/client-go/applyconfigurations/meta/v1"
	"k8s.io/client-go/tools/events"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	labv1 "example.com/lab/api/v1"
	"example.com/lab/internal/bucket"
	"example.com/lab/internal/trial"
	solution "example.com/lab/solution"
)

var correct = map[string]trial.Factory{
	"solution": func(mgr ctrl.Manager, buckets bucket.Service) trial.Controller {
		return &solution.WidgetReconciler{Client: mgr.GetClient(), Scheme: mgr.GetScheme(), Buckets: buckets}
	},
	"create-or-update": func(mgr ctrl.Manager, buckets bucket.Service) trial.Controller {
		return &styled{mgr.GetClient(), mgr.GetClient(), buckets, updater{mgr.GetClient(), mgr.GetEventRecorder("lab")}}
	},
	"merge-patch": func(mgr ctrl.Manager, buckets bucket.Service) trial.Controller {
		return &styled{mgr.GetClient(), mgr.GetAPIReader(), buckets, patcher{mgr.GetClient()}}
	},
	"apply": func(mgr ctrl.Manager, buckets bucket.Service) trial.Controller {
		return &styled{mgr.GetClient(), mgr.GetClient(), buckets, applier{mgr.GetClient()}}
	},
}

func TestCorrectControllersPass(t *testing.T) {
	for name, factory := range correct {
		t.Run(name, func(t *testing.T) {
			if testing.Short() && name != "solution" {
				t.Skip("takes seconds; make lab runs it")
			}
			if failure := trial.Run(t, io.Discard, "", factory); failure != nil {
				t.Fatal(failure)
			}
		})
	}
}

// style is one way to write to the API server.
type style interface {
	ensurePod(ctx context.Context, w *labv1.Widget, name string) error
	setFinalizer(ctx context.Context, w *labv1.Widget, present bool) error
	setStatus(ctx context.Context, w *labv1.Widget, status labv1.WidgetStatus) error
}

// styled differs from the solution in its Pod names, its two workers and its unconditional writes.
type styled struct {
	client.Client
	pods    client.Reader
	buckets bucket.Service
	style
}

func (r *styled) SetupWithManager(mgr ctrl.Manager) error {
	return ctrl.NewControllerManagedBy(mgr).For(&labv1.Widget{}).Owns(&corev1.Pod{}).
		WithOptions(controller.Options{MaxConcurrentReconciles: 2}).Complete(r)
}

func (r *styled) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	w := &labv1.Widget{}
	if err := r.Get(ctx, req.NamespacedName, w); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	if w.DeletionTimestamp == nil {
		return ctrl.Result{}, r.sync(ctx, w)
	}
	if err := r.buckets.Delete(ctx, w.BucketName()); err != nil && !errors.Is(err, bucket.ErrNotFound) {
		return ctrl.Result{}, err
	}
	return ctrl.Result{}, r.setFinalizer(ctx, w, false)
}

func (r *styled) sync(ctx context.Context, w *labv1.Widget) error {
	if !controllerutil.ContainsFinalizer(w, labv1.Finalizer) {
		return r.setFinalizer(ctx, w, true)
	}
	var names []string
	var errs []error
	for i := range w.Spec.Replicas {
		names = append(names, fmt.Sprintf("%s-pod%d", w.Name, i+1))
		errs = append(errs, r.ensurePod(ctx, w, names[i]))
	}
	if err := r.buckets.Create(ctx, w.BucketName()); !errors.Is(err, bucket.ErrExists) {
		errs = append(errs, err)
	}
	var pods corev1.PodList
	if err := r.pods.List(ctx, &pods, client.InNamespace(w.Namespace), client.MatchingLabels{labv1.Label: w.Name}); err != nil {
		return err
	}
	status := labv1.WidgetStatus{ObservedGeneration: w.Generation}
	for _, pod := range pods.Items {
		if !slices.Contains(names, pod.Name) {
			errs = append(errs, r.Delete(ctx, &pod))
		} else if pod.Status.Phase == corev1.PodRunning {
			status.Running++
		}
	}
	return errors.Join(append(errs, r.setStatus(ctx, w, status))...)
}

func withFinalizer(w *labv1.Widget, present bool) *labv1.Widget {
	w = w.DeepCopy()
	controllerutil.RemoveFinalizer(w, labv1.Finalizer)
	if present {
		controllerutil.AddFinalizer(w, labv1.Finalizer)
	}
	return w
}

func namedPod(w *labv1.Widget, name string) *corev1.Pod {
	pod := solution.NewPod(w)
	pod.Name = name
	return pod
}

type updater struct {
	client.Client
	recorder events.EventRecorder
}

func (c updater) ensurePod(ctx context.Context, w *labv1.Widget, name string) error {
	pod := namedPod(w, name)
	result, err := ctrl.CreateOrUpdate(ctx, c, pod, func() error { return ctrl.SetControllerReference(w, pod, c.Scheme()) })
	if result == controllerutil.OperationResultCreated {
		c.recorder.Eventf(w, nil, corev1.EventTypeNormal, "Created", "Create", "created %s", name)
	}
	return err
}

func (c updater) setFinalizer(ctx context.Context, w *labv1.Widget, present bool) error {
	return c.Update(ctx, withFinalizer(w, present))
}

func (c updater) setStatus(ctx context.Context, w *labv1.Widget, status labv1.WidgetStatus) error {
	w.Status = status
	return c.Status().Update(ctx, w)
}

type patcher struct{ client.Client }

func (c patcher) ensurePod(ctx context.Context, w *labv1.Widget, name string) error {
	pod := namedPod(w, name)
	_, err := controllerutil.CreateOrPatch(ctx, c, pod, func() error { return ctrl.SetControllerReference(w, pod, c.Scheme()) })
	return err
}

func (c patcher) setFinalizer(ctx context.Context, w *labv1.Widget, present bool) error {
	return c.Patch(ctx, withFinalizer(w, present), client.MergeFromWithOptions(w, client.MergeFromWithOptimisticLock{}))
}

func (c patcher) setStatus(ctx context.Context, w *labv1.Widget, status labv1.WidgetStatus) error {
	patch := client.MergeFrom(w.DeepCopy())
	w.Status = status
	return c.Status().Patch(ctx, w, patch)
}

type applier struct{ client.Client }

const owner = client.FieldOwner("lab")

// intent returns an apply configuration that only identifies w.
func intent(w *labv1.Widget) *unstructured.Unstructured {
	u := &unstructured.Unstructured{}
	u.SetGroupVersionKind(labv1.GroupVersion.WithKind("Widget"))
	u.SetNamespace(w.Namespace)
	u.SetName(w.Name)
	u.SetUID(w.UID) // so that Apply cannot recreate a deleted Widget
	return u
}

func (c applier) ensurePod(ctx context.Context, w *labv1.Widget, name string) error {
	ref := metav1ac.OwnerReference().WithAPIVersion(labv1.GroupVersion.String()).WithKind("Widget").
		WithName(w.Name).WithUID(w.UID).WithController(true)
	pod := corev1ac.Pod(name, w.Namespace).WithLabels(map[string]string{labv1.Label: w.Name}).WithOwnerReferences(ref).
		WithSpec(corev1ac.PodSpec().WithContainers(corev1ac.Container().WithName("main").WithImage("pause")))
	return c.Apply(ctx, pod, owner, client.ForceOwnership)
}

func (c applier) setFinalizer(ctx context.Context, w *labv1.Widget, present bool) error {
	u := intent(w)
	if present {
		u.SetFinalizers([]string{labv1.Finalizer})
	}
	return c.Apply(ctx, client.ApplyConfigurationFromUnstructured(u), owner)
}

func (c applier) setStatus(ctx context.Context, w *labv1.Widget, status labv1.WidgetStatus) error {
	u := intent(w)
	u.Object["status"] = map[string]any{"running": int64(status.Running), "observedGeneration": status.ObservedGeneration}
	return c.Status().Apply(ctx, client.ApplyConfigurationFromUnstructured(u), owner, client.ForceOwnership)
}
