//go:build trials

package trials

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/yaml"

	"github.com/informerscope/informerscope/internal/cli/testcluster"
)

// plane is a real control plane with a scripted kubelet. Its requests go to one namespace.
type plane struct {
	Trial
	cluster   *testcluster.Cluster
	client    *http.Client
	namespace string
}

var nodeNames = []string{"node-a", "node-b", "node-c"}

func (t Trial) plane() plane {
	c, _ := t.auditedCluster()
	client, err := rest.HTTPClientFor(c.AdminConfig())
	t.Must(err)
	p := plane{Trial: t, cluster: c, client: client}
	flags := []string{"--kubeconfig=" + c.AdminKubeconfig, "--secure-port=0", "--leader-elect=false"}
	t.Record(c.AdminKubeconfig, false, t.plain("kube-scheduler"), flags...)
	t.Record(c.AdminKubeconfig, false, t.plain("kube-controller-manager"), append(flags, "--controllers=*,-node-lifecycle-controller")...)
	for _, name := range nodeNames {
		p.create("kubelet", "nodes", `{metadata: {name: %s}, status: {capacity: {pods: "200"}, conditions: [{type: Ready, status: "True"}]}}`, name)
		p.patch("kubelet", "nodes/"+name, `{spec: {taints: null}}`)
	}
	p.create("kubectl-create", "customresourcedefinitions", `{metadata: {name: widgets.example.com}, spec: {group: example.com, scope: Namespaced,
  names: {plural: widgets, kind: Widget}, versions: [{name: v1, served: true, storage: true, subresources: {status: {}},
  schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}`)
	t.request(c, http.MethodGet, "/apis/example.com/v1/widgets", "")
	t.request(c, http.MethodGet, "/api/v1/namespaces/default/serviceaccounts/default", "")
	var kubelet sync.WaitGroup
	kubelet.Go(func() {
		every(t.Context(), time.Second, func(int) {
			for _, pod := range p.pods("") {
				p.in(pod.Namespace).runPod(pod)
			}
		})
	})
	t.Cleanup(kubelet.Wait)
	return p
}

func (p plane) in(namespace string) plane {
	p.namespace = namespace
	return p
}

// every calls step with 1, 2 and so on, after a pause each, until the context ends.
func every(ctx context.Context, pause time.Duration, step func(i int)) {
	for i := 1; ; i++ {
		select {
		case <-ctx.Done():
			return
		case <-time.After(pause):
			step(i)
		}
	}
}

var groups = map[string]string{"deployments": "apps", "statefulsets": "apps", "jobs": "batch", "cronjobs": "batch", "widgets": "example.com",
	"replicasets": "apps",
	"leases":      "coordination.k8s.io", "poddisruptionbudgets": "policy", "customresourcedefinitions": "apiextensions.k8s.io"}

// send makes a request with a body in YAML. It accepts the errors of a race with a controller.
func (p plane) send(method, manager, path, body string) []byte {
	resource, _, _ := strings.Cut(path, "/")
	prefix := "/api/v1/"
	if group := groups[resource]; group != "" {
		prefix = "/apis/" + group + "/v1/"
	}
	if p.namespace != "" {
		prefix += "namespaces/" + p.namespace + "/"
	}
	if body != "" {
		encoded, err := yaml.YAMLToJSON([]byte(body))
		p.Must(err)
		body = string(encoded)
	}
	request, err := http.NewRequest(method, p.cluster.URL+prefix+path, strings.NewReader(body))
	p.Must(err)
	request.Header.Set("User-Agent", manager)
	request.Header.Set("Content-Type", "application/json")
	if method == http.MethodPatch && resource == "widgets" {
		request.Header.Set("Content-Type", "application/merge-patch+json")
	} else if method == http.MethodPatch {
		request.Header.Set("Content-Type", "application/strategic-merge-patch+json")
	}
	response, err := p.client.Do(request)
	p.Must(err)
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	p.Must(err)
	switch response.StatusCode {
	case http.StatusOK, http.StatusCreated, http.StatusNotFound, http.StatusConflict, http.StatusTooManyRequests:
	default:
		p.Errorf("%s %s: %s", method, path, text)
	}
	return text
}

func (p plane) create(manager, path, format string, args ...any) []byte {
	return p.send(http.MethodPost, manager, path, fmt.Sprintf(format, args...))
}

func (p plane) patch(manager, path, format string, args ...any) {
	p.send(http.MethodPatch, manager, path, fmt.Sprintf(format, args...))
}

func (p plane) remove(path string) { p.send(http.MethodDelete, "remover", path, "") }

func (p plane) pods(selector string) []corev1.Pod {
	var list corev1.PodList
	p.Must(json.Unmarshal(p.send(http.MethodGet, "reader", "pods?resourceVersion=0&fieldSelector="+selector, ""), &list))
	return list.Items
}

func (p plane) evict(pod string) {
	p.create("evictor", "pods/"+pod+"/eviction", `{apiVersion: policy/v1, kind: Eviction, metadata: {name: %s}}`, pod)
}

// workload creates a Deployment or a StatefulSet that reads the Secret env.
func (p plane) workload(resource, name, image string, replicas int) {
	p.create("helm", resource, `{metadata: {name: %s}, spec: {replicas: %d, selector: {matchLabels: {app: %[1]s}}, template: {metadata: {labels: {app: %[1]s}},
  spec: {containers: [{name: app, image: %[3]q, envFrom: [{secretRef: {name: env, optional: true}}]}]}}}}`, name, replicas, image)
}

func (p plane) service(name, kind string) {
	p.create("helm", "services", `{metadata: {name: %s}, spec: {type: %s, selector: {app: %[1]s}, ports: [{port: 80}]}}`, name, kind)
}

func (p plane) release(manager, path, image string) {
	p.patch(manager, path, `{spec: {template: {spec: {containers: [{name: app, image: %q}]}}}}`, image)
}

// widget creates a custom resource, and returns the ownerReferences of its dependents.
func (p plane) widget(name, spec string) string {
	var created struct{ Metadata struct{ UID string } }
	p.Must(json.Unmarshal(p.create("kubectl-create", "widgets", `{apiVersion: example.com/v1, kind: Widget, metadata: {name: %s}, spec: %s}`, name, spec), &created))
	return fmt.Sprintf(`ownerReferences: [{apiVersion: example.com/v1, kind: Widget, name: %s, uid: %q, controller: true}]`, name, created.Metadata.UID)
}

// runPod takes the kubelet's next step for a Pod. The image says how the Pod behaves.
func (p plane) runPod(pod corev1.Pod) {
	path, image := "pods/"+pod.Name, pod.Spec.Containers[0].Image
	age, now := time.Since(pod.CreationTimestamp.Time), time.Now().UTC().Format(time.RFC3339)
	report := func(phase, ready, container string) {
		p.patch("kubelet", path+"/status", `{status: {phase: %s, podIP: 10.1.%d.%d, conditions: [{type: Ready, status: %q, lastTransitionTime: %q}],
  containerStatuses: [{name: app, image: %q, ready: %[4]s, %[7]s}]}}`, phase, pod.UID[0]+pod.UID[1], pod.UID[2]+pod.UID[3], ready, now, image, container)
	}
	const killed = `lastState: {terminated: {reason: OOMKilled, exitCode: 137}}, restartCount: `
	running, containers := fmt.Sprintf(`state: {running: {startedAt: %q}}`, now), pod.Status.ContainerStatuses
	switch {
	case pod.DeletionTimestamp != nil:
		p.remove(path + "?gracePeriodSeconds=0")
	case pod.Spec.NodeName == "", pod.Status.Phase == corev1.PodSucceeded, pod.Status.Phase == corev1.PodFailed:
	case image == "too-big":
		if age > 5*time.Second {
			p.patch("kubelet", path+"/status", `{status: {phase: Failed, reason: OutOfcpu, message: "Pod was rejected: the Node has no free cpu"}}`)
		}
	case len(containers) == 0 && image == "missing":
		report("Pending", "False", `state: {waiting: {reason: ImagePullBackOff, message: Back-off pulling image missing}}`)
	case len(containers) == 0:
		report("Running", "True", running)
	case pod.Spec.RestartPolicy == corev1.RestartPolicyNever:
		report("Succeeded", "False", `state: {terminated: {reason: Completed, exitCode: 0}}`)
	case image != "hungry":
	case !containers[0].Ready:
		report("Running", "True", fmt.Sprint(running, ", ", killed, containers[0].RestartCount+1))
	case time.Since(containers[0].State.Running.StartedAt.Time) > 10*time.Second:
		report("Running", "False", fmt.Sprint(`state: {waiting: {reason: CrashLoopBackOff}}, `, killed, containers[0].RestartCount))
	}
}
