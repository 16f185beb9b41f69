package conventions

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	"github.com/informerscope/informerscope/internal/kube/health"
	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

// healthCase has the members of an object and of its expected health.Status, both in YAML's flow style.
type healthCase struct{ name, object, want string }

func checkHealth(t *testing.T, group, kind string, cases []healthCase) {
	t.Helper()
	for _, c := range cases {
		raw, err := yaml.YAMLToJSON([]byte("{" + c.object + "}"))
		if err != nil {
			t.Fatalf("%s: %v", c.name, err)
		}
		var want health.Status
		if err := yaml.UnmarshalStrict([]byte("{"+c.want+"}"), &want); err != nil {
			t.Fatalf("%s: %v", c.name, err)
		}
		got := Health(group, kind, raw)
		// TestStuck and TestFailingSince check the times of these states. Any other state must have none.
		if got.State == health.NotReady || got.State == health.Failing || got.State == health.Deleting {
			got.Since, got.Allowance = 0, 0
		}
		if got != want {
			t.Errorf("%s, %s:\n got %+v\nwant %+v", kind, c.name, got, want)
		}
	}
}

const beingDeleted = `metadata: {deletionTimestamp: "2026-01-01T00:00:00Z"}, `

func TestPodHealth(t *testing.T) {
	const (
		ready     = `{type: Ready, status: "True"}`
		unready   = `{type: Ready, status: "False", lastTransitionTime: "2026-01-01T00:00:10Z"}`
		up        = `{ready: true, state: {running: {}}}`
		starting  = `{state: {running: {}}}`
		twoInits  = `spec: {initContainers: [{name: a}, {name: b}]}, `
		sidecar   = `spec: {initContainers: [{name: a, restartPolicy: Always}]}, `
		revisions = `labels: {controller-revision-hash: db-7c, pod-template-generation: "4"}`
	)
	pod := func(phase, conditions string, containers ...string) string {
		return fmt.Sprintf("status: {phase: %s, conditions: [%s], containerStatuses: [%s]}", phase, conditions, strings.Join(containers, ","))
	}
	initializing := func(containers ...string) string {
		return twoInits + "status: {phase: Pending, containerStatuses: [{state: {waiting: {reason: PodInitializing}}}], initContainerStatuses: [" +
			strings.Join(containers, ",") + "]}"
	}
	waits := func(reason string) string { return `{state: {waiting: {reason: "` + reason + `"}}}` }
	exited := func(code int, reason string) string {
		return fmt.Sprintf(`{state: {terminated: {exitCode: %d, reason: %q}}}`, code, reason)
	}
	restarted := func(count int, lastStart, start string) string {
		return fmt.Sprintf(`{restartCount: %d, state: {running: {startedAt: "2026-01-01T%sZ"}},
			lastState: {terminated: {exitCode: 1, startedAt: "%sZ", finishedAt: "2026-01-01T00:00:01Z"}}}`, count, start, lastStart)
	}
	disrupted := func(status, reason string) string {
		return ready + fmt.Sprintf(`, {type: DisruptionTarget, status: %q, reason: %s}`, status, reason)
	}
	owned := func(apiVersion, kind string) string {
		return fmt.Sprintf(`metadata: {%s, ownerReferences: [{apiVersion: %s, kind: %s}]}, `, revisions, apiVersion, kind) + pod("Running", ready, up)
	}
	checkHealth(t, "", "Pod", []healthCase{
		{"ready", pod("Running", ready, up), "state: ready"},
		{"probe not passed", pod("Running", unready, starting), "state: notReady"},
		{"on a lost Node", pod("Running", unready, up), "state: notReady"},
		{"new", pod("Pending", ""), "state: notReady, reason: Pending"},
		{"unschedulable", pod("Pending", `{type: PodScheduled, status: "False", reason: Unschedulable}`), "state: notReady, reason: Unschedulable"},
		{"gated", pod("Pending", `{type: PodScheduled, status: "False", reason: SchedulingGated}`), "state: notReady, reason: SchedulingGated"},
		{"creating", pod("Pending", unready, waits("ContainerCreating")), "state: notReady, reason: ContainerCreating"},
		{"pull error", pod("Pending", unready, waits("ErrImagePull")), "state: failing, reason: ErrImagePull"},
		{"pull backoff", pod("Pending", unready, waits("ImagePullBackOff")), "state: failing, reason: ImagePullBackOff"},
		{"missing Secret", pod("Pending", unready, waits("CreateContainerConfigError")), "state: failing, reason: CreateContainerConfigError"},
		{"unfamiliar wait", pod("Pending", unready, waits("Warming")), "state: notReady, reason: Warming"},
		{"a message as reason", pod("Pending", unready, waits("rpc error: no")), "state: failing"},
		{"second container fails", pod("Pending", unready, waits("ContainerCreating"), waits("ErrImagePull")), "state: failing, reason: ContainerCreating"},
		{"crash loop", pod("Running", unready, up, waits("CrashLoopBackOff")), "state: failing, reason: CrashLoopBackOff"},
		{"crash before the condition", pod("Running", ready, exited(1, "Error")), "state: failing, reason: Error"},
		{"out of memory", pod("Running", unready, exited(137, "OOMKilled")), "state: failing, reason: OOMKilled"},
		{"exit without a reason", pod("Running", unready, exited(3, "")), `state: failing, reason: "ExitCode:3"`},
		{"between crashes", pod("Running", unready, restarted(3, "2026-01-01T00:00:00", "00:00:20")), "state: failing"},
		{"first restart", pod("Running", unready, restarted(1, "2026-01-01T00:00:00", "00:00:20")), "state: notReady"},
		{"restart after a long run", pod("Running", unready, restarted(3, "2025-12-01T00:00:00", "00:00:20")), "state: notReady"},
		{"ready since its last crash", pod("Running", unready, restarted(3, "2026-01-01T00:00:00", "00:00:05")), "state: notReady"},
		{"first init container", initializing(starting, waits("PodInitializing")), `state: notReady, reason: "Init:0/2"`},
		{"second init container", initializing(exited(0, "Completed"), waits("PodInitializing")), `state: notReady, reason: "Init:1/2"`},
		{"init error", initializing(exited(1, "Error")), `state: failing, reason: "Init:Error"`},
		{"init crash loop", initializing(waits("CrashLoopBackOff")), `state: failing, reason: "Init:CrashLoopBackOff"`},
		{"initialized", initializing(exited(0, "Completed"), exited(0, "Completed")), "state: notReady, reason: PodInitializing"},
		{"sidecar", sidecar + `status: {phase: Running, conditions: [` + ready + `], containerStatuses: [` + up + `],
			initContainerStatuses: [{name: a, started: true, ready: true, state: {running: {}}}]}`, "state: ready"},
		{"sidecar stopped at the end", sidecar + `status: {phase: Succeeded, conditions: [{type: Initialized, status: "True"}],
			containerStatuses: [` + exited(0, "Completed") + `], initContainerStatuses: [` + exited(143, "Error") + `]}`, "state: finished, reason: Completed, ended: true"},
		{"completed", pod("Succeeded", unready, exited(0, "Completed")), "state: finished, reason: Completed, ended: true"},
		{"partly completed", pod("Running", unready, exited(0, "Completed"), up), "state: notReady, reason: NotReady"},
		{"failed", pod("Failed", unready, exited(0, "Completed"), exited(1, "Error")), "state: failing, reason: Error, ended: true"},
		{"evicted by the kubelet", "status: {phase: Failed, reason: Evicted}", "state: failing, reason: Evicted, ended: true, evicted: true"},
		{"drained", beingDeleted + pod("Running", disrupted("True", "EvictionByEvictionAPI"), up), "state: deleting, reason: Terminating, evicted: true"},
		{"preempted", beingDeleted + pod("Running", disrupted("True", "PreemptionByScheduler"), up), "state: deleting, reason: Terminating"},
		{"eviction withdrawn", pod("Running", disrupted("False", "EvictionByEvictionAPI"), up), "state: ready"},
		{"killed", beingDeleted + pod("Running", unready, exited(137, "Error")), "state: deleting, reason: Terminating"},
		{"killed and ended", beingDeleted + pod("Failed", unready, exited(137, "Error")), "state: deleting, reason: Error, ended: true"},
		{"of a StatefulSet", owned("apps/v1", "StatefulSet"), "state: ready, revision: db-7c"},
		{"of a DaemonSet", owned("apps/v1", "DaemonSet"), `state: ready, revision: "4"`},
		{"of a ReplicaSet", owned("apps/v1", "ReplicaSet"), "state: ready"},
		{"of a custom StatefulSet", owned("example.com/v1", "StatefulSet"), "state: ready"},
		{"metadata only", "metadata: {name: a}", ""},
		{"metadata only, deleted", beingDeleted, "state: deleting"},
	})
}

func TestWorkloadHealth(t *testing.T) {
	deployment := func(spec string, total, updated, ready int, reason string) string {
		return fmt.Sprintf(`spec: {%s}, status: {replicas: %d, updatedReplicas: %d, readyReplicas: %d, conditions: [{type: Progressing, reason: %q}]}`,
			spec, total, updated, ready, reason)
	}
	const three, done = "counts: replicas, wanted: 3, ", "NewReplicaSetAvailable"
	const overQuota = `status: {conditions: [{type: ReplicaFailure, status: "True", reason: FailedCreate}]}`
	checkHealth(t, "apps", "Deployment", []healthCase{
		{"ready", `metadata: {annotations: {deployment.kubernetes.io/revision: "2"}}, ` + deployment("replicas: 3", 3, 3, 3, done),
			three + `state: ready, have: 3, updated: 3, revision: "2"`},
		{"new", "spec: {replicas: 3}, status: {}", three + "state: notReady, reason: NoPods"},
		{"scaling up", deployment("replicas: 3", 2, 2, 1, done), three + "state: notReady, have: 1, updated: 2"},
		{"scaling down", deployment("replicas: 3", 5, 5, 5, done), three + "state: ready, have: 5, updated: 5"},
		{"not observed", "metadata: {generation: 2}, spec: {replicas: 3}, status: {observedGeneration: 1, readyReplicas: 3}", three + "state: notReady, have: 3, outdated: true"},
		{"new template after the deadline", `metadata: {generation: 3}, spec: {replicas: 3},
			status: {observedGeneration: 2, conditions: [{type: Progressing, reason: ProgressDeadlineExceeded}]}`, three + "state: notReady, rolling: true, outdated: true"},
		{"ready, but not for long enough", deployment("replicas: 3, minReadySeconds: 60", 3, 3, 3, done), three + "state: notReady, reason: NotAvailable, have: 3, updated: 3"},
		{"available", "spec: {replicas: 3, minReadySeconds: 60}, status: {replicas: 3, updatedReplicas: 3, readyReplicas: 3, availableReplicas: 3}",
			three + "state: ready, have: 3, updated: 3"},
		{"new ReplicaSet", deployment("replicas: 3", 3, 3, 3, "NewReplicaSetCreated"), three + "state: notReady, have: 3, updated: 3, rolling: true"},
		{"old replicas", deployment("replicas: 3", 4, 1, 3, done), three + "state: notReady, have: 3, updated: 1, old: 3, rolling: true"},
		{"last replica", deployment("replicas: 3", 3, 3, 2, "ReplicaSetUpdated"), three + "state: notReady, have: 2, updated: 3, rolling: true"},
		{"no deadline", deployment("replicas: 3", 3, 3, 3, ""), three + "state: ready, have: 3, updated: 3"},
		{"paused", deployment("replicas: 3, paused: true", 3, 3, 3, "DeploymentPaused"), three + "state: ready, have: 3, updated: 3"},
		{"resumed", deployment("replicas: 3", 3, 3, 3, "DeploymentResumed"), three + "state: ready, have: 3, updated: 3"},
		{"paused halfway", deployment("replicas: 3, paused: true", 4, 1, 3, "DeploymentPaused"), three + "state: notReady, reason: Paused, have: 3, updated: 1, old: 3, rolling: true"},
		{"stuck", deployment("replicas: 3", 4, 1, 3, "ProgressDeadlineExceeded"), three + "state: failing, reason: ProgressDeadlineExceeded, have: 3, updated: 1, old: 3, rolling: true"},
		{"over quota", "spec: {replicas: 3}, " + overQuota, three + "state: failing, reason: ReplicaFailure"},
		{"metadata only", `metadata: {annotations: {deployment.kubernetes.io/revision: "2"}}`, ""},
	})
	checkHealth(t, "apps", "ReplicaSet", []healthCase{
		{"old", "spec: {replicas: 0}, status: {replicas: 0}", "counts: replicas, state: ready"},
		{"over quota", "spec: {replicas: 3}, " + overQuota, three + "state: failing, reason: ReplicaFailure"},
		{"deleted", beingDeleted + "spec: {replicas: 3}, status: {readyReplicas: 3}", three + "state: deleting, have: 3"},
		{"rolled back to", `metadata: {annotations: {deployment.kubernetes.io/revision: "3", deployment.kubernetes.io/revision-history: "1"}},
			spec: {replicas: 3}, status: {readyReplicas: 2}`, three + `state: notReady, have: 2, revision: "3", reused: true`},
	})
	set := func(strategy string, total, updated, ready int, revision string) string {
		return fmt.Sprintf(`spec: {replicas: 3, updateStrategy: {%s}},
			status: {replicas: %d, updatedReplicas: %d, readyReplicas: %d, currentRevision: a, updateRevision: %s}`, strategy, total, updated, ready, revision)
	}
	const partition = "rollingUpdate: {partition: 1}"
	checkHealth(t, "apps", "StatefulSet", []healthCase{
		{"scaling up", set("", 2, 2, 1, "a"), three + "state: notReady, have: 1, updated: 2, revision: a"},
		{"scaling down", set("", 4, 3, 4, "a"), three + "state: ready, have: 4, updated: 3, revision: a"},
		{"updating", set("", 3, 0, 3, "b"), three + "state: notReady, have: 3, revision: b, rolling: true"},
		{"last replica", set("", 3, 3, 2, "b"), three + "state: notReady, have: 2, updated: 3, revision: b, rolling: true"},
		{"on delete", set("type: OnDelete", 3, 0, 3, "b"), three + "state: ready, reason: OnDelete, have: 3, revision: b"},
		{"on delete, all replaced", set("type: OnDelete", 3, 3, 3, "b"), three + "state: ready, have: 3, updated: 3, revision: b"},
		{"on delete, one not ready", set("type: OnDelete", 3, 1, 2, "b"), three + "state: notReady, have: 2, updated: 1, revision: b"},
		{"rolled back halfway", set("", 3, 2, 3, "a"), three + "state: notReady, have: 3, updated: 2, revision: a"},
		{"above the partition", set(partition, 3, 1, 3, "b"), three + "state: notReady, have: 3, updated: 1, revision: b, rolling: true"},
		{"at the partition", set(partition, 3, 2, 3, "b"), three + "state: ready, reason: Partitioned, have: 3, updated: 2, revision: b"},
		{"scaling with a partition", set(partition, 2, 1, 2, "b"), three + "state: notReady, have: 2, updated: 1, revision: b"},
	})
	daemons := func(current, updated, ready int) string {
		return fmt.Sprintf(`status: {desiredNumberScheduled: 3, currentNumberScheduled: %d, updatedNumberScheduled: %d, numberReady: %d}`, current, updated, ready)
	}
	checkHealth(t, "apps", "DaemonSet", []healthCase{
		{"ready", `metadata: {annotations: {deprecated.daemonset.template.generation: "2"}}, ` + daemons(3, 3, 3), three + `state: ready, have: 3, updated: 3, revision: "2"`},
		{"new", "status: {desiredNumberScheduled: 0}", "counts: replicas, state: notReady"},
		{"no Node matches", "status: {desiredNumberScheduled: 0, observedGeneration: 1}", "counts: replicas, state: ready"},
		{"a Node has joined", daemons(2, 2, 2), three + "state: notReady, have: 2, updated: 2"},
		{"updating", daemons(3, 1, 3), three + "state: notReady, have: 3, updated: 1, rolling: true"},
		{"on delete", "spec: {updateStrategy: {type: OnDelete}}, " + daemons(3, 1, 3), three + "state: ready, reason: OnDelete, have: 3, updated: 1"},
		{"not available", "spec: {minReadySeconds: 60}, " + daemons(3, 3, 3), three + "state: notReady, reason: NotAvailable, have: 3, updated: 3"},
	})
}

func withCondition(conditionType, status, reason string) string {
	return fmt.Sprintf(`status: {conditions: [{type: %s, status: %q, reason: %q}]}`, conditionType, status, reason)
}

func TestJobHealth(t *testing.T) {
	const one = "counts: completions, wanted: 1, "
	checkHealth(t, "batch", "Job", []healthCase{
		{"running", "spec: {completions: 5}, status: {succeeded: 2, failed: 1}", "counts: completions, wanted: 5, have: 2, state: notReady, reason: Running"},
		{"a work queue", "spec: {parallelism: 3}, status: {succeeded: 1, active: 2}", "counts: completions, wanted: 3, have: 1, state: notReady, reason: Running"},
		{"a work queue that was scaled down", "spec: {parallelism: 1}, status: {succeeded: 3}", "counts: completions, wanted: 3, have: 3, state: notReady, reason: Running"},
		{"complete", withCondition("Complete", "True", ""), one + "state: finished, reason: Complete, ended: true"},
		{"failed", withCondition("Failed", "True", "BackoffLimitExceeded"), one + "state: failing, reason: BackoffLimitExceeded, ended: true"},
		{"failed without a reason", withCondition("Failed", "True", ""), one + "state: failing, reason: Failed, ended: true"},
		{"about to fail", withCondition("FailureTarget", "True", "DeadlineExceeded"), one + "state: failing, reason: DeadlineExceeded"},
		{"suspended", withCondition("Suspended", "True", ""), one + "state: notReady, reason: Suspended"},
		{"just suspended", "spec: {suspend: true}, status: {active: 1}", one + "state: notReady, reason: Suspended"},
		{"resumed", withCondition("Suspended", "False", ""), one + "state: notReady, reason: Running"},
		{"deleted", beingDeleted + "status: {}", one + "state: deleting, reason: Terminating"},
	})
	const (
		firstRun, secondRun   = `lastScheduleTime: "2026-01-01T00:00:00Z", `, `lastScheduleTime: "2026-01-01T01:00:00Z", `
		success, hasSucceeded = `lastSuccessfulTime: "2026-01-01T00:00:05Z"`, "counts: active, lastSuccess: 1767225605, "
	)
	checkHealth(t, "batch", "CronJob", []healthCase{
		{"never run", "status: {}", "counts: active"},
		{"running", "status: {active: [{name: a}, {name: b}]}", "counts: active, have: 2"},
		{"succeeded", "status: {" + firstRun + success + "}", hasSucceeded + "state: ready"},
		{"running again", "status: {active: [{name: a}], " + secondRun + success + "}", hasSucceeded + "have: 1"},
		{"failed after a success", "status: {" + secondRun + success + "}", hasSucceeded + "state: failing, reason: LastRunUnsuccessful"},
		{"never succeeded", "status: {" + secondRun + "}", "counts: active, state: failing, reason: LastRunUnsuccessful"},
		{"suspended", "spec: {suspend: true}, status: {}", "counts: active, state: notReady, reason: Suspended"},
		{"suspended after a failure", "spec: {suspend: true}, status: {" + secondRun + "}", "counts: active, state: notReady, reason: Suspended"},
		{"deleted", beingDeleted + "spec: {suspend: true}, status: {}", "counts: active, state: deleting"},
	})
}

func TestNodeHealth(t *testing.T) {
	const cordoned = "spec: {unschedulable: true}, "
	checkHealth(t, "", "Node", []healthCase{
		{"ready", withCondition("Ready", "True", ""), "state: ready"},
		{"new", "status: {}", ""},
		{"silent", withCondition("Ready", "Unknown", ""), "state: failing, reason: NotReady"},
		{"cordoned", cordoned + withCondition("Ready", "True", ""), "state: cordoned, reason: SchedulingDisabled, cordoned: true"},
		{"cordoned and down", cordoned + withCondition("Ready", "False", ""), "state: failing, reason: NotReady, cordoned: true"},
	})
}

func TestHealthOfOtherKinds(t *testing.T) {
	checkHealth(t, "example.com", "Deployment", []healthCase{
		{"ready", withCondition("Ready", "True", "Done"), "state: ready"},
		{"waiting", withCondition("Ready", "False", "Provisioning"), "state: notReady, reason: Provisioning"},
		{"failed", withCondition("Ready", "False", "SyncFailed"), "state: failing, reason: SyncFailed"},
		{"degraded", withCondition("Degraded", "True", ""), "state: failing, reason: Degraded"},
		{"a message as reason", withCondition("Ready", "False", "waiting for a disk"), "state: notReady"},
		{"a long reason", withCondition("Ready", "False", strings.Repeat("a", maxWordBytes+1)), "state: notReady"},
		{"failure of an old generation", `metadata: {generation: 2}, status: {conditions: [{type: Ready, status: "False", reason: SyncFailed, observedGeneration: 1}]}`, "state: notReady"},
		{"replicas", "spec: {replicas: 3}, status: {readyReplicas: 1}", "state: notReady, counts: replicas, wanted: 3, have: 1"},
		{"no evidence", "status: {url: x}", ""},
		{"no status", "spec: {replicas: 3}", ""},
	})
	checkHealth(t, "", "Service", []healthCase{
		{"cluster IP", "spec: {type: ClusterIP}, status: {loadBalancer: {}}", ""},
		{"no address", "spec: {type: LoadBalancer}, status: {loadBalancer: {}}", "state: notReady"},
	})
	checkHealth(t, "", "PersistentVolumeClaim", []healthCase{
		{"pending", "status: {phase: Pending}", "state: notReady, reason: Pending"},
		{"bound", "status: {phase: Bound}", "state: ready"},
	})
	checkHealth(t, "", "", []healthCase{{"unknown kind", "status: {phase: Failed}", ""}})
}

func FuzzHealth(f *testing.F) {
	for _, seed := range []string{`{}`, `7`, `{"metadata":[],"spec":"x","status":3}`, `{"spec":{"replicas":-1},"status":{"readyReplicas":1e99,"conditions":[1,null]}}`,
		`{"metadata":{"ownerReferences":[null]},"status":{"phase":"a b","containerStatuses":[[],{"state":{"terminated":1}}],"initContainerStatuses":[null]}}`} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		raw, ok := rawjson.Compact([]byte(text))
		if !ok {
			return
		}
		for group, kinds := range map[string]string{"": "Pod Node", "apps": "Deployment ReplicaSet StatefulSet DaemonSet", "batch": "Job CronJob", "example.com": "Widget"} {
			for kind := range strings.FieldsSeq(kinds) {
				s := Health(group, kind, raw)
				isWord := len(s.Reason) <= maxWordBytes && json.Valid([]byte(`"`+s.Reason+`"`)) && !strings.Contains(s.Reason, " ")
				if !isWord || min(s.Wanted, s.Have, s.Updated) < 0 || min(s.Since, s.Allowance) < 0 {
					t.Errorf("%s: got %+v", kind, s)
				}
			}
		}
	})
}
