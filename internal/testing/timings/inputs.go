package timings

import (
	"fmt"
	"strings"
)

var workloads = strings.Fields("checkout cart catalog payments shipping search reviews gateway accounts invoices ledger mailer")

// pod returns the name of the i-th Pod of a shop.
func pod(i int) string { return fmt.Sprintf("%s-7d9f8b6c5d-x%03d", workloads[i%len(workloads)], i) }

// repeat joins the texts for the numbers below n.
func repeat(n int, text func(i int) string) string {
	var b strings.Builder
	for i := range n {
		b.WriteString(text(i))
	}
	return b.String()
}

// workqueue returns a scenario in which three workers process some Pods. Every third one changes meanwhile.
func workqueue(pods int) string { return workqueueFrom(0, pods) }

func workqueueFrom(first, pods int) string {
	return repeat(pods/3, func(round int) string {
		a, b, c := pod(first+3*round), pod(first+3*round+1), pod(first+3*round+2)
		return fmt.Sprintf("Add shop/%s\nAdd shop/%s\nAdd shop/%s\nW1 Get\nW2 Get\nW3 Get\nAdd shop/%[1]s\nW1 Done\nW2 Done\nW3 Done\n", a, b, c)
	})
}

func informer(pods int) string {
	return repeat(pods, func(i int) string { return fmt.Sprintf("create shop/%s node-%d\n", pod(i), i%3) }) +
		fmt.Sprintf("update shop/%s node-4\ndelete shop/%s\n", pod(0), pod(1))
}

func controlLoop(widgets int) string {
	return fmt.Sprintf(`kind Widget spec.replicas:int

controller widget {
  For Widget
  Owns Pod
  Reconcile {
    w = Get Widget
    repeat w.spec.replicas {
      p = try Get Pod name + "-" + i
      if NotFound {
        Create Pod name=name+"-"+i owner=w
      }
    }
  }
}

start
kubectl create Widget checkout{1..%d} spec.replicas=2
run until idle
kubectl delete Pod checkout1-0
run until idle
`, widgets)
}

func load(objects int) string {
	return fmt.Sprintf("load: polling\nobjects: %d\nworkers: 3\nreconcile: 40ms\npoll: 2m\n", objects)
}

// lesson returns a lesson in which each step has a caption.
func lesson(steps int) string {
	return "id: shop\ntitle: One worker for a shop\nworkers: W1\n" + repeat(steps/3, func(i int) string {
		return fmt.Sprintf("\nAdd shop/%s\n@add%d **A Pod changes.** Its key waits.\n\nW1 Get\n@get%[2]d **W1 takes the key.**\n\nW1 Done\n@done%[2]d **The reconcile ends.**\n", pod(i), i)
	})
}

// blocks returns some different blocks of the usual size.
func blocks(n int) (all []string) {
	for i := range n {
		all = append(all, workqueueFrom(i, 3))
	}
	return all
}

const prose = "A controller reads from its *cache*, and puts the key of each changed object into a [workqueue](queue.md).\n\n"

// Post returns a post with a heading and some text above each block.
func Post(blocks []string) string {
	return repeat(len(blocks), func(i int) string {
		return fmt.Sprintf("## Part %d\n\n%s```informerscope\n%s```\n\n", i+1, prose, blocks[i])
	})
}

// folder returns the pages of a manual, of which only the first has a figure.
func folder(pages int) map[string]string {
	files := map[string]string{}
	for i := range pages {
		name := fmt.Sprintf("in/section-%d/topic-%d/page-%d.md", i/500, i/50, i)
		files[name] = fmt.Sprintf("---\ntitle: Page %d\n---\n\n%s```go\nqueue.Add(key)\n```\n", i, strings.Repeat(prose, 20))
	}
	files["in/section-0/topic-0/page-0.md"] += Post(blocks(1))
	return files
}

// dump returns the output of kubectl get pods. Every tenth Pod is Pending.
func dump(pods int) map[string]any {
	type object = map[string]any
	var items []object
	for i := range pods {
		name, workload := pod(i), workloads[i%len(workloads)]
		var env []object
		for v := range 20 {
			env = append(env, object{"name": fmt.Sprint("SETTING_", v), "value": fmt.Sprintf("https://%s.shop.svc/%d", name, v)})
		}
		phase, isReady := "Running", "True"
		if i%10 == 0 {
			phase, isReady = "Pending", "False"
		}
		const created = "2026-03-01T09:30:00Z"
		items = append(items, object{
			"apiVersion": "v1", "kind": "Pod",
			"metadata": object{
				"name": name, "namespace": "shop", "uid": fmt.Sprint("uid-", i), "resourceVersion": fmt.Sprint(1000 + i),
				"creationTimestamp": created, "labels": object{"app": workload, "pod-template-hash": "7d9f8b6c5d"},
			},
			"spec":   object{"nodeName": fmt.Sprint("node-", i%50), "containers": []object{{"name": workload, "image": "registry.example/" + workload + ":1.4", "env": env}}},
			"status": object{"phase": phase, "conditions": []object{{"type": "Ready", "status": isReady, "lastTransitionTime": created}}},
		})
	}
	return object{"apiVersion": "v1", "kind": "List", "items": items}
}
