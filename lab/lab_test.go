package lab

import (
	"flag"
	"fmt"
	"os"
	"os/signal"
	"testing"

	ctrl "sigs.k8s.io/controller-runtime"

	"example.com/lab/internal/bucket"
	"example.com/lab/internal/controller"
	"example.com/lab/internal/trial"
)

var (
	only = flag.String("trial", "", "run only this trial")
	wait = flag.Bool("wait", false, "wait for Ctrl+C at the end, so that informerscope run keeps serving the diagram")
)

func TestMain(m *testing.M) {
	flag.BoolVar(&trial.Chinese, "zh", false, "print the results in Chinese")
	trial.RunSteps = func(steps func()) { steps() }
	m.Run()
	if *wait {
		interrupt := make(chan os.Signal, 1)
		signal.Notify(interrupt, os.Interrupt)
		fmt.Println(trial.Text("waiting"))
		<-interrupt
	}
}

func TestLab(t *testing.T) {
	failure := trial.Run(t, os.Stdout, *only, func(mgr ctrl.Manager, buckets bucket.Service) trial.Controller {
		return &controller.WidgetReconciler{Client: mgr.GetClient(), Scheme: mgr.GetScheme(), Buckets: buckets}
	})
	switch {
	case failure == nil:
	case *wait:
		t.Error(failure.Summary()) // the viewer shows this message
	default:
		fmt.Println(failure)
		t.Fail()
	}
}
