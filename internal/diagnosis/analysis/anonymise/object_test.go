package anonymise

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/vocabulary"
	"github.com/informerscope/informerscope/server/gate"
)

type objectAnonymiser interface {
	Object(raw []byte) ([]byte, error)
}

func forPods() *Resource   { return NewResource("v1", "Pod") }
func forCustom() *Resource { return NewResource("acme.example.com/v1", "AcmePolicy") }

func masked(t *testing.T, a objectAnonymiser, object string) string {
	t.Helper()
	out, err := a.Object([]byte(object))
	if err != nil {
		t.Fatal(err)
	}
	return string(out)
}

// A marker is planted as a value, a list item and a key below every identifier that the anonymiser
// knows, at random depths.
func TestNoMarkerSurvivesAnonymising(t *testing.T) {
	const seed = 1
	random := rand.New(rand.NewPCG(seed, 0))
	var known []string
	for entry := range vocabulary.Load() {
		known = append(known, entry[1])
	}
	slices.Sort(known)
	forms := []string{"acme", "node-role.kubernetes.io/acme", "acme.k8s.io/name", "Running acme", "100acme", "2026-01-01T00:00:00Z\nacme"}
	list, _ := json.Marshal(forms)
	for _, a := range []objectAnonymiser{New(), forPods(), forCustom()} {
		for _, key := range slices.Compact(known) {
			marker := strconv.Quote(forms[random.IntN(len(forms))])
			for _, value := range []string{marker, string(list), "{" + marker + ":" + marker + "}", "{" + marker + `:{"port":987654321012}}`} {
				object := fmt.Sprintf("{%q:%s}", key, value)
				for range random.IntN(3) {
					object = fmt.Sprintf("{%q:%s}", known[random.IntN(len(known))], object)
				}
				if out := masked(t, a, object); strings.Contains(out, "acme") || strings.Contains(out, "987654321012") {
					t.Fatalf("seed %d: %s became %s", seed, object, out)
				}
			}
		}
	}
}

func TestAnonymisedObjects(t *testing.T) {
	for in, want := range map[string]string{
		`{"labels":{"a.example/team":"x"},"selector":{"matchExpressions":[{"key":"a.example/team","operator":"In","values":["x"]}],"matchLabels":{"a.example/team":"x"}}}`: `{"labels":{"n1":"n2"},"selector":{"matchExpressions":[{"key":"n1","operator":"In","values":["n2"]}],"matchLabels":{"n1":"n2"}}}`,
		`{"labels":{"type":"Ready"},"selector":{"type":"Ready"}}`:                          `{"labels":{"n1":"n2"},"selector":{"n1":"n2"}}`,
		`{"env":[{"name":"cpu","value":"123456789012"},{"value":"2026-01-01T00:00:00Z"}]}`: `{"env":[{"name":"n1","value":"n2"},{"value":"n3"}]}`,
		`{"limits":{"a.example/gpu":"4","cpu":"1"},"reason":"OOMKilled","replicas":30}`:    `{"limits":{"cpu":"1","n1":"n2"},"reason":"OOMKilled","replicas":30}`,
	} {
		if got := masked(t, forPods(), in); got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
	if got := masked(t, forCustom(), `{"replicas":30,"value":123456789012}`); got != `{"replicas":30,"value":1}` {
		t.Errorf("custom resource: %s", got)
	}
	for _, r := range gate.BuiltIn {
		if NewResource(r.APIVersion(), r.Kind).custom {
			t.Errorf("%s is treated as a custom resource", r)
		}
	}
}

func TestPseudonymTableIsBounded(t *testing.T) {
	a := forPods()
	for i := range maxShortNames {
		a.name(strconv.Itoa(i))
	}
	if x := a.name("x"); x != a.name("x") || x == a.name("y") || a.name("0") != "n1" || len(a.short) != maxShortNames {
		t.Errorf("x is %s, with %d table entries", x, len(a.short))
	}
}

func TestTheSameIsReplacedByTheSame(t *testing.T) {
	a := forPods()
	in := `{"type":"ADDED","object":{"kind":"Pod","apiVersion":"v1","metadata":{"name":"web-1","namespace":"shop","uid":"u-1","resourceVersion":"12345678901234567890",` +
		`"labels":{"app":"web","app.kubernetes.io/name":"web","status":"web-1"},"annotations":{"note":"secret","a.k8s.io/b":"true"},"creationTimestamp":"2026-11-29T10:00:00Z",` +
		`"ownerReferences":[{"kind":"ReplicaSet","name":"web","controller":true}]},"spec":{"nodeName":"n-1","containers":[{"name":"web","image":"r/web:1","env":[{"name":"PW","value":"hunter2"}],"args":["--user","joe"],` +
		`"resources":{"requests":{"cpu":"100m","memory":"1Gi"}}}],"nodeSelector":{"zone":"a"}},"status":{"phase":"Running","podIP":"10.1.2.3","conditions":[{"type":"Ready","status":"True","message":"of joe"}]}}}`
	out := masked(t, a, in)
	for _, gone := range []string{"web", "shop", "u-1", "secret", "n-1", "hunter2", "joe", "--user", "10.1.2.3", "zone", "PW", "note"} {
		if strings.Contains(out, gone) {
			t.Errorf("%q is left in %s", gone, out)
		}
	}
	for _, stays := range []string{`"kind":"Pod"`, `"kind":"ReplicaSet"`, `"resourceVersion":"12345678901234567890"`, `"2026-11-29T10:00:00Z"`, `"cpu":"100m"`, `"memory":"1Gi"`,
		`"phase":"Running"`, `"status":"True"`, `"controller":true`, `"app.kubernetes.io/name"`, `"type":"Ready"`} {
		if !strings.Contains(out, stays) {
			t.Errorf("%q is not in %s", stays, out)
		}
	}
	var ev struct {
		Object struct {
			Metadata struct {
				Name            string
				Labels          map[string]string
				OwnerReferences []struct{ Name string }
			}
			Spec struct{ Containers []struct{ Name string } }
		}
	}
	if err := json.Unmarshal([]byte(out), &ev); err != nil {
		t.Fatal(err)
	}
	web := ev.Object.Metadata.Labels["app.kubernetes.io/name"]
	if web == "" || ev.Object.Metadata.OwnerReferences[0].Name != web || ev.Object.Spec.Containers[0].Name != web {
		t.Errorf("one name became several: %s", out)
	}
	if found := ev.Object.Metadata.Labels; len(found) != 3 || !slices.Contains([]string{found[a.name("status")]}, ev.Object.Metadata.Name) {
		t.Errorf("a label that is called status has its value: %v", found)
	}
	if out, err := a.Object([]byte(`{"broken`)); out != nil || err == nil {
		t.Error("what cannot be read is passed on")
	}
}

// Sharing code must not let one policy keep what only the other needs.
func TestNeitherPolicyRevealsWhatOnlyTheOtherKeeps(t *testing.T) {
	for _, c := range []struct {
		object, text string
		inWatch      bool // otherwise, only a Resource keeps the text
	}{
		{`{"limits":{"cpu":"750m"}}`, "750m", false},
		{`{"ports":[{"containerPort":8443}]}`, "8443", false},
		{`{"ports":[{"protocol":"SCTP"}]}`, "SCTP", false},
		{`{"labels":{"app.kubernetes.io/name":"x"}}`, "app.kubernetes.io/name", false},
		{`{"finalizers":["foregroundDeletion"]}`, "foregroundDeletion", false},
		{`{"managedFields":[{"apiVersion":"apps/v1"}]}`, "apps/v1", false},
		{`{"managedFields":[{"manager":"kubelet"}]}`, "kubelet", true},
		{`{"managedFields":[{"manager":"kubectl-rollout"}]}`, "kubectl-rollout", true},
		{`{"managedFields":[{"fieldsV1":{"f:spec":{}}}]}`, "f:spec", true},
		{`{"name":"web-1"}`, "-", true},
		{`{"annotations":{"x":"2026-01-01T00:00:00Z"}}`, "2026", true},
		{`{"labels":{"phase":"Running"}}`, "Running", true},
		{`{"acme":{"replicas":4321}}`, "4321", true},
	} {
		watched := masked(t, New(), c.object)
		recorded := masked(t, forPods(), c.object)
		if strings.Contains(watched, c.text) != c.inWatch || strings.Contains(recorded, c.text) == c.inWatch {
			t.Errorf("%s became %s in a watch, and %s in a trace", c.object, watched, recorded)
		}
	}
}
