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
