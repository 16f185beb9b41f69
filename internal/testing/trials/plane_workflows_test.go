//go:build trials

package trials

import (
	"context"
	"crypto/sha256"
	"flag"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"
)

var saveWatches = flag.String("save-watches", "", "absolute path of a folder for the small watches of internal/cli/watchreport")

// workflow sets up a namespace, and returns a step and the pause before each of its calls.
type workflow func(p plane) (time.Duration, func(i int))

const jobSpec = `template: {spec: {restartPolicy: Never, containers: [{name: app, image: task}]}}`

var workflows = map[string]workflow{
	"reloader": func(p plane) (time.Duration, func(int)) {
		p.create("secret-sync", "secrets", `{metadata: {name: env}, stringData: {password: first}}`)
		p.workload("deployments", "web", "app:0", 1)
		p.workload("deployments", "worker", "app:0", 1)
		p.service("web", "ClusterIP")
		return 11 * time.Second, func(i int) {
			p.patch("secret-sync", "secrets/env", `{stringData: {password: "%d"}}`, i)
			for _, name := range []string{"web", "worker"} {
				p.patch("reloader", "deployments/"+name, `{spec: {template: {metadata: {annotations: {sum: "%x"}}}}}`, sha256.Sum224([]byte{byte(i)}))
			}
		}
	},
	"counter": func(p plane) (time.Duration, func(int)) {
		p.workload("statefulsets", "database", "app:0", 1)
		return 7 * time.Second, func(i int) {
			p.patch("operator", "statefulsets/database", `{spec: {template: {metadata: {annotations: {round: "%d"}}}}}`, i)
		}
	},
	"rollback": func(p plane) (time.Duration, func(int)) {
		p.workload("deployments", "web", "app:0", 1)
		return 8 * time.Second, func(i int) { p.release("releaser", "deployments/web", []string{"app:0", "missing"}[i%2]) }
	},
	"memory": func(p plane) (time.Duration, func(int)) {
		p.workload("deployments", "web", "hungry", 1)
		p.service("web", "ClusterIP")
		return time.Hour, nil
	},
	"rejection": func(p plane) (time.Duration, func(int)) {
		p.workload("deployments", "web", "too-big", 1)
		return time.Hour, nil
	},
	"autoscaler": func(p plane) (time.Duration, func(int)) {
		p.workload("deployments", "web", "app:0", 1)
		return 6 * time.Second, func(i int) {
			p.patch([]string{"gitops", "scaler"}[i%2], "deployments/web"+[]string{"", "/scale"}[i%2], `{spec: {replicas: %d}}`, 1+i%2)
		}
	},
	"clock": func(p plane) (time.Duration, func(int)) {
		p.widget("web", `{colour: red}`)
		return 800 * time.Millisecond, func(int) {
			p.patch("operator", "widgets/web/status", `{status: {lastSync: %q}}`, time.Now().UTC().Format(time.RFC3339Nano))
		}
	},
	"leak": func(p plane) (time.Duration, func(int)) {
		owner := p.widget("web", `{bufferSize: 4096}`)
		return 4 * time.Second, func(i int) {
			p.create("operator", "configmaps", `{metadata: {generateName: web-, %s}, data: {colour: red}}`, owner)
			p.patch("operator", "widgets/web/status", `{status: {rowsCopied: %d}}`, 7*i)
		}
	},
	"claims": func(p plane) (time.Duration, func(int)) {
		return 2 * time.Second, func(int) {
			p.create("operator", "persistentvolumeclaims",
				`{metadata: {generateName: web-}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`)
		}
	},
	"adoption": func(p plane) (time.Duration, func(int)) {
		const labels, spec = `{role: worker}`, `{containers: [{name: app, image: "app:0"}]}`
		p.create("helm", "replicasets", `{metadata: {name: database}, spec: {replicas: 0, selector: {matchLabels: %s},
			template: {metadata: {labels: %[1]s}, spec: %s}}}`, labels, spec)
		return 8 * time.Second, func(int) { p.create("gitops", "pods", `{metadata: {name: web, labels: %s}, spec: %s}`, labels, spec) }
	},
	"allocation": func(p plane) (time.Duration, func(int)) {
		p.service("web", "NodePort")
		return 2 * time.Second, func(int) {
			p.patch("operator", "services/web", `{spec: {ports: [{port: 80, nodePort: %d}]}}`, 30000+rand.IntN(2000))
		}
	},
	"toggle": func(p plane) (time.Duration, func(int)) {
		p.create("publisher", "configmaps", `{metadata: {name: input}, data: {colour: none}}`)
		p.widget("web", `{configMapName: input, colour: red}`)
		return 5 * time.Second, func(i int) {
			p.patch("publisher", "configmaps/input", `{data: {colour: shade %d}}`, i)
			time.Sleep(time.Second)
			p.patch("operator", "widgets/web", `{spec: {colour: %s}}`, []string{"red", "blue"}[i%2])
		}
	},
	"eviction": func(p plane) (time.Duration, func(int)) {
		p.workload("deployments", "web", "app:0", 1)
		return 11 * time.Second, func(int) {
			for _, pod := range p.pods("") {
				p.evict(pod.Name)
			}
		}
	},
	"rerun": func(p plane) (time.Duration, func(int)) {
		return 8 * time.Second, func(int) {
			p.create("gitops", "jobs", `{metadata: {name: migrate}, spec: {ttlSecondsAfterFinished: 0, %s}}`, jobSpec)
		}
	},
	"election": func(p plane) (time.Duration, func(int)) {
		p.create("operator", "leases", `{metadata: {name: web}, spec: {leaseDurationSeconds: 5}}`)
		return 8 * time.Second, func(i int) {
			p.patch("operator", "leases/web", `{spec: {holderIdentity: host%d, renewTime: %q}}`, i%2, time.Now().UTC().Format("2006-01-02T15:04:05.000000Z"))
		}
	},
	"healthy-queue": func(p plane) (time.Duration, func(int)) {
		owner := p.widget("worker", `{colour: red}`)
		return 6 * time.Second, func(int) {
			p.create("dispatcher", "jobs", `{metadata: {generateName: worker-, %s}, spec: {ttlSecondsAfterFinished: 240, %s}}`, owner, jobSpec)
		}
	},
	"healthy-import": func(p plane) (time.Duration, func(int)) {
		p.widget("database", `{colour: red}`)
		return time.Second, func(i int) {
			p.patch("operator", "widgets/database/status", `{status: {rowsAttempted: %d}}`, 100*i+rand.IntN(50))
		}
	},
	"healthy-releases": func(p plane) (time.Duration, func(int)) {
		p.workload("deployments", "web", "app:0", 1)
		p.service("web", "ClusterIP")
		return 15 * time.Second, func(i int) { p.release("helm", "deployments/web", fmt.Sprint("app:", i)) }
	},
}

// busyWorkflows run beside the healthy workflows, on a cluster that is watched as a whole.
var busyWorkflows = map[string]workflow{
	"shop": func(p plane) (time.Duration, func(int)) {
		p.workload("deployments", "web", "app:0", 4)
		p.workload("statefulsets", "database", "app:0", 3)
		p.service("web", "ClusterIP")
		p.service("database", "ClusterIP")
		p.create("helm", "poddisruptionbudgets", `{metadata: {name: web}, spec: {maxUnavailable: 1, selector: {matchLabels: {app: web}}}}`)
		p.create("helm", "cronjobs", `{metadata: {name: report}, spec: {schedule: "* * * * *", jobTemplate: {spec: {%s}}}}`, jobSpec)
		images := []string{"app:0", "app:1", "missing", "app:1", "app:2", "app:3", "app:2", "app:4", "app:5", "app:6"}
		return time.Minute, func(i int) {
			p.create("helm", "secrets", `{metadata: {name: sh.helm.release.v1.web.v%d}, stringData: {release: x}}`, i)
			p.release("helm", "deployments/web", images[i%len(images)])
			p.release("helm", "statefulsets/database", fmt.Sprint("app:", i/4))
		}
	},
	"load": func(p plane) (time.Duration, func(int)) {
		p.workload("deployments", "web", "app:0", 2)
		return 30 * time.Second, func(i int) {
			p.patch("scaler", "deployments/web/scale", `{spec: {replicas: %d}}`, []int{2, 4, 6, 5, 3}[i%5])
		}
	},
	"drains": func(p plane) (time.Duration, func(int)) {
		return 50 * time.Second, func(i int) {
			cluster, node := p.in(""), nodeNames[i%len(nodeNames)]
			cluster.patch("kubectl", "nodes/"+node, `{spec: {unschedulable: true}}`)
			for range 4 { // a disruption budget refuses some evictions at first
				for _, pod := range cluster.pods("status.phase=Running,spec.nodeName=" + node) {
					p.in(pod.Namespace).evict(pod.Name)
				}
				time.Sleep(3 * time.Second)
			}
			cluster.patch("kubectl", "nodes/"+node, `{spec: {unschedulable: null}}`)
		}
	},
}

// play runs a workflow in a new namespace, beside a function that returns when the workflow must end.
func (p plane) play(name string, s workflow, beside func()) {
	p.create("kubectl-create", "namespaces", `{metadata: {name: %s}}`, name)
	pause, step := s(p.in(name))
	time.Sleep(5 * time.Second) // for the first Pods
	ctx, stop := context.WithCancel(p.Context())
	go func() {
		defer stop()
		beside()
	}()
	every(ctx, pause, step)
}

func TestWatchIsQuietAboutABusyCluster(test *testing.T) {
	p := New(test).plane()
	if *saveWatches != "" {
		p.saveWorkflows()
	}
	w := p.watch(p.cluster.AdminKubeconfig)
	var running sync.WaitGroup
	start := func(name string, s workflow) {
		running.Go(func() { p.play("busy-"+name, s, func() { time.Sleep(10 * time.Minute) }) })
	}
	for name, s := range workflows {
		if strings.HasPrefix(name, "healthy-") {
			start(name, s)
		}
	}
	for name, s := range busyWorkflows {
		start(name, s)
	}
	running.Wait()
	w.stop()
	if output := w.output(); strings.Contains(output, "warning [") || strings.Contains(output, "informerscope: [") {
		p.Error("expected no warning, at any time")
	}
}

// saveWorkflows saves a watch of each workflow, and deletes its namespace.
func (p plane) saveWorkflows() {
	const resources = "configmaps,deployments,endpointslices,jobs,leases,persistentvolumeclaims,pods,replicasets,secrets,services,statefulsets,widgets"
	var running sync.WaitGroup
	for name, s := range workflows {
		running.Go(func() {
			p.play(name, s, func() {
				p.Do(".", p.Informerscope, "watch", resources, "-n", name, "--for=72s", "--serve=false", "--kubeconfig", p.cluster.AdminKubeconfig,
					"-o", filepath.Join(*saveWatches, name+".jsonl.gz"))
			})
			p.remove("namespaces/" + name)
		})
	}
	running.Wait()
	p.WaitFor("the deletion of the Pods", func() bool { return len(p.pods("")) == 0 })
}
