// This operator writes a new status for a Deployment in every reconcile, so it never settles. It
// prints the CPU time per write, in nanoseconds.
//
// Usage: hotloop KUBECONFIG WRITES [CPUPROFILE]
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"runtime/pprof"
	"strconv"
	"syscall"

	"github.com/go-logr/logr"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/clientcmd"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

const warmUp = 100 // writes

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func cpuTime() int64 {
	var usage syscall.Rusage
	must(0, syscall.Getrusage(syscall.RUSAGE_SELF, &usage))
	return usage.Utime.Nano() + usage.Stime.Nano()
}

func main() {
	ctrl.SetLogger(logr.Discard())
	config, total := must(clientcmd.BuildConfigFromFlags("", os.Args[1])), must(strconv.ParseInt(os.Args[2], 10, 64))
	config.QPS = -1
	manager := must(ctrl.NewManager(config, ctrl.Options{Metrics: server.Options{BindAddress: "0"}}))
	c, ctx := manager.GetClient(), context.Background()
	var writes, start int64
	must(0, ctrl.NewControllerManagedBy(manager).For(&appsv1.Deployment{}).Complete(reconcile.Func(func(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
		var d appsv1.Deployment
		if err := c.Get(ctx, req.NamespacedName, &d); err != nil {
			return ctrl.Result{}, client.IgnoreNotFound(err)
		}
		switch writes++; writes {
		case warmUp:
			if len(os.Args) > 3 {
				must(0, pprof.StartCPUProfile(must(os.Create(os.Args[3]))))
			}
			start = cpuTime()
		case warmUp + total:
			fmt.Println((cpuTime() - start) / total)
			pprof.StopCPUProfile()
			must(0, c.Delete(ctx, &d))
			os.Exit(0)
		}
		d.Status.Conditions = []appsv1.DeploymentCondition{{Type: "Synced", Status: "True", LastUpdateTime: metav1.Now(), Message: fmt.Sprint("sync ", writes)}}
		return ctrl.Result{}, c.Status().Update(ctx, &d)
	})))
	labels := map[string]string{"app": "web"}
	must(0, c.Create(ctx, &appsv1.Deployment{
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", GenerateName: "web-"},
		Spec: appsv1.DeploymentSpec{Selector: &metav1.LabelSelector{MatchLabels: labels}, Template: corev1.PodTemplateSpec{
			ObjectMeta: metav1.ObjectMeta{Labels: labels},
			Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "web", Image: "web:1"}}},
		}},
	}))
	must(0, manager.Start(ctx))
}
