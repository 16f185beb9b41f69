package changes

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/detect"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

func TestPileRule(t *testing.T) {
	type spawn struct {
		n            int
		pause        time.Duration
		writer, kind string
		name         string // a format
		owner        string // a kind, "" for the Widget, or "none"
		before       func(owner *thing, i int)
		after        func(all []*thing)
	}
	story := func(change func(*spawn)) func(*world, *thing) {
		return func(w *world, owner *thing) {
			s := spawn{n: minPile, pause: 10 * second, writer: "op", kind: "Job.batch", name: "a-x%d", before: func(*thing, int) {}, after: func([]*thing) {}}
			switch change(&s); s.owner {
			case "":
			case "none":
				owner = nil
			case "unwatched":
				owner = newWorld(w.tb).create("user", "Gadget.example.com", "a", nil)
			default:
				owner = w.create("user", s.owner, "a", nil)
			}
			var all []*thing
			w.every(s.pause, s.n, func(i int) {
				s.before(owner, i)
				all = append(all, w.create(s.writer, s.kind, fmt.Sprintf(s.name, i), owner))
				s.after(all)
			})
		}
	}
	spec := func(field string, value any) func(*thing, int) {
		return func(owner *thing, i int) {
			if i == 0 {
				owner.set("user", "spec."+field, value)
			}
		}
	}
	ownerless := func(kind, name string, pause time.Duration) func(*world, *thing) {
		return story(func(s *spawn) { s.owner, s.kind, s.name, s.pause = "none", kind, name, pause })
	}
	then := func(kind string, pairs ...any) func(*world, *thing) {
		return story(func(s *spawn) { s.kind, s.after = kind, func(all []*thing) { all[len(all)-1].set("op", pairs...) } })
	}
	const warning, note = `warning pile-up/owned  ["op"]`, `note pile-up/owned  ["op"]`
	checkRule(t, []ruleCase{
		{"Jobs", warning, story(func(*spawn) {})},
		{"Jobs in a file", warning, story(func(*spawn) {})},
		{"too few", `note pile-up/owned  ["op"]`, story(func(s *spawn) { s.n-- })},
		{"one batch", ``, story(func(s *spawn) { s.n, s.pause = 30, second })},
		{"a longer batch", warning, story(func(s *spawn) { s.n, s.pause = 31, second })},
		{"a few bursts", `note pile-up/owned  ["op"]`, story(func(s *spawn) {
			s.n, s.pause, s.before = 16, 0, func(owner *thing, i int) { owner.w.wait([]time.Duration{time.Minute, 0, 0, 0}[i%4]) }
		})},
		{"five bursts", warning, story(func(s *spawn) {
			s.n, s.pause, s.before = 17, 0, func(owner *thing, i int) { owner.w.wait([]time.Duration{time.Minute, 0, 0, 0}[i%4]) }
		})},
		{"every 89 seconds", warning, story(func(s *spawn) { s.pause = 89 * second })},
		{"every five minutes", note + ` slow`, story(func(s *spawn) { s.pause = 5 * time.Minute })},
		{"every hour", ``, story(func(s *spawn) { s.pause = time.Hour })},
		{"fixed names", `note pile-up/owned  ["op"] fixedNames`, story(func(s *spawn) { s.name = "tenant%d" })},
		{"the owner keeps changing", `note hot-loop/steady spec.version ["user"]`, story(func(s *spawn) { s.before = func(owner *thing, i int) { owner.set("user", "spec.version", i) } })},
		{"a slow scale-up", `note pile-up/owned  ["op"] amount`, story(func(s *spawn) { s.before = spec("replicas", minPile-1) })},
		{"more than the owner wants", warning, story(func(s *spawn) { s.before = spec("replicas", minPile-2) })},
		{"a schedule", note + ` schedule`, story(func(s *spawn) { s.before = spec("schedule", "@every 10s") })},
		{"a bounded history", `note recreate-loop/steady  ["op"]`, story(func(s *spawn) {
			s.n, s.after = 14, func(all []*thing) {
				if len(all) > 10 {
					all[len(all)-11].send(TypeDeleted)
				}
			}
		})},
		{"two creators", `note pile-up/owned  ["op" "other"] creators`, story(func(s *spawn) {
			s.before = func(owner *thing, i int) { owner.w.create("other", s.kind, fmt.Sprint("a-y", i), owner) }
		})},
		{"Nodes", `aside perNode`, story(func(s *spawn) { s.kind = "Node" })},
		{"a DaemonSet's Pods", `aside perNode`, story(func(s *spawn) { s.owner, s.kind = "DaemonSet.apps", "Pod" })},
		{"a DaemonSet's revisions", warning, story(func(s *spawn) { s.owner, s.kind = "DaemonSet.apps", "ControllerRevision.apps" })},
		{"a Node's objects", `aside perNode`, story(func(s *spawn) { s.owner = "Node" })},
		{"every six minutes", note, story(func(s *spawn) { s.pause = 6 * time.Minute })},
		{"a name of its own for each", note + ` fixedNames`, story(func(s *spawn) { s.name = "tenant%d-1" })},
		{"Jobs that succeed", note + ` tasks`, then("Job.batch", "status.completionTime", scanTime)},
		{"Jobs that expire", note + ` tasks`, then("Job.batch", "spec.ttlSecondsAfterFinished", 3600)},
		{"the steps of a workflow", note + ` tasks`, then("Pod", "spec.restartPolicy", "Never")},
		{"steps that fail", warning, then("Pod", "spec.restartPolicy", "Never", "status.phase", "Failed")},
		{"submitted workflows", `note pile-up/ownerless  ["op"] taskKind`, ownerless("Workflow.example.com", "build-bcdf%d", 10*second)},
		{"a long history", `note recreate-loop/steady  ["op"]`, story(func(s *spawn) {
			s.n, s.after = 2*keptChanges+8, func(all []*thing) {
				if old := len(all) - 2*keptChanges - 3; old >= 0 {
					all[old].send(TypeDeleted)
				}
			}
		})},
		{"a pile before a change of the owner", warning, story(func(s *spawn) {
			s.n, s.before = minPile+1, func(owner *thing, i int) {
				if i == minPile {
					owner.set("user", "spec.version", 2)
				}
			}
		})},
		{"Pods", warning, story(func(s *spawn) { s.kind = "Pod" })},
		{"a Job's Pods", `aside batch`, story(func(s *spawn) { s.owner, s.kind = "Job.batch", "Pod" })},
		{"EndpointSlices", `aside perNode`, story(func(s *spawn) { s.kind = "EndpointSlice.discovery.k8s.io" })},
		{"the runs of a pipeline", note + ` taskKind`, story(func(s *spawn) { s.kind = "TaskRun.tekton.dev" })},
		{"a person", `note pile-up/owned  ["kubectl-create"] person`, story(func(s *spawn) { s.writer = "kubectl-create" })},
		{"the owner is not watched", note + ` unwatched`, story(func(s *spawn) { s.owner = "unwatched" })},
		{"collisions", `warning pile-up/collision  ["kube-controller-manager"]`, story(func(s *spawn) {
			s.owner, s.kind, s.writer = "Deployment.apps", "ReplicaSet.apps", kcm
			s.before = func(owner *thing, i int) { owner.set(kcm+"/status", detect.CollisionPath, i) }
		})},
		{"no owner", `warning pile-up/ownerless  ["op"]`, ownerless("Secret", "a-token-bcdf%d", 14*second)},
		{"no owner, slowly", `note pile-up/ownerless  ["op"] slow`, ownerless("Secret", "a-token-bcdf%d", 16*second)},
		{"no owner, and numbered", `note pile-up/ownerless  ["op"] fixedNames`, ownerless("Secret", "team-%d", 10*second)},
		{"submitted Jobs", `note pile-up/ownerless  ["op"] tasks`, ownerless("Job.batch", "build-bcdf%d", 10*second)},
		{"Helm releases", `warning pile-up/ownerless  ["op"]`, ownerless("Secret", "sh.helm.release.v1.web.v%d", 10*second)},
	})
}

func TestAPileIsFoundAmongManyCreations(t *testing.T) {
	w := newWorld(t)
	owner := w.create("user", "Widget.example.com", "a", nil)
	w.every(10*second, minPile, func(i int) { w.create("op", "Job.batch", fmt.Sprint("a-", i), owner) })
	for i := range maxFamilies/2 + 10 {
		w.Add(Event{Type: TypeAdded, At: w.now, Object: parse(t, fmt.Sprintf(`{"metadata":{"name":"o%dx","generateName":"o%[1]d"}}`, i))})
	}
	if len(w.Findings()) != 1 {
		t.Errorf("got %+v", w.Findings())
	}
	if w.Expire(w.now.Add(second)); len(w.Findings()) > 0 {
		t.Error("the pile did not expire")
	}
}

func TestLeaderRule(t *testing.T) {
	holders := func(pause time.Duration, names ...string) func(*world, *thing) {
		return func(w *world, _ *thing) {
			lease := w.create("op", "Lease.coordination.k8s.io", "leader", nil)
			w.every(pause, len(names), func(i int) {
				lease.set("op", history.HolderPath, names[i], "spec.renewTime", w.now)
				lease.set("op", "spec.renewTime", w.now.Add(ms))
			})
		}
	}
	const found = ` leader-flap/holder spec.holderIdentity ["op"]`
	checkRule(t, []ruleCase{
		{"two holders", `warning` + found, holders(10*time.Minute, "a", "b", "a", "b", "a")},
		{"two holders in a file", `warning` + found, holders(second, "a", "b", "a", "b", "a")},
		{"a process that restarts", `warning` + found, holders(time.Minute, "a_1", "a_2", "a_3", "b_4", "c_5")},
		{"one comeback", `note` + found + ` handover`, holders(second, "a", "b", "c", "a", "d")},
		{"three takeovers", ``, holders(second, "a", "b", "a", "b")},
		{"far apart", ``, holders(11*time.Minute, "a", "b", "a", "b", "a")},
		{"rollouts", `note` + found + ` handover`, holders(26*second, "a", "b", "c", "d", "e", "f")},
		{"new holders, too fast for rollouts", `warning` + found, holders(25*second, "a", "b", "c", "d", "e", "f")},
		{"a Lease that is deleted", ``, func(w *world, _ *thing) {
			w.every(second, 8, func(i int) {
				lease := w.create("op", "Lease.coordination.k8s.io", "leader", nil)
				lease.Object["spec"] = fields{"holderIdentity": fmt.Sprint(i % 2)}
				lease.send(TypeDeleted)
				w.version++
			})
		}},
		{"the Lease of a Node", ``, func(w *world, _ *thing) {
			lease := w.create("op", "Lease.coordination.k8s.io", "node", nil)
			lease.SetNamespace("kube-node-lease")
			w.every(second, 8, func(i int) { lease.set("op", history.HolderPath, fmt.Sprint(i%2)) })
		}},
		{"renewals", ``, holders(second, "a", "a", "a", "a", "a", "a")},
		{"a lock", ``, holders(second, "a", "", "b", "", "a", "", "b", "", "a", "", "b")},
	})
}

func TestEvictionRule(t *testing.T) {
	// evictions evicts the Pod on each Node in turn. Its replacement appears before it goes.
	evictions := func(pause time.Duration, reason string, node fields, nodes ...string) func(*world, *thing) {
		return func(w *world, owner *thing) {
			pod := w.create("op", "Pod", "a-0", owner)
			w.every(pause, len(nodes), func(i int) {
				if node != nil {
					w.create("kubelet", "Node", nodes[i], nil).write(TypeModified, "op", func(u *unstructured.Unstructured) {
						u.SetNamespace("")
						u.Object["spec"] = node
					})
				}
				pod.set("kubelet", "spec.nodeName", nodes[i], "status.conditions", []any{fields{"type": "Ready", "status": "True", "reason": "Other"},
					fields{"type": "DisruptionTarget", "status": map[bool]string{true: "False", false: "True"}[reason == "Cancelled"], "reason": reason}})
				next := w.create("op", "Pod", fmt.Sprint("a-", i+1), owner)
				pod.send(TypeDeleted)
				pod = next
			})
		}
	}
	const api = "EvictionByEvictionAPI"
	checkRule(t, []ruleCase{
		{"back to one Node", `warning recreate-loop/evicted  [""]`, evictions(90*second, api, nil, "a", "b", "a")},
		{"twice on one Node", `warning recreate-loop/evicted  [""]`, evictions(15*time.Minute, api, nil, "a", "a", "b")},
		{"a Node that may be drained again", `note recreate-loop/evicted  [""] unwatched`, evictions(91*second, api, nil, "a", "b", "a")},
		{"preemption", `warning recreate-loop/evicted  ["kube-scheduler"]`, evictions(second, "PreemptionByScheduler", nil, "a", "a", "a", "a", "a", "a", "a", "a")},
		{"twice", ``, evictions(second, api, nil, "a", "a")},
		{"far apart", ``, evictions(16*time.Minute, api, nil, "a", "a", "a")},
		{"cancelled", ``, evictions(second, "Cancelled", nil, "a", "a", "a")},
		{"Nodes that may be drained", `note recreate-loop/evicted  [""] unwatched`, evictions(time.Minute, api, nil, "a", "b", "c")},
		{"Nodes that are not drained", `warning recreate-loop/evicted  [""]`, evictions(time.Minute, api, fields{"podCIDR": "x"}, "a", "b", "c")},
		{"many Nodes that may be drained", `note recreate-loop/evicted  [""] unwatched`, evictions(30*second, api, nil, strings.Split("abcdefghi", "")...)},
		{"drains", "aside drain\naside perNode", evictions(time.Minute, api, fields{"unschedulable": true}, "a", "b", "a")},
		{"each Pod once", ``, func(w *world, owner *thing) {
			var pods []*thing
			w.every(ms, 5, func(i int) { pods = append(pods, w.create("op", "Pod", fmt.Sprint("a-", i), owner)) })
			w.every(second, 5, func(i int) {
				pods[i].set("kubelet", "status.conditions", []any{fields{"type": "DisruptionTarget", "status": "True", "reason": api}})
				pods[i].send(TypeDeleted)
				w.create("op", "Pod", fmt.Sprint("a-", 10+i), owner)
			})
		}},
	})
	for reason, want := range map[string][2]string{
		reasonTaint:       {"(taint eviction controller) keeps evicting", "NoExecute taint"},
		"DeletionByPodGC": {"(Pod garbage collection controller) keeps evicting", "For other reasons"},
	} {
		w := newWorld(t)
		evictions(second, reason, nil, "a", "a", "a")(w, w.create("user", "ReplicaSet.apps", "a", nil))
		if got := (Words{Lang: "en"}).Explain(w.Findings()[0], w.now); !strings.Contains(got.Headline, want[0]) || !strings.Contains(got.Advice, want[1]) {
			t.Errorf("%s: got %q and %q, want %q", reason, got.Headline, got.Advice, want)
		}
	}
}

func TestAJobThatRunsAgain(t *testing.T) {
	runs := func(writer string, pause time.Duration, owner string) func(*world, *thing) {
		return func(w *world, parent *thing) {
			if owner != "" {
				parent = w.create("user", owner, "a", nil)
			}
			w.every(pause, 7, func(int) { w.create(writer, "Job.batch", "migrate", parent).send(TypeDeleted) })
		}
	}
	checkRule(t, []ruleCase{
		{"without end", `warning recreate-loop/name  ["gitops"]`, runs("gitops", 25*second, "")},
		{"for each release", `note recreate-loop/name  ["helm"] tasks`, runs("helm", 26*second, "")},
		{"by a script", `note recreate-loop/name  ["kubectl-create"] tasks`, runs("kubectl-create", second, "")},
		{"on a schedule", `aside batch`, runs(kcm, second, "CronJob.batch")},
	})
}

func TestSlowLoopsThatDoHarm(t *testing.T) {
	values := func(pause time.Duration, n int, writer, path string, all ...any) func(*world, *thing) {
		return func(w *world, o *thing) { w.every(pause, n, func(i int) { o.set(writer, path, all[i%len(all)]) }) }
	}
	condition := func(kind, status string) any {
		return []any{fields{"type": kind, "status": status, "reason": "Is" + status}}
	}
	addresses := func(ips ...string) (all []any) {
		for _, ip := range ips {
			all = append(all, fields{"ip": ip})
		}
		return all
	}
	hashes := func(pause time.Duration, path, start string) func(*world, *thing) {
		return func(w *world, o *thing) { w.every(pause, 6, func(i int) { o.set("op", path, start+checksum(i)) }) }
	}
	secret := func(key string) func(*world, *thing) {
		return func(w *world, _ *thing) {
			s := w.create("op", "Secret", "s", nil)
			w.every(30*second, 6, func(i int) { s.set("op", "data", fields{key: fmt.Sprint(i)}) })
		}
	}
	checkRule(t, []ruleCase{
		{"two values", `warning hot-loop/flap spec.class ["op"]`, values(25*second, 7, "op", "spec.class", "a", "b")},
		{"two values in a file", `warning hot-loop/flap spec.class ["op"]`, values(6*second, 7, "op", "spec.class", "a", "b")},
		{"too few changes", `note hot-loop/cycle spec.class ["op"]`, values(25*second, 6, "op", "spec.class", "a", "b")},
		{"a schedule", `note hot-loop/cycle spec.class ["op"] polling`, values(26*second, 12, "op", "spec.class", "a", "b")},
		{"a controller that settles", `note hot-loop/cycle spec.class ["op"]`, values(5*second, 7, "op", "spec.class", "a", "b")},
		{"a gauge that alternates by chance", `note hot-loop/cycle data.load ["op"]`, values(10*second, 11, "op", "data.load", 4, 5, 6, 1, 2, 1, 2, 1, 2, 1, 3)},
		{"two values after two others", `warning hot-loop/flap data.load ["op"]`, values(10*second, 8, "op", "data.load", 4, 1, 2, 1, 2, 1, 2, 1)},
		{"three values", `note hot-loop/steady spec.class ["op"]`, values(10*second, 12, "op", "spec.class", "a", "b", "c")},
		{"a person", `note hot-loop/cycle spec.class ["kubectl-edit"] polling`, values(11*second, 12, "kubectl-edit", "spec.class", "a", "b")},
		{"Kubernetes", `note hot-loop/cycle spec.class ["kube-controller-manager"]`, values(10*second, 12, kcm, "spec.class", "a", "b")},
		{"replicas", `warning hot-loop/flap spec.replicas ["op"]`, values(10*second, 8, "op", "spec.replicas", 1, 3)},
		{"replicas that follow load", `note hot-loop/flap spec.replicas ["op"] replicas`, values(11*second, 12, "op", "spec.replicas", 0, 1)},
		{"an autoscaler", `note hot-loop/cycle spec.replicas ["op"]`, values(5*second, 12, "op/scale", "spec.replicas", 1, 3)},
		{"a label that is removed", `warning hot-loop/flap metadata.labels.zone ["op"]`, values(10*second, 8, "op", "metadata.labels.zone", "a", nil)},
		{"a lock", `note hot-loop/flap metadata.annotations.lock ["op"] marker`, values(10*second, 12, "op", "metadata.annotations.lock", "a", nil)},
		{"a condition", `warning hot-loop/flap status.conditions[type=Ready].status,status.conditions[type=Ready].reason ["op"]`,
			values(10*second, 12, "op/status", "status.conditions", condition("Ready", "True"), condition("Ready", "False"))},
		{"a condition about work", `note hot-loop/flap status.conditions[type=Reconciling].status,status.conditions[type=Reconciling].reason ["op"] activity`, values(10*second, 12, "op/status", "status.conditions", condition("Reconciling", "True"), condition("Reconciling", "False"))},
		{"a condition that comes and goes", `note hot-loop/flap status.conditions[type=A],status.conditions[type=B] ["op"] marker`, values(10*second, 12, "op/status", "status.conditions", condition("A", "True"), condition("B", "True"))},
		{"phases of a task", `note hot-loop/flap status.phase ["op"] activity`, values(10*second, 12, "op/status", "status.phase", "Syncing", "Ready")},
		{"a task that fails", `warning hot-loop/flap status.phase ["op"]`, values(10*second, 12, "op/status", "status.phase", "Running", "Failed")},
		{"addresses", `warning hot-loop/flap status.to[ip=a],status.to[ip=b] ["op"]`, values(10*second, 8, "op/status", "status.to", addresses("a"), addresses("b"))},
		{"a gauge", `note hot-loop/cycle status.memory ["op"] polling`, values(10*second, 12, "op/status", "status.memory", "10Mi", "12Mi")},
		{"the level of a gauge", `note hot-loop/flap status.level ["op"] gauge`, func(w *world, o *thing) {
			w.every(10*second, 12, func(i int) { o.set("op/status", "status.level", []string{"low", "high"}[i%2], "status.load", i) })
		}},
		{"a status that follows the spec", `note hot-loop/steady spec.size ["user"]`, func(w *world, o *thing) {
			w.every(10*second, 12, func(i int) {
				o.set("user", "spec.size", i+2)
				o.set("op/status", "status.parity", []string{"even", "odd"}[i%2])
			})
		}},
		{"order", `warning hot-loop/order data.hosts ["op"]`, values(90*second, 6, "op", "data.hosts", "a,b,c", "c,a,b", "b,a,c")},
		{"a rare new order", `note hot-loop/order data.hosts ["op"] polling`, values(91*second, 6, "op", "data.hosts", "a,b,c", "c,a,b", "b,a,c")},
		{"order by hand", `note hot-loop/order data.hosts ["kubectl-edit"] person`, values(time.Minute, 6, "kubectl-edit", "data.hosts", "a,b,c", "c,a,b", "b,a,c")},
		{"a CA bundle", `warning hot-loop/certificate spec.caBundle ["op"]`, hashes(30*second, "spec.caBundle", "LS0tLS1CRUdJTiBDRVJU")},
		{"a rare certificate", `note hot-loop/hash spec.ca ["op"] polling`, hashes(91*second, "spec.ca", "-----BEGIN CERTIFICATE-----")},
		{"a script", `warning hot-loop/flap spec.class ["kubectl-patch"]`, values(10*second, 8, "kubectl-patch", "spec.class", "a", "b")},
		{"an activity in a spec", `warning hot-loop/flap spec.mode ["op"]`, values(10*second, 8, "op", "spec.mode", "active", "idle")},
		{"a short cycle", `note hot-loop/cycle spec.class ["op"] polling`, values(second, 20, "op", "spec.class", "a", "b")},
		{"two short series", `note hot-loop/cycle spec.class ["op"]`, func(w *world, o *thing) {
			w.every(time.Hour, 2, func(int) { values(10*second, 4, "op", "spec.class", "a", "b")(w, o) })
		}},
		{"images", `note hot-loop/hash spec.image ["op"] image`, func(w *world, o *thing) {
			w.every(second, 12, func(i int) { o.set("op", "spec.image", checksum(i)) })
		}},
		{"commits", `note hot-loop/hash spec.commit ["op"] polling`, hashes(30*second, "spec.commit", "")},
		{"a TLS Secret", `warning hot-loop/certificate (content) ["op"]`, secret("tls.crt")},
		{"a token", `note hot-loop/content (content) ["op"] polling`, secret("token")},
		{"its own resourceVersion", `warning hot-loop/version metadata.annotations.seen ["op"]`, func(w *world, o *thing) {
			w.version = 1000
			w.every(10*second, 8, func(int) { o.set("op", "metadata.annotations.seen", "op,"+o.GetResourceVersion()) })
		}},
		{"a hash beside its own resourceVersion", `note hot-loop/steady status.step ["op"]`, func(w *world, o *thing) {
			w.version = 1000
			w.every(10*second, 8, func(i int) { o.set("op", "status.step", strings.Repeat("x", i)+o.GetResourceVersion()) })
		}},
		{"a counter that contains its resourceVersion", `aside measured`, func(w *world, o *thing) {
			w.version = 1000
			w.every(10*second, 8, func(int) { o.set("op", "status.step", "1"+o.GetResourceVersion()) })
		}},
		{"a counter that equals a short resourceVersion", `aside measured`, func(w *world, o *thing) {
			w.every(10*second, 8, func(int) { o.set("op", "status.step", o.GetResourceVersion()) })
		}},
		{"a new order by Kubernetes", `aside kubernetes`, values(time.Minute, 6, kcm, "data.hosts", "a,b,c", "c,a,b", "b,a,c")},
		{"a fast CA bundle", `warning hot-loop/hash spec.caBundle ["op"]`, func(w *world, o *thing) {
			w.every(second, 12, func(i int) { o.set("op", "spec.caBundle", checksum(i)) })
		}},
		{"two CA bundles by turns", `note hot-loop/cycle spec.caBundle ["op"] polling`, values(time.Minute, 14, "op", "spec.caBundle", "a", "b")},
		{"a timestamp in a TLS Secret", `note hot-loop/timestamp metadata.labels.at ["op"] polling`, func(w *world, _ *thing) {
			s := w.create("op", "Secret", "s", nil)
			s.set("op", "data", fields{"tls.crt": "x"})
			w.every(30*second, 7, func(int) { s.set("op", "metadata.labels.at", w.now) })
		}},
		{"a field of the spec that is removed", `warning hot-loop/flap spec.class ["op"]`, values(10*second, 8, "op", "spec.class", "a", nil)},
		{"a status that is present during a task", `note hot-loop/cycle status.item,status.at ["op"] polling`, func(w *world, o *thing) {
			w.every(10*second, 12, func(i int) { o.set("op/status", "status.item", []any{"a", nil}[i%2], "status.at", w.now) })
		}},
		{"a reason alone", `note hot-loop/flap status.reason ["op"] message`, values(10*second, 12, "op/status", "status.reason", "A", "B")},
		{"pairs of changes that are far apart", `note hot-loop/cycle spec.class ["op"]`, func(w *world, o *thing) {
			for i := range 9 {
				w.wait([]time.Duration{51 * second, second, second}[i%3])
				o.set("op", "spec.class", i%2)
			}
		}},
		{"a child that follows its owner", `note hot-loop/steady spec.size ["user"]`, func(w *world, o *thing) {
			child := w.create("op", "ConfigMap", "c", o)
			w.every(10*second, 12, func(i int) {
				o.set("user", "spec.size", i+2)
				child.set("op", "data.odd", i%2)
			})
		}},
		{"beside another writer's gauge", `warning hot-loop/flap status.zone ["op"]`, func(w *world, o *thing) {
			w.every(10*second, 8, func(i int) {
				o.set("meter/status", "status.load", i)
				o.set("op/status", "status.zone", []string{"a", "b"}[i%2])
			})
		}},
		{"beside another writer's loop", "warning hot-loop/order data.hosts [\"other\"]\nwarning hot-loop/flap data.a [\"op\"]\nwarning hot-loop/flap data.b [\"third\"]", func(w *world, o *thing) {
			w.every(10*second, 8, func(i int) {
				o.set("other", "data.hosts", []int{i % 3, (i + 1) % 3, (i + 2) % 3})
				o.set("op", "data.a", i%2)
				o.set("third", "data.b", i%2)
			})
		}},
		{"a fast cycle is one finding", `warning hot-loop/cycle data.a,data.b,data.c,data.d,data.e ["op"]`,
			values(second, 35, "op", "data", fields{"a": 1, "b": 1, "c": 1, "d": 1, "e": 1, "f": 1}, fields{"a": 2, "b": 2, "c": 2, "d": 2, "e": 2, "f": 2})},
		{"many fields", `warning hot-loop/flap data.a,data.b,data.c,data.d,data.e ["op"]`,
			values(10*second, 8, "op", "data", fields{"a": 1, "b": 1, "c": 1, "d": 1, "e": 1, "f": 1}, fields{"a": 2, "b": 2, "c": 2, "d": 2, "e": 2, "f": 2})},
		{"two named writers are a fight", `warning fight/overwrite data.a ["a" "b"]`, func(w *world, o *thing) {
			w.every(10*second, 8, func(i int) { o.set([]string{"a", "b"}[i%2], "data.a", i%2) })
		}},
		{"a named removal, and an unnamed value", `note hot-loop/cycle spec.class [""] polling`, func(w *world, o *thing) {
			w.every(10*second, 12, func(i int) {
				o.set("op", "spec.class", nil, "spec.n", i)
				o.Object["spec"].(map[string]any)["class"] = "a"
				o.send(TypeModified)
			})
		}},
		{"a second writer who removes", `warning fight/removal spec.class ["op" "other"]`, func(w *world, o *thing) {
			w.every(10*second, 5, func(i int) {
				o.set("op", "spec.class", "a")
				o.set("other", "spec.class", nil, "spec.n", i)
			})
		}},
		{"no writer", `warning hot-loop/flap spec.class [""]`, func(w *world, o *thing) {
			o.SetManagedFields(nil)
			w.every(10*second, 12, func(i int) {
				o.Object["spec"] = fields{"class": fmt.Sprint(i % 2)}
				o.send(TypeModified)
			})
		}},
		{"a counter", `note hot-loop/steady metadata.annotations.seen ["op"]`, func(w *world, o *thing) {
			w.version = 1000
			w.every(10*second, 8, func(i int) { o.set("op", "metadata.annotations.seen", fmt.Sprint("op,", 10010+10*i)) })
		}},
	})
}

func TestKubernetesOwnChangesAreNoNotes(t *testing.T) {
	marks := func(setter string) func(*world, *thing) {
		return func(w *world, _ *thing) {
			o := w.create(kcm, "Endpoints", "web", nil)
			w.every(20*second, 12, func(int) {
				o.set(setter, "metadata.annotations.at", w.now)
				w.wait(20 * second)
				o.set(setter, "metadata.annotations.at", nil)
			})
		}
	}
	checkRule(t, []ruleCase{
		{"an annotation that comes and goes", `aside unfought`, marks(kcm)},
		{"the same from an operator", `note hot-loop/cycle metadata.annotations.at ["op"] polling`, marks("op")},
		{"a timestamp", `aside kubernetes`, func(w *world, o *thing) {
			w.every(10*second, 12, func(int) { o.set(kcm+"/status", "status.at", w.now) })
		}},
	})
}

func TestEvictionsOfAFixedName(t *testing.T) {
	w := newWorld(t)
	const evicted = `{"apiVersion":"v1","kind":%q,"metadata":{"name":"a","uid":"%d"},"status":{"conditions":[{"type":"DisruptionTarget","status":"True","reason":"R"}]}}`
	w.Add(Event{Object: parse(t, fmt.Sprintf(evicted, "Pod", -1))}) // a list has no changes
	w.every(second, 3, func(i int) {
		for _, kind := range []string{"Pod", "Gadget"} {
			w.Add(Event{Type: TypeAdded, At: w.now, Object: parse(t, fmt.Sprintf(evicted, kind, i))})
		}
	})
	if found := w.Findings(); len(found) != 1 || found[0].Harmed.String() != "Pod a" || found[0].Reason != "R" {
		t.Errorf("got %+v", found)
	}
}

func TestTakeoversNeedALeaseAndNameTheirWriter(t *testing.T) {
	w := newWorld(t)
	lease, other := newWorld(t).create("op", "Lease.coordination.k8s.io", "a", nil), w.create("op", "Lock.example.com", "a", nil)
	lease.w, w.Tracker = w, New()
	w.every(second, 6, func(i int) {
		lease.set("op", history.HolderPath, fmt.Sprint(i%2))
		w.Add(Event{Type: TypeAdded, At: w.now, Object: parse(t, fmt.Sprintf(`{"apiVersion":"coordination.k8s.io/v1","kind":"Lease","metadata":{"name":"l%d"},"spec":{"holderIdentity":"a"}}`, i))})
	})
	if s := w.Summary(0); len(s.Findings) != 1 || s.Unmanaged {
		t.Errorf("got %+v", s)
	}
	w.every(second, 6, func(i int) { other.set("op", history.HolderPath, fmt.Sprint(i%2)) })
	if len(w.Findings()) != 1 {
		t.Errorf("got %s", w.verdict())
	}
}

func TestACopyDoesNotPromoteASymptom(t *testing.T) {
	for symptom, want := range map[bool]string{false: "a warning, b warning", true: "b warning, a note"} {
		w := newWorld(t)
		a, b := w.create("op", "Widget.example.com", "a", nil), w.create("op", "Gadget.example.com", "b", nil)
		w.every(100*ms, 60, func(i int) {
			a.set("op", "status.at", w.now)
			b.set("other", "status.at", w.now)
		})
		named := w.Genuine("")
		for i := range named {
			named[i].Symptom = symptom && named[i].Object.Name == "a"
		}
		w.Restrict(named)
		var got []string
		for _, f := range w.Findings() {
			got = append(got, fmt.Sprint(f.Object.Name, " ", f.Severity))
		}
		if !sameSet(got, strings.Split(want, ", ")) || symptom && got[0] != "b warning" {
			t.Errorf("as a symptom %t: got %q, want %s", symptom, got, want)
		}
	}
}
