//go:build cluster

package hub_test

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/kube/conventions"
	"github.com/informerscope/informerscope/internal/kube/health"
)

// describe returns a workload's state, reason and counts, such as "notReady Recreate rolling 0/2, 0 new".
func describe(s health.Status) string {
	words := []string{string(s.State), s.Reason}
	if s.Rolling {
		words = append(words, "rolling")
	}
	return fmt.Sprintf("%s %d/%d, %d new", strings.Join(strings.Fields(strings.Join(words, " ")), " "), s.Have, s.Wanted, s.Updated)
}

func (p *plane) output(line string) string {
	// A rollout that has missed its deadline is an error to kubectl, so only the text counts.
	out, _ := p.command("kubectl", append(strings.Fields(line), "--cache-dir="+filepath.Join(p.Dir, "kubectl"))...).CombinedOutput()
	return strings.TrimSpace(string(out))
}

// compareWithRolloutStatus waits for a state in which a workload stays, and checks it and why's verdict against kubectl.
func (o *observer) compareWithRolloutStatus(key, want string) {
	o.t.Helper()
	var last health.Status
	for deadline := time.Now().Add(time.Minute); describe(last) != want || last.Outdated; time.Sleep(50 * time.Millisecond) {
		if time.Now().After(deadline) {
			o.t.Errorf("%s is %q, want %q", key, describe(last), want)
			return
		}
		o.mu.Lock()
		if all := o.history[key][o.checked[key]:]; len(all) > 0 {
			last = all[len(all)-1].Health
		}
		o.mu.Unlock()
	}
	said := o.output("rollout status --watch=false " + key)
	raw, err := o.core.RESTClient().Get().AbsPath("/apis/apps/v1/namespaces/default", key).DoRaw(o.t.Context())
	o.must(err)
	verdict := conventions.Read(raw).Verdict
	o.t.Logf("%s is %q, why says %s, and kubectl says %q", key, want, verdict, said)
	if strings.Contains(said, "only available for RollingUpdate") {
		return
	}
	isDone := slices.ContainsFunc([]string{"successfully rolled out", "complete"}, func(end string) bool { return strings.Contains(said, end) })
	if isDone != (last.State == health.Ready) {
		o.t.Errorf("%s is %q, but kubectl says %q", key, want, said)
	}
	// why gives no all-clear for a paused Deployment.
	isPaused := strings.Contains(string(raw), `"paused":true`)
	if !isPaused && isDone != (verdict == conventions.Ready) {
		o.t.Errorf("the verdict of %s is %s, but kubectl says %q", key, verdict, said)
	}
}

func TestStatesMatchRolloutStatusOnARealControlPlane(t *testing.T) {
	o := observe(startPlane(t))
	const (
		image, undo = "set image $key app=", "rollout undo $key"
		shutDown    = "delete pods --force --grace-period=0 --selector app=$name"
	)
	slow := fmt.Sprint("terminationGracePeriodSeconds: ", slowShutdown)
	for _, c := range []struct {
		kind, name, spec, pod, created string
		steps                          [][2]string // kubectl's arguments, and the state that follows
	}{
		{"Deployment", "recreate", "replicas: 2, strategy: {type: Recreate}", slow, "ready 2/2, 2 new", [][2]string{
			{image + "v2", "notReady Recreate rolling 0/2, 0 new"},
			{shutDown, "ready 2/2, 2 new"},
			{undo, "notReady Recreate rolling 0/2, 0 new"},
			{shutDown, "ready 2/2, 2 new"},
			{"scale --replicas=0 $key", "ready 0/0, 0 new"},
		}},
		{"Deployment", "paused", "replicas: 2", "", "ready 2/2, 2 new", [][2]string{
			{"rollout pause $key", "ready 2/2, 2 new"},
			{image + "v2", "notReady Paused rolling 2/2, 0 new"},
			{"rollout resume $key", "ready 2/2, 2 new"},
		}},
		{"Deployment", "late", "replicas: 2, progressDeadlineSeconds: 3", "", "ready 2/2, 2 new", [][2]string{
			{image + "missing", "failing ProgressDeadlineExceeded rolling 2/2, 1 new"},
			{undo, "ready 2/2, 2 new"},
		}},
		{"Deployment", "warming", "minReadySeconds: 300", "", "notReady rolling 1/1, 1 new", nil},
		{"StatefulSet", "rollback", "replicas: 1", slow, "ready 1/1, 1 new", [][2]string{
			{image + "v2", "notReady rolling 1/1, 0 new"},
			{shutDown, "ready 1/1, 1 new"},
			{image + "missing", "notReady rolling 1/1, 0 new"},
			{shutDown, "notReady rolling 0/1, 1 new"},
			{undo, "notReady 0/1, 0 new"},
			{shutDown, "ready 1/1, 1 new"},
			// The Pod is still ready while it shuts down, and the API omits updatedReplicas.
			{"delete --wait=false pod $name-0", "notReady 1/1, 0 new"},
			{shutDown, "ready 1/1, 1 new"},
		}},
		{"StatefulSet", "manual", "updateStrategy: {type: OnDelete}", "", "ready 1/1, 1 new", [][2]string{
			{image + "v2", "ready OnDelete 1/1, 0 new"},
			{shutDown, "ready 1/1, 1 new"},
			{undo, "ready OnDelete 1/1, 0 new"},
		}},
		{"StatefulSet", "canary", "replicas: 3, updateStrategy: {rollingUpdate: {partition: 2}}", "", "ready 3/3, 3 new", [][2]string{
			{image + "missing", "notReady 2/3, 1 new"},
			{image + "v2", "notReady rolling 2/3, 0 new"},
			{"delete pod $name-2", "ready Partitioned 3/3, 1 new"},
			{"scale --replicas=0 $key", "ready 0/0, 0 new"},
		}},
		{"StatefulSet", "warming-set", "minReadySeconds: 300", "", "ready 1/1, 1 new", nil},
		{"DaemonSet", "agent", "revisionHistoryLimit: 3", "", "ready 3/3, 3 new", [][2]string{
			{image + "missing", "notReady rolling 2/3, 1 new"},
			{undo, "ready 3/3, 3 new"},
		}},
		{"DaemonSet", "warming-agent", "minReadySeconds: 300", "", "notReady NotAvailable 3/3, 3 new", nil},
		{"DaemonSet", "nowhere", "revisionHistoryLimit: 3", "nodeSelector: {gpu: large}", "ready 0/0, 0 new", nil},
	} {
		key := strings.ToLower(c.kind) + "s/" + c.name
		o.apply(fmt.Sprintf(`{apiVersion: apps/v1, kind: %s, metadata: {name: %s}, spec: {%s, selector: {matchLabels: {app: %[2]s}},
			template: {metadata: {labels: {app: %[2]s}}, spec: {containers: [{name: app, image: v1}], %[4]s}}}}`, c.kind, c.name, c.spec, c.pod))
		o.compareWithRolloutStatus(key, c.created)
		for _, step := range c.steps {
			o.step(strings.NewReplacer("$key", key, "$name", c.name).Replace(step[0]))
			o.compareWithRolloutStatus(key, step[1])
		}
	}
}
