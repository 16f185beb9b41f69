// This operator gives each ConfigMap a Secret, and counts to 30 in one of its annotations.
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"runtime/pprof"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
)

const password = "planted-password"

type reconciler struct {
	client.Client
	stage int
	stop  func()
}

func (r *reconciler) Reconcile(ctx context.Context, req ctrl.Request) (result ctrl.Result, err error) {
	var config corev1.ConfigMap
	var secrets corev1.SecretList
	must(r.Get(ctx, req.NamespacedName, &config))
	must(r.List(ctx, &secrets, client.InNamespace(req.Namespace)))
	if n, _ := strconv.Atoi(config.Annotations["example.com/count"]); n < 30 {
		config.Annotations = map[string]string{"example.com/count": strconv.Itoa(n + 1)}
		pprof.Do(ctx, pprof.Labels("own", "label"), func(ctx context.Context) { err = r.Update(ctx, &config) })
		return result, err
	}
	switch r.stage++; r.stage {
	case 1:
		secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: req.Namespace, GenerateName: "web-"}, StringData: map[string]string{"password": password}}
		must(ctrl.SetControllerReference(&config, secret, r.Scheme()))
		done := make(chan error)
		go func() { done <- r.Create(context.TODO(), secret) }()
		err = <-done
	case 2:
		secrets.Items[0].Data["password"] = []byte(password + "-2")
		err = r.Update(ctx, &secrets.Items[0])
	case 3:
		invalid := r.Patch(ctx, &secrets.Items[0], client.RawPatch(types.MergePatchType, []byte(`{"type":1}`)))
		err = errors.Join(fmt.Errorf("cannot log in with %s", secrets.Items[0].Data["password"]), invalid)
	case 4:
		result.RequeueAfter = 10 * time.Millisecond
	case 5:
		err = r.Delete(ctx, &secrets.Items[0])
	default:
		r.stop()
	}
	return result, err
}

func must(err error) {
	if err != nil {
		klog.Fatal(err)
	}
}

func main() {
	ctrl.SetLogger(klog.Background())
	config, err := clientcmd.BuildConfigFromFlags("", os.Args[1])
	must(err)
	config.QPS = -1
	manager, err := ctrl.NewManager(config, ctrl.Options{Metrics: server.Options{BindAddress: "0"}})
	must(err)
	ctx, stop := context.WithTimeout(context.Background(), 2*time.Minute)
	defer stop()
	named := predicate.NewPredicateFuncs(func(o client.Object) bool { return o.GetName() == "web" })
	type Unregistered struct{ corev1.ConfigMap }
	if ctrl.NewControllerManagedBy(manager).For(&Unregistered{}).Complete(&reconciler{}) == nil {
		panic("the scheme knows Unregistered")
	}
	must(ctrl.NewControllerManagedBy(manager).
		For(&corev1.ConfigMap{}, builder.WithPredicates(named, predicate.Or[client.Object](predicate.GenerationChangedPredicate{}, predicate.AnnotationChangedPredicate{}))).
		Owns(&corev1.Secret{}).
		Complete(&reconciler{Client: manager.GetClient(), stop: stop}))
	must(manager.GetClient().Create(ctx, &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "web"}, Data: map[string]string{"a": "b"}}))
	must(manager.Start(ctx))
}
