package selftest

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/yaml"
	"k8s.io/client-go/rest"

	"example.com/lab/internal/apiserver"
)

var patchTypes = map[string]types.PatchType{
	"MERGE": types.MergePatchType, "JSON": types.JSONPatchType, "STRATEGIC": types.StrategicMergePatchType, "APPLY": types.ApplyPatchType,
}

func TestRequests(t *testing.T) {
	checkRequests(t, apiserver.Handler(apiserver.New().Handle).Config("test"), "default")
}

// checkRequests sends testdata/requests.txt to the lab's server or to kube-apiserver.
func checkRequests(t *testing.T, config *rest.Config, namespace string) {
	httpClient, err := rest.HTTPClientFor(config)
	must(t, err)
	_, isLab := config.Transport.(apiserver.Handler)
	version := ""
	for line := range strings.Lines(read(t, "testdata/requests.txt")) {
		request, want, found := strings.Cut(strings.TrimSpace(line), " => ")
		if !found || want == "501" && !isLab {
			continue
		}
		words := strings.SplitN(request+" ", " ", 3)
		method, prefix := words[0], "/api/v1"
		if patchTypes[method] != "" {
			method = http.MethodPatch
		}
		if strings.HasPrefix(words[1], "widgets") {
			prefix = "/apis/lab.example.com/v1"
		}
		expand := strings.NewReplacer("WIDGET", "apiVersion: lab.example.com/v1, kind: Widget", "POD", "apiVersion: v1, kind: Pod",
			"SPEC", "spec: {containers: [{name: main, image: pause}]}", "RV", "resourceVersion: '"+version+"'")
		body, err := yaml.ToJSON([]byte("---\n" + cmp.Or(expand.Replace(words[2]), "{}")))
		must(t, err)
		req, err := http.NewRequest(method, config.Host+prefix+"/namespaces/"+namespace+"/"+words[1], strings.NewReader(string(body)))
		must(t, err)
		req.Header.Set("Content-Type", cmp.Or(string(patchTypes[words[0]]), "application/json"))
		response, err := httpClient.Do(req)
		must(t, err)
		var o unstructured.Unstructured
		must(t, json.NewDecoder(response.Body).Decode(&o))
		must(t, response.Body.Close())

		got := fmt.Sprint(response.StatusCode)
		if response.StatusCode < http.StatusBadRequest {
			got = "changed"
			if o.GetResourceVersion() == version {
				got = "same"
			}
			version = o.GetResourceVersion()
		}
		if o.GetKind() == "Widget" {
			got += fmt.Sprintf(" %d %v %v", o.GetGeneration(), o.GetFinalizers(), o.Object["status"])
		}
		if got != want {
			t.Errorf("%s: got %s, want %s (%v)", request, got, want, o.Object["message"])
		}
	}
}
