//go:build cluster && unix

package command

import (
	"encoding/json"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic"

	"github.com/informerscope/informerscope/internal/cli/clitest"
	"github.com/informerscope/informerscope/internal/cli/record"
	"github.com/informerscope/informerscope/internal/cli/testcluster"
	"github.com/informerscope/informerscope/server/hub"
	"github.com/informerscope/informerscope/server/tracecluster"
)

func testRecordAndReplay(t *testing.T, c *testcluster.Cluster) {
	client := must(dynamic.NewForConfig(c.AdminConfig()))
	create := func(group, resource, namespace, fields string) {
		o := &unstructured.Unstructured{}
		must(0, json.Unmarshal([]byte("{"+fields+"}"), &o.Object))
		gvr := schema.GroupVersionResource{Group: group, Version: "v1", Resource: resource}
		o.SetAPIVersion(gvr.GroupVersion().String())
		must(client.Resource(gvr).Namespace(namespace).Create(t.Context(), o, metav1.CreateOptions{}))
	}
	check := func(args, resource, content string) {
		t.Run(args, func(t *testing.T) {
			code, file, said := clitest.Run(t, record.Command("dev"), "", append(strings.Fields("record --for 2s -o - "+args), "--kubeconfig", c.AdminKubeconfig)...)
			if code != 0 {
				t.Fatal(said)
			}
			if strings.Contains(args, "--anonymise") && strings.Contains(file, "acme") {
				t.Errorf("a name is left in\n%s", file)
			}
			replayed := must(tracecluster.Load(strings.NewReader(file)))
			replayed.Advance(0)
			got := replayed.Resources()[0]
			items := must(replayed.List(t.Context(), hub.Collection{Resource: got}, hub.ListFrom{})).Items
			if got.Resource != resource || len(items) != 1 || !strings.Contains(items[0].JSON(), content) {
				t.Errorf("replayed as %d %s, want one of %s with %.60s", len(items), got, resource, content)
			}
		})
	}
	const name, labels = `"metadata":{"name":"acme"}`, `{"acme.example/team":"acme"}`
	large := strings.Repeat("x", 1_000_000)
	create("apiextensions.k8s.io", "customresourcedefinitions", "", `"kind":"CustomResourceDefinition","metadata":{"name":"mice.acme.example"},
		"spec":{"group":"acme.example","scope":"Cluster","names":{"plural":"mice","kind":"Mouse"},"versions":[{"name":"v1","served":true,"storage":true,
		"schema":{"openAPIV3Schema":{"type":"object","x-kubernetes-preserve-unknown-fields":true}}}]}`)
	create("", "nodes", "", `"kind":"Node",`+name)
	create("", "configmaps", "default", `"kind":"ConfigMap",`+name+`,"data":{"a":"`+large+`"}`)
	create("apps", "deployments", "default", `"kind":"Deployment",`+name+`,"spec":{"selector":{"matchLabels":`+labels+`},
		"template":{"metadata":{"labels":`+labels+`},"spec":{"containers":[{"name":"acme","image":"acme"}]}}}`)

	check("deploy --anonymise", "deployments", `"matchLabels"`)
	check("Deployment --metadata-only", "deployments", "acme")
	check("nodes -n default", "nodes", "acme")
	check("cm -n default", "configmaps", large)
	create("acme.example", "mice", "", `"kind":"Mouse",`+name+`,"spec":{"nodeName":["x"]}`)
	check("Mouse", "mice", `["x"]`)
}
