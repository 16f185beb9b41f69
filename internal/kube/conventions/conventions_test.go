package conventions

import (
	"fmt"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	"github.com/informerscope/informerscope/internal/text/redact"
)

// build returns an object from "[GROUP/]VERSION KIND" and its other fields in YAML's flow style.
func build(t *testing.T, kind, fields string) []byte {
	t.Helper()
	version, kind, _ := strings.Cut(kind, " ")
	raw, err := yaml.YAMLToJSON(fmt.Appendf(nil, "{apiVersion: %s, kind: %s, %s}", version, kind, fields))
	if err != nil {
		t.Fatal(err)
	}
	return raw
}

const (
	widget  = "example.com/v1 Widget"
	isReady = `{type: Ready, status: "True"}`
)

func TestVerdicts(t *testing.T) {
	for _, c := range []struct {
		want         Verdict
		kind, fields string
	}{
		{Unknown, widget, ``},
		{Unknown, widget, `status: {size: 3}`},
		{Unknown, widget, `spec: 3, metadata: [], status: {conditions: [3, {type: {}}], phase: []}`},
		{Ready, widget, `status: {conditions: [` + isReady + `]}`},
		{Unknown, widget, `metadata: {generation: 2}, status: {conditions: [` + isReady + `]}`},
		{Ready, widget, `metadata: {generation: 2}, status: {observedGeneration: 2, conditions: [` + isReady + `]}`},
		{Blocked, widget, `metadata: {generation: 2}, status: {conditions: [{type: Ready, status: "True", observedGeneration: 1}]}`},
		{Ready, widget, `metadata: {generation: 2}, status: {observedGeneration: 2, conditions: [` + isReady + `, {type: Seeded, status: "True", observedGeneration: 1}]}`},
		{Blocked, widget, `status: {conditions: [{type: DeletionError}]}`},
		{Ready, widget, `status: {conditions: [` + isReady + `, {type: NoErrors, status: "True"}, {type: FailureDomainsReady, status: "True"}]}`},
		{Unknown, widget, `status: {conditions: [` + isReady + `, {type: BackupReady, status: "False"}]}`},
		{Blocked, widget, `status: {conditions: [{type: BackupReady, status: "False", reason: UploadFailed}]}`},
		{Ready, widget, `status: {conditions: [` + isReady + `, {type: BackupReady, status: "False", reason: Disabled}]}`},
		{Blocked, widget, `status: {conditions: [{type: Ready, status: "False", reason: Disabled}]}`},
		{Unknown, widget, `status: {parts: [{conditions: [` + isReady + `]}]}`},
		{Blocked, widget, `status: {parents: [{conditions: [{type: Accepted, status: "False"}]}]}`},
		{Ready, widget, `status: {parents: [{conditions: [{type: Accepted, status: "True"}]}]}`},
		{Unknown, widget, `spec: {parentRefs: [{}, {}]}, status: {parents: [{conditions: [{type: Accepted, status: "True"}]}]}`},
		{Unknown, widget, `metadata: {generation: 2}, status: {parents: [{conditions: [{type: Accepted, status: "False", observedGeneration: 1}]}]}`},
		{Unknown, widget, `status: {phase: Running}`},
		{Blocked, widget, `status: {health: {status: Degraded}}`},
		{Blocked, widget, `status: {state: NOT_READY}`},
		{Blocked, widget, `status: {ready: false}`},
		{Unknown, widget, `status: {ready: true, phase: Hibernating}`},
		{Unknown, widget, `status: {ready: true, members: [{state: Failed}]}`},
		{Ready, widget, `status: {ready: true, history: [{state: Failed}]}`},
		{Unknown, widget, `spec: {suspend: true}, status: {ready: true}`},
		{Blocked, widget, `spec: {replicas: 2}, status: {phase: Running, readyReplicas: 1}`},
		{Unknown, widget, `status: {conditions: [` + isReady + `, {type: CertificateExpired, status: "True"}]}`},
		{Unknown, widget, `status: {conditions: [` + isReady + `, {type: OutOfSync, status: "True"}]}`},
		{Unknown, widget, `status: {ready: true, upgrade: {state: Blocked}}`},
		{Ready, widget, `status: {conditions: [` + isReady + `, {type: QuotaExceeded, status: "False"}, {type: NotExpired, status: "True"}]}`},
		{Ready, widget, `status: {ready: true, error: None, lastError: "<nil>"}`},
		{Blocked, widget, `status: {ready: true, error: "none of the members answered"}`},
		{Unknown, widget, `metadata: {generation: 5}, status: {ready: true, members: [{conditions: [{type: Ready, status: "True", observedGeneration: 9}]}]}`},
		{Ready, widget, `metadata: {generation: 5}, status: {parents: [{conditions: [{type: Accepted, status: "True", observedGeneration: 5}]}]}`},
		{Unknown, widget, `metadata: {annotations: {example.com/paused: ""}}, status: {ready: true}`},
		{Unknown, widget, `metadata: {labels: {example.com/skip-reconcile: "true"}}, status: {ready: true}`},
		{Unknown, widget, `metadata: {annotations: {example.com/reconciliationLoop: disabled}}, status: {ready: true}`},
		{Ready, widget, `metadata: {annotations: {paused: "false", reconcile: enabled, reconcile.example.com/requestedAt: now}}, status: {ready: true}`},
		{Unknown, "v1 Node", `metadata: {annotations: {example.com/state: Degraded}}, status: {conditions: [` + isReady + `]}`},
		{Ready, "v1 Node", `metadata: {annotations: {example.com/state: Done, paused: "true"}}, status: {conditions: [` + isReady + `]}`},
		{Unknown, "v1 Node", `status: {conditions: [` + isReady + `, {type: KernelDeadlock, status: "True"}]}`},
		{Unknown, "v1 Node", `status: {conditions: [` + isReady + `, {type: ReadonlyFilesystem, status: "True"}]}`},
		{Ready, "v1 Node", `status: {conditions: [` + isReady + `, {type: KernelDeadlock, status: "False", reason: KernelHasNoDeadlock}]}`},
		{Unknown, "v1 Pod", `status: {phase: Running}`},
		{Ready, "v1 Pod", `status: {phase: Succeeded, conditions: [{type: Ready, status: "False"}]}`},
		{Blocked, "v1 Service", `spec: {type: LoadBalancer}`},
		{Unknown, "networking.k8s.io/v1 Ingress", `status: {}`},
		{Unknown, "v1 Node", `spec: {unschedulable: true}, status: {conditions: [` + isReady + `]}`},
		{Blocked, "v1 Node", `status: {conditions: [` + isReady + `, {type: DiskPressure, status: "True"}]}`},
		{Ready, "batch/v1 Job", `status: {failed: 1, conditions: [{type: Complete, status: "True"}]}`},
		{Blocked, "apps/v1 Deployment", `spec: {replicas: 2}, status: {replicas: 3, readyReplicas: 2, updatedReplicas: 2}`},
		{Blocked, "apps/v1 StatefulSet", `spec: {replicas: 2}, status: {readyReplicas: 2, currentRevision: a, updateRevision: b}`},
		{Ready, "apps/v1 StatefulSet", `spec: {replicas: 2, updateStrategy: {type: OnDelete}}, status: {readyReplicas: 2}`},
		{Blocked, "storage.k8s.io/v1 VolumeAttachment", `status: {attached: true, detachError: {message: busy}}`},
	} {
		if got := Read(build(t, c.kind, c.fields)); got.Verdict != c.want {
			t.Errorf("%s %s is %s, want %s: %+v", c.kind, c.fields, got.Verdict, c.want, got.Facts)
		}
	}
}

func TestTimesOfConditions(t *testing.T) {
	for text, want := range map[string]string{"2026-01-02T03:04:05+0100": "2026-01-02 03:04:05 +0100", "2026-01-02T03:04:05Z": "2026-01-02 03:04:05", "Friday": "Friday"} {
		got := fmt.Sprint(Read(build(t, widget, `status: {conditions: [{type: Ready, lastTransitionTime: "`+text+`"}]}`)))
		if !strings.Contains(got, want) {
			t.Errorf("%s: %s", text, got)
		}
	}
}

func TestWholeNumbersWithAPoint(t *testing.T) {
	if got := Read([]byte(`{"spec":{"replicas":2.0},"status":{"ready":true,"readyReplicas":1.0}}`)); got.Verdict != Blocked {
		t.Errorf("%+v", got)
	}
}

func TestCredentialsAreHidden(t *testing.T) {
	raw := build(t, widget, `spec: {secret: hunter2}, status: {adminPassword: hunter2, API_KEY: hunter2, tokens: [hunter2, {name: hunter2}],
		credentials: {user: {pin: hunter2}}, outputs: [{name: db_password, value: hunter2}, {key: token, value: hunter2}], secretName: shown,
		request: "Authorization: Bearer hunter2hunter2hunter2", form: "client_secret=hunter2&AWS_SECRET_ACCESS_KEY=hunter2",
		pass: hunter2, auth: hunter2, psk: hunter2, unsealKeys: [hunter2], link: "https://a/b?v=1&sig=hunter2&X-Amz-Signature=hunter2",
		args: [--password, hunter2], command: "login --password hunter2; curl -u admin:hunter2 host",
		adminPass: hunter2, jwt: hunter2, sshKey: hunter2, licenseKey: hunter2, header: "Authorization: Basic hunter2",
		message: "cannot open root:hunter2@tcp(db:3306)/shop", storage: "AccountName=a;AccountKey=hunter2",
		url: "postgres://me:hunter2@db/x", conditions: [{type: Ready, status: {token: hunter2}, message: "GET /?token=hunter2 failed"}]}`)
	if got := fmt.Sprint(Read(raw), References(raw)); strings.Contains(got, "hunter2") || !strings.Contains(got, "shown") || !strings.Contains(got, "me:***@db/x") {
		t.Error(got)
	}
}

func TestOnlyAnnotationsWithAReportAreRead(t *testing.T) {
	const metadata = `metadata: {annotations: {example.com/reason: shown, example.com/owner: hunter2, example.com/token-message: hunter2,
		example.com/last-error: '{"data":"hunter2"}'}}`
	if got := fmt.Sprint(Read(build(t, widget, metadata))); strings.Contains(got, "hunter2") || !strings.Contains(got, "shown") {
		t.Error(got)
	}
	if got := Read(build(t, "v1 Secret", metadata)).Facts; len(got) > 0 {
		t.Errorf("of a Secret: %+v", got)
	}
}

func TestOrdinaryValuesAreNotHidden(t *testing.T) {
	raw := build(t, widget, `status: {hard: {secrets: "10"}, serverCASecret: orders-ca, pass: 3, auth: {mode: basic}, hint: "use --token-file or --password --stdin", cacheBypass: always, sshKeyName: deploy, image: "web:1@sha256:abc",
		message: "Basic authentication failed for root@tcp(db:3306)"}`)
	if got := fmt.Sprint(Read(raw)); strings.Contains(got, redact.Hidden) {
		t.Error(got)
	}
}

func TestReferences(t *testing.T) {
	for _, c := range [][3]string{
		{"v1 Pod", `containers: [{name: c, envFrom: [{secretRef: {name: s, optional: true}}]}], nodeName: n1,
			volumes: [{name: v, secret: {secretName: t}}, {persistentVolumeClaim: {claimName: d}}]`,
			"{ Secret a s} { Node  n1} { Secret a t}! { PersistentVolumeClaim a d}!"},
		{widget, `issuerRef: {name: i}, target: {apiVersion: apps/v1, kind: Deployment, name: d, namespace: b}, selector: {serviceName: x}`,
			"{ Issuer a i}? {apps Deployment b d}"},
		{"networking.k8s.io/v1 Ingress", `defaultBackend: {service: {name: web}}`, "{ Service a web}!"},
		{"networking.k8s.io/v1 Ingress", `defaultBackend: {service: {name: web, port: {name: http}}}`, "{ Service a web}!"},
		{"networking.k8s.io/v1 Ingress", `defaultBackend: {service: {name: redirect, port: {name: use-annotation}}}`, "{ Service a redirect}"},
	} {
		var got []string
		for _, r := range References(build(t, c[0], "metadata: {namespace: a}, spec: {"+c[1]+"}")) {
			got = append(got, fmt.Sprint(r.Ref)+map[bool]string{true: "!"}[r.Required]+map[bool]string{true: "?"}[r.Guessed])
		}
		if strings.Join(got, " ") != c[2] {
			t.Errorf("%s: got %s, want %s", c[0], got, c[2])
		}
	}
}

func TestMentions(t *testing.T) {
	kind := func(word string) Ref {
		kinds := map[string]string{"pod": "Pod", "secret": "Secret", "service": "Service", "job": "Job", "node": "Node", "namespace": "Namespace"}
		return Ref{Kind: kinds[strings.ToLower(word)]}
	}
	for message, want := range map[string]string{
		`missing request in container c of Pod redis.`:                "Pod a/redis",
		`secret "tls" not found, and Secret 'b/ca' is empty`:          "Secret a/tls Secret b/ca",
		`already used by pod(s) web-x7k2p`:                            "Pod a/web-x7k2p",
		`waiting for Service resource lb in namespace b to be ready`:  "Service b/lb",
		`timeout waiting for: [Job/b/import status: 'InProgress']`:    "Job b/import",
		`job.batch/import failed`:                                     "Job a/import",
		`Post "https://hook.b.svc:443/mutate": no endpoints`:          "Service b/hook",
		`dependency 'b/infra' is not ready`:                           "Widget b/infra",
		`Secret does not exist; pod failed; 2 node(s) didn't fit Pod`: "",
		`Pod ../x, Pod a/b/c, Job "", Namespace shop`:                 "",
	} {
		var got []string
		for _, r := range Mentions(message, Ref{Kind: "Widget", Namespace: "a"}, kind) {
			got = append(got, r.Kind+" "+r.Namespace+"/"+r.Name)
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%s: got %q, want %q", message, got, want)
		}
	}
}

func TestAnUnschedulablePodShowsItsDemands(t *testing.T) {
	got := fmt.Sprint(Read(build(t, "v1 Pod", `status: {conditions: [{type: PodScheduled, status: "False", reason: Unschedulable}]}, spec: {
		tolerations: [{key: gpu, effect: NoSchedule}, {key: node.kubernetes.io/not-ready}],
		topologySpreadConstraints: [{topologyKey: zone, maxSkew: 1, whenUnsatisfiable: DoNotSchedule}, {topologyKey: rack, maxSkew: 1}],
		affinity: {nodeAffinity: {`+required+`: {nodeSelectorTerms: [{matchExpressions: [{key: disk, operator: In, values: [ssd]}]}]}},
			podAntiAffinity: {`+required+`: [{topologyKey: host, labelSelector: {matchLabels: {app: web}}}]}}}`)))
	for text, want := range map[string]bool{"gpu:NoSchedule": true, "not-ready": false, "[zone].maxSkew 1": true, "rack": false, "disk=ssd": true, "[host] app=web": true} {
		if strings.Contains(got, text) != want {
			t.Errorf("want %q to be shown: %t, in %s", text, want, got)
		}
	}
}

func TestPodSelector(t *testing.T) {
	s, _ := PodSelector(build(t, "policy/v1 PodDisruptionBudget", `spec: {selector: {matchLabels: {a: b},
		matchExpressions: [{key: c, operator: NotIn, values: [d, e]}, {key: f, operator: DoesNotExist}]}}`))
	if s.String() != "a=b,c notin (d,e),!f" {
		t.Error(s)
	}
	for labels, want := range map[string]bool{`{"a":"b"}`: true, `{"a":"b","c":"e"}`: false, `{"a":"b","f":""}`: false, ``: false} {
		if Selects(s, []byte(labels)) != want {
			t.Errorf("%s: want %v", labels, want)
		}
	}
}

func TestGeneratedNames(t *testing.T) {
	for meta, want := range map[string]string{
		`name: anything, generateName: any`: "any", `name: web-x7k2p`: "web-", `name: web-1`: "", `name: release.web.v12`: "release.web.v",
		`name: db-2-1, ownerReferences: [{name: db-2}]`: "db-2-",
	} {
		if got := GeneratedPrefix(build(t, widget, "metadata: {"+meta+"}")); got != want {
			t.Errorf("%s: got %q, want %q", meta, got, want)
		}
	}
	if RandomPrefix("web-x7k2p") != "web-" || RandomPrefix("web-27887") != "" {
		t.Error("a random suffix needs a letter")
	}
}
