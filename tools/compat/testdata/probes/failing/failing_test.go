package failing

import (
	"context"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/informerscope/informerscope/examples/operator/internal/testenv"
)

// TestLabelIsSet fails under "run --provoke errors", because it expects the first write to succeed.
func TestLabelIsSet(t *testing.T) {
	mgr, err := ctrl.NewManager(testenv.Start(t, "../../config"), ctrl.Options{Metrics: metricsserver.Options{BindAddress: "0"}})
	testenv.Must(t, err)
	account := &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "web"}}
	testenv.Must(t, mgr.GetClient().Create(t.Context(), account))
	written, stopped := make(chan error, 2), make(chan error)
	label := func(ctx context.Context, _ ctrl.Request) (ctrl.Result, error) {
		account.Labels = map[string]string{"app": "web"}
		written <- mgr.GetClient().Update(ctx, account)
		return ctrl.Result{}, nil
	}
	testenv.Must(t, ctrl.NewControllerManagedBy(mgr).For(&corev1.ServiceAccount{}).Complete(reconcile.Func(label)))
	go func() { stopped <- mgr.Start(t.Context()) }()
	t.Cleanup(func() { <-stopped })
	if err := <-written; err != nil {
		t.Fatal(err)
	}
}
