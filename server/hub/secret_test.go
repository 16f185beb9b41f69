package hub

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/server/gate"
)

func TestSecretsLoseTheirAnnotations(t *testing.T) {
	const metadata = `"metadata":{"name":"a","resourceVersion":"1","annotations":{"copy":"madeup"}}}`
	for _, c := range []struct {
		group, resource, head string
		kept                  bool
	}{
		{"", "secrets", `{`, false},
		{"", "secrets", `{"apiVersion":"meta.k8s.io/v1","kind":"PartialObjectMetadata",`, false},
		{"", "", `{"apiVersion":"v1","kind":"Secret",`, false},
		{"", "configmaps", `{`, true},
		{"example.com", "secrets", `{"apiVersion":"example.com/v1","kind":"Secret",`, true},
	} {
		e, err := Collection{Resource: gate.Resource{Group: c.group, Resource: c.resource}}.ParseEvent(added, []byte(c.head+metadata))
		if err != nil {
			t.Fatal(err)
		}
		if got := e.Object.JSON(); strings.Contains(got, "annotations") != c.kept {
			t.Errorf("%+v: %s", c, got)
		}
	}
}
