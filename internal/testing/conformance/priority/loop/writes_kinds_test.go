//go:build cluster

package loop

import (
	"context"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/informerscope/informerscope/core/controlloop/apiserver"
	"github.com/informerscope/informerscope/internal/cli/testcluster"
)

// testField is a field that random writes change. The simulated object stores the JSON text of
// the value, except in labels and annotations.
type testField struct {
	path   string
	values [2]string
}

// testKind has the smallest valid object of a kind, as JSON, and the fields to change. The first
// field is set at creation.
type testKind struct {
	body   string
	fields []testField
}

const workload = `{"spec":{"selector":{"matchLabels":{"a":"b"}},
	"template":{"metadata":{"labels":{"a":"b"}},"spec":{"containers":[{"name":"c","image":"i"}]}}}}`

var (
	numbers  = [2]string{"2", "3"}
	words    = [2]string{`"blue"`, `"pink"`} // also valid base64
	replicas = []testField{{"spec.replicas", numbers}, {"status.replicas", numbers}}
	data     = []testField{{"data.x", words}, {"data.y", words}}

	testKinds = map[string]testKind{
		"Widget":      {`{}`, append([]testField{{"spec.color", words}, {"status.color", words}}, replicas...)},
		"ConfigMap":   {`{}`, data},
		"Secret":      {`{}`, data},
		"Deployment":  {workload, replicas},
		"ReplicaSet":  {workload, replicas},
		"StatefulSet": {workload, replicas},
		"Pod": {`{}`, []testField{
			{"spec.containers", around(`[{"imagePullPolicy":"Never","name":"c","resources":{},
				"terminationMessagePath":"/m","terminationMessagePolicy":"File","image":`, `}]`)},
			{"status.message", words},
		}},
		"Service": {`{"spec":{"type":"ExternalName"}}`, []testField{
			{"spec.externalName", words},
			{"status.conditions", around(`[{"type":"Ready","status":"True","message":"",
				"lastTransitionTime":"2020-01-01T00:00:00Z","reason":`, `}]`)},
		}},
	}
)

func around(prefix, suffix string) (values [2]string) {
	for i, word := range words {
		values[i] = string(must(json.Marshal(fromJSON(prefix + word + suffix))))
	}
	return values
}

func fromJSON(text string) (v any) {
	check(json.Unmarshal([]byte(text), &v))
	return v
}

const widgetCRD = `{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition",
	"metadata":{"name":"widgets.example.com"},
	"spec":{"group":"example.com","scope":"Namespaced","names":{"kind":"Widget","plural":"widgets"},
	"versions":[{"name":"v1","served":true,"storage":true,"subresources":{"status":{}},
	"schema":{"openAPIV3Schema":{"type":"object","x-kubernetes-preserve-unknown-fields":true}}}]}}`

// startCluster starts a kube-apiserver that serves every kind in testKinds.
func startCluster(t *testing.T) *testcluster.Cluster {
	for _, k := range apiserver.Builtin {
		if _, ok := testKinds[k.Name]; !ok {
			t.Fatalf("testKinds lacks the built-in kind %s", k.Name)
		}
	}
	cluster, err := testcluster.Start(t.Context(), testcluster.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { check(cluster.Stop()) })
	c := must(client.New(cluster.AdminConfig(), client.Options{}))
	check(c.Create(t.Context(), &unstructured.Unstructured{Object: fromJSON(widgetCRD).(map[string]any)}))
	check(wait.PollUntilContextTimeout(t.Context(), 100*time.Millisecond, time.Minute, true, func(ctx context.Context) (bool, error) {
		return c.List(ctx, newList("Widget")) == nil, nil
	}))
	return cluster
}
