package analyze

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"
)

func TestWhyNamesAnUnavailableAPI(t *testing.T) {
	responses := map[string]string{
		"/apis":                             `{"groups":[{"name":"metrics.example.org","versions":[{"version":"v1"}]}]}`,
		"/api/v1":                           `{"resources":[{"name":"namespaces","kind":"Namespace","verbs":["get","list","delete"]}]}`,
		"/api/v1/namespaces/old":            `{"metadata":{"name":"old","deletionTimestamp":"2026-01-01T00:00:00Z"}}`,
		"/api/v1/namespaces/default/events": `{}`,
	}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		if responses[r.URL.Path] == "" {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
		fmt.Fprint(w, responses[r.URL.Path])
	}))
	defer server.Close()
	const config = `{"current-context":"c","contexts":[{"name":"c","context":{"cluster":"c"}}],"clusters":[{"name":"c","cluster":{"server":%q}}]}`
	inFolderWith(t, map[string]string{"config": fmt.Sprintf(config, server.URL)})
	expectWhy(t, "namespace old --kubeconfig config", 0, "Namespace old is blocked", "metrics.example.org/v1 failed: this API is unavailable")
	expectWhy(t, "podmetrics/x --kubeconfig config", 1, "unavailable API: metrics.example.org/v1")
}

func TestWhyFindsTheDependentOfASuspendedJob(t *testing.T) {
	const readable = `"namespaced":true,"verbs":["get","list","watch","delete"]`
	responses := map[string]string{
		"/apis":                      `{"groups":[{"name":"batch","versions":[{"version":"v1"}]},{"name":"queue.example.org","versions":[{"version":"v1"}]}]}`,
		"/api/v1":                    `{"resources":[{"name":"pods","kind":"Pod",` + readable + `}]}`,
		"/apis/batch/v1":             `{"resources":[{"name":"jobs","kind":"Job",` + readable + `}]}`,
		"/apis/queue.example.org/v1": `{"resources":[{"name":"tickets","kind":"Ticket",` + readable + `}]}`,

		"/api/v1/namespaces/shop/pods":   `{}`,
		"/api/v1/namespaces/shop/events": `{}`,
		"/apis/batch/v1/namespaces/shop/jobs/j": `{"metadata":{"name":"j","namespace":"shop","uid":"j",
			"labels":{"queue.example.org/name":"q"}},"spec":{"suspend":true}}`,
		"/apis/queue.example.org/v1/namespaces/shop/tickets": `{"items":[{"metadata":{"name":"t","namespace":"shop","uid":"t","ownerReferences":[{"uid":"j"}]},
			"status":{"conditions":[{"type":"Seated","status":"False","message":"all seats are taken"}]}}]}`,
	}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		if responses[r.URL.Path] == "" {
			w.WriteHeader(http.StatusNotFound)
		}
		fmt.Fprint(w, responses[r.URL.Path])
	}))
	defer server.Close()
	inFolderWith(t, map[string]string{"config": fmt.Sprintf(shopKubeconfig, server.URL)})
	expectWhy(t, "job/j --kubeconfig config", 0, "Job shop/j is suspended", "all seats are taken")
}
