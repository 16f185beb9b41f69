package conventions

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"sigs.k8s.io/yaml"

	"github.com/informerscope/informerscope/internal/kube/health"
)

var testNow = time.Date(2026, 1, 10, 12, 0, 0, 0, time.UTC)

// healthNow returns the health of an object in YAML's flow style, in which <5m> is the time five minutes before testNow.
func healthNow(t *testing.T, kind, object string) health.Status {
	t.Helper()
	object = regexp.MustCompile(`<.*?>`).ReplaceAllStringFunc(object, func(ago string) string {
		d, err := time.ParseDuration(strings.Trim(ago, "<>"))
		if err != nil {
			t.Fatal(err)
		}
		return `"` + testNow.Add(-d).Format(time.RFC3339) + `"`
	})
	raw, err := yaml.YAMLToJSON([]byte("{" + object + "}"))
	if err != nil {
		t.Fatalf("%s: %v", object, err)
	}
	kind, group, _ := strings.Cut(kind, ".")
	return Health(group, kind, raw)
}

// written returns the metadata of an old object whose status was last written some time ago.
func written(ago string) string {
	return `metadata: {generation: 2, creationTimestamp: <99h>, managedFields: [{time: <` + ago + `>, fieldsV1: {"f:status": {}}}]}, `
}

func TestStuck(t *testing.T) {
	const (
		old        = "metadata: {generation: 2, creationTimestamp: <99h>}, "
		slowProbe  = "containers: [{startupProbe: {failureThreshold: 360}}]"
		twoOfThree = "status: {observedGeneration: 2, replicas: 3, updatedReplicas: 3, readyReplicas: 2}"
		noPods     = "status: {observedGeneration: 2, replicas: 0}"
		widget     = "Widget.example.com"
	)
	unscheduled := func(reason, ago string) string {
		return fmt.Sprintf(`status: {phase: Pending, conditions: [{type: PodScheduled, status: "False", reason: %s, lastTransitionTime: <%s>}]}`, reason, ago)
	}
	unready := func(spec, phase, state string) string {
		return fmt.Sprintf(`spec: {nodeName: a, %s}, status: {phase: %s, conditions: [{type: Ready, status: "False", lastTransitionTime: <30m>}],
			containerStatuses: [{state: {%s}}]}`, spec, phase, state)
	}
	deleted := func(due string, grace int) string {
		return fmt.Sprintf("metadata: {deletionTimestamp: <%s>, deletionGracePeriodSeconds: %d}, status: {phase: Running}", due, grace)
	}
	rollout := func(spec, ago string) string {
		return fmt.Sprintf(`%sspec: {replicas: 3, %s}, status: {observedGeneration: 2, replicas: 4, updatedReplicas: 1, readyReplicas: 3,
			conditions: [{type: Progressing, status: "True", reason: ReplicaSetUpdated, lastTransitionTime: <9h>, lastUpdateTime: <%s>}]}`, old, spec, ago)
	}
	blocked := func(reason, ago string) string {
		return fmt.Sprintf(`status: {conditions: [{type: Ready, status: "False", reason: %s, lastTransitionTime: <%s>}]}`, reason, ago)
	}
	for _, c := range []struct{ name, kind, object, want string }{ // want is the age and the reason, or "" if it is not stuck
		{"unschedulable", "Pod", unscheduled("Unschedulable", "15m"), "15m0s Unschedulable"},
		{"just unschedulable", "Pod", unscheduled("Unschedulable", "1m"), ""},
		{"gated", "Pod", unscheduled("SchedulingGated", "15m"), ""},
		{"no scheduler", "Pod", "metadata: {creationTimestamp: <3m>}, status: {phase: Pending}", "3m0s Pending"},
		{"no timestamp", "Pod", "status: {phase: Pending}", ""},
		{"creating", "Pod", unready("", "Pending", "waiting: {reason: ContainerCreating}"), "30m0s ContainerCreating"},
		{"never ready", "Pod", unready("", "Running", "running: {startedAt: <20m>}"), "20m0s"},
		{"started after a long pull", "Pod", unready("", "Running", "running: {startedAt: <5m>}"), ""},
		{"within its startup probe", "Pod", unready(slowProbe, "Running", "running: {startedAt: <30m>}"), ""},
		{"working for a Job", "Pod", unready("restartPolicy: Never", "Running", "running: {startedAt: <30m>}"), ""},
		{"past its grace period", "Pod", deleted("5m", 60), "6m0s Terminating"},
		{"within its grace period", "Pod", deleted("-30m", 3600), ""},
		{"being killed", "Pod", deleted("10s", 3600), ""},

		{"no progress", "Deployment.apps", rollout("", "15m"), "15m0s"},
		{"a slow rollout", "Deployment.apps", rollout("", "5m"), ""},
		{"a long deadline", "Deployment.apps", rollout("progressDeadlineSeconds: 3600", "15m"), ""},
		{"paused", "Deployment.apps", rollout("paused: true", "5h"), ""},
		{"scaled to zero", "Deployment.apps", written("5h") + "spec: {replicas: 0}, " + noPods, ""},
		{"just scaled from zero", "Deployment.apps", written("5h") + "spec: {replicas: 3}, status: {observedGeneration: 1}", ""},
		{"a Pod lost at an unknown time", "Deployment.apps", old + "spec: {replicas: 3}, " + twoOfThree, ""},
		{"no controller", "Deployment.apps", "metadata: {generation: 1, creationTimestamp: <5m>}, spec: {}, status: {}", "5m0s NoPods"},
		{"waiting for its Pods to go", "Deployment.apps", "metadata: {deletionTimestamp: <30m>}, spec: {template: {spec: {terminationGracePeriodSeconds: 3600}}}", ""},
		{"no Pods", "StatefulSet.apps", written("15m") + "spec: {replicas: 3}, " + noPods, "15m0s NoPods"},
		{"a Pod is missing", "StatefulSet.apps", written("15m") + "spec: {replicas: 3}, " + twoOfThree, "15m0s"},
		{"slow to start", "StatefulSet.apps", written("15m") + "spec: {replicas: 3, template: {spec: {" + slowProbe + "}}}, " + twoOfThree, ""},
		{"slow to be available", "StatefulSet.apps", written("15m") + "spec: {replicas: 3, minReadySeconds: 900}, " + twoOfThree, ""},
		{"no Pods", "DaemonSet.apps", written("15m") + "status: {observedGeneration: 2, desiredNumberScheduled: 3}", "15m0s NoPods"},
		{"no Pods", "ReplicaSet.apps", written("15m") + "spec: {replicas: 3}, " + noPods, "15m0s NoPods"},
		{"its only Pod has just failed", "ReplicaSet.apps", written("5h") + "spec: {replicas: 1}, status: {replicas: 1}", ""},

		{"no Pods", "Job.batch", "status: {startTime: <15m>}", "15m0s NoPods"},
		{"long", "Job.batch", written("5h") + "status: {startTime: <5h>, active: 1}", ""},
		{"suspended", "Job.batch", "spec: {suspend: true}, status: {startTime: <5h>}", ""},
		{"no parallelism", "Job.batch", "spec: {parallelism: 0}, status: {startTime: <5h>}", ""},
		{"backing off", "Job.batch", written("5m") + "status: {startTime: <5h>, failed: 5}", ""},
		{"between Pods at an unknown time", "Job.batch", "spec: {completions: 9}, status: {startTime: <5h>, succeeded: 5}", ""},
		{"no more Pods", "Job.batch", written("1h") + "spec: {completions: 9}, status: {startTime: <5h>, succeeded: 5}", "1h0m0s NoPods"},

		{"waiting", widget, blocked("WaitingForDisk", "1h"), "1h0m0s WaitingForDisk"},
		{"provisioning", widget, blocked("Provisioning", "5m"), ""},
		{"reporting progress", widget, written("1m") + blocked("Provisioning", "1h"), ""},
		{"running", widget, blocked("Running", "1h"), ""},
		{"suspended", widget, "spec: {suspend: true}, " + blocked("Waiting", "1h"), ""},
		{"paused by an annotation", widget, blocked("ReconcilePaused", "1h"), ""},
		{"scaled to zero", widget, "spec: {replicas: 0}, " + blocked("Waiting", "1h"), ""},
		{"just edited", widget, written("5h") + `status: {observedGeneration: 1, conditions: [{type: Ready, status: "True", lastTransitionTime: <5h>}]}`, ""},
		{"a phase", widget, written("1h") + "status: {phase: Pending}", "1h0m0s Pending"},
		{"a finalizer", widget, "metadata: {deletionTimestamp: <1h>}", "1h0m0s"},
		{"waiting for its first Pod", "PersistentVolumeClaim", old + "status: {phase: Pending}", ""},
	} {
		s, got := healthNow(t, c.kind, c.object), ""
		if s.IsStuck(testNow) {
			got = strings.TrimSpace(s.Age(testNow).String() + " " + s.Reason)
		}
		if got != c.want {
			t.Errorf("%s, %s: got %q, want %q; its health is %+v", c.kind, c.name, got, c.want, s)
		}
		if s.IsStuck(time.Time{}) {
			t.Errorf("%s, %s: it is stuck at an unknown time", c.kind, c.name)
		}
	}
}

func TestFailingSince(t *testing.T) {
	crashing := func(start, unready string, restarts int) string {
		return fmt.Sprintf(`status: {phase: Running, startTime: <%s>, conditions: [{type: Ready, status: "False", lastTransitionTime: <%s>}],
			containerStatuses: [{restartCount: %d, state: {waiting: {reason: CrashLoopBackOff}},
			lastState: {terminated: {exitCode: 1, startedAt: <62s>, finishedAt: <1m>}}}]}`, start, unready, restarts)
	}
	condition := func(conditionType, status, reason string) string {
		return fmt.Sprintf(`status: {conditions: [{type: %s, status: %q, reason: %s, lastTransitionTime: <7m>}]}`, conditionType, status, reason)
	}
	for _, c := range []struct {
		name, kind, object string
		want               time.Duration
	}{
		{"a crash loop with a readiness probe", "Pod", crashing("99h", "40m", 12), 40 * time.Minute},
		{"a crash loop from the start, ready at each restart", "Pod", crashing("40m", "1m", 12), 40 * time.Minute},
		{"restarts that can be old", "Pod", crashing("99h", "1m", 12), time.Minute},
		{"the first crash", "Pod", crashing("8m", "1m", 0), time.Minute},
		{"past its deadline", "Deployment.apps", condition("Progressing", "False", "ProgressDeadlineExceeded"), 7 * time.Minute},
		{"without progress since before its deadline", "Deployment.apps",
			"spec: {progressDeadlineSeconds: 600}, " + condition("Progressing", "False", "ProgressDeadlineExceeded"), 17 * time.Minute},
		{"over quota", "ReplicaSet.apps", condition("ReplicaFailure", "True", "FailedCreate"), 7 * time.Minute},
		{"failed", "Job.batch", condition("Failed", "True", "BackoffLimitExceeded"), 7 * time.Minute},
		{"silent", "Node", condition("Ready", "Unknown", "NodeStatusUnknown"), 7 * time.Minute},
		{"failed", "Widget.example.com", condition("Ready", "False", "SyncFailed"), 7 * time.Minute},
	} {
		if s := healthNow(t, c.kind, c.object); s.State != health.Failing || s.Age(testNow) != c.want {
			t.Errorf("%s, %s: got the age %v of %+v, want %v", c.kind, c.name, s.Age(testNow), s, c.want)
		}
	}
}
