//go:build cluster

package hub_test

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	typedcorev1 "k8s.io/client-go/kubernetes/typed/core/v1"

	"github.com/informerscope/informerscope/internal/cli/testcluster"
)

// plane is a real control plane with three Nodes and a scripted kubelet.
type plane struct {
	*testcluster.Cluster
	t      *testing.T
	assets string
	core   *typedcorev1.CoreV1Client
}

func startPlane(t *testing.T) *plane {
	p := &plane{t: t, assets: os.Getenv("KUBEBUILDER_ASSETS")}
	for _, name := range []string{"kube-controller-manager", "kube-scheduler", "kubectl"} {
		if _, err := os.Stat(filepath.Join(p.assets, name)); err != nil {
			t.Skipf("this test needs %s in the folder KUBEBUILDER_ASSETS, which is %q", name, p.assets)
		}
	}
	var err error
	p.Cluster, err = testcluster.Start(t.Context(), testcluster.Options{APIServerArgs: []string{"--disable-admission-plugins=TaintNodesByCondition"}})
	p.must(err)
	t.Cleanup(func() { p.must(p.Stop()) })
	p.core, err = typedcorev1.NewForConfig(p.AdminConfig())
	p.must(err)
	p.start("kube-scheduler")
	p.start("kube-controller-manager", "--controllers=deployment,replicaset,statefulset,daemonset,job,garbagecollector")
	for i := range 3 {
		p.apply(fmt.Sprintf(`{apiVersion: v1, kind: Node, metadata: {name: node-%d},
			status: {capacity: {pods: "100"}, conditions: [{type: Ready, status: "True"}]}}`, i+1))
	}
	var kubelet sync.WaitGroup
	kubelet.Go(func() { p.runKubelet(t.Context()) })
	t.Cleanup(kubelet.Wait)
	return p
}

func (p *plane) must(err error) {
	p.t.Helper()
	if err != nil {
		p.t.Fatal(err)
	}
}

func (p *plane) command(name string, args ...string) *exec.Cmd {
	return exec.CommandContext(p.t.Context(), filepath.Join(p.assets, name), append(args, "--kubeconfig="+p.AdminKubeconfig)...)
}

// start runs a component until the test ends. It listens on no port.
func (p *plane) start(name string, args ...string) {
	cmd := p.command(name, append(args, "--secure-port=0", "--leader-elect=false")...)
	var log bytes.Buffer
	cmd.Stderr = &log
	p.must(cmd.Start())
	p.t.Cleanup(func() {
		_ = cmd.Wait() // the end of the test has killed it
		if cmd.ProcessState.Exited() && p.t.Failed() {
			p.t.Logf("%s exited:\n%s", name, &log)
		}
	})
}

func (p *plane) kubectl(line string) { p.t.Helper(); p.kubectlWithInput(line, "") }

func (p *plane) apply(manifest string) {
	p.t.Helper()
	p.kubectlWithInput("create -f -", "---\n"+manifest)
}

func (p *plane) kubectlWithInput(line, input string) {
	p.t.Helper()
	cmd := p.command("kubectl", append(strings.Fields(line), "--cache-dir="+filepath.Join(p.Dir, "kubectl"))...)
	cmd.Stdin = strings.NewReader(input)
	if out, err := cmd.CombinedOutput(); err != nil {
		p.t.Fatalf("kubectl %s: %v\n%s", line, err, out)
	}
}

// slowShutdown is the grace period of a Pod that stays until a test deletes it with --force.
const slowShutdown = 3600

// runKubelet moves every scheduled Pod one step further, several times a second.
func (p *plane) runKubelet(ctx context.Context) {
	pods := p.core.Pods(metav1.NamespaceDefault)
	for ; ctx.Err() == nil; time.Sleep(200 * time.Millisecond) {
		list, err := pods.List(ctx, metav1.ListOptions{FieldSelector: "spec.nodeName!="})
		if err != nil {
			continue
		}
		// A write that loses a race with a controller is repeated in the next round.
		for _, pod := range list.Items {
			if pod.DeletionTimestamp != nil && *pod.DeletionGracePeriodSeconds == slowShutdown {
				continue
			}
			if pod.DeletionTimestamp != nil {
				_ = pods.Delete(ctx, pod.Name, metav1.DeleteOptions{GracePeriodSeconds: new(int64), Preconditions: &metav1.Preconditions{UID: &pod.UID}})
			} else if advance(&pod) {
				_, _ = pods.UpdateStatus(ctx, &pod, metav1.UpdateOptions{})
			}
		}
	}
}

// advance sets a Pod's next status, and reports whether there is one. The images "missing" and "crash" fail.
func advance(pod *corev1.Pod) bool {
	container := pod.Spec.Containers[0]
	next := corev1.ContainerStatus{Name: container.Name, Image: container.Image}
	isNew, runsOnce := len(pod.Status.ContainerStatuses) == 0, pod.Spec.RestartPolicy == corev1.RestartPolicyNever
	crash := &corev1.ContainerStateTerminated{Reason: "Error", ExitCode: 1}
	ready := corev1.PodCondition{Type: corev1.PodReady, Status: corev1.ConditionFalse, LastTransitionTime: metav1.Now()}
	switch phase := &pod.Status.Phase; {
	case isNew:
		next.State.Waiting = &corev1.ContainerStateWaiting{Reason: "ContainerCreating"}
	case *phase != corev1.PodPending, pod.Status.ContainerStatuses[0].State.Waiting.Reason != "ContainerCreating":
		return false
	case container.Image == "missing":
		next.State.Waiting = &corev1.ContainerStateWaiting{Reason: "ImagePullBackOff"}
	case container.Image == "crash" && runsOnce:
		*phase, next.State.Terminated = corev1.PodFailed, crash
	case container.Image == "crash":
		*phase, next.State.Waiting = corev1.PodRunning, &corev1.ContainerStateWaiting{Reason: "CrashLoopBackOff"}
		next.RestartCount, next.LastTerminationState.Terminated = 2, crash
	case runsOnce:
		*phase, next.State.Terminated = corev1.PodSucceeded, &corev1.ContainerStateTerminated{Reason: "Completed"}
	default:
		*phase, next.State.Running = corev1.PodRunning, &corev1.ContainerStateRunning{StartedAt: metav1.Now()}
		next.Ready, ready.Status = true, corev1.ConditionTrue
	}
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{next}
	pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodScheduled, Status: corev1.ConditionTrue}, ready}
	return true
}
