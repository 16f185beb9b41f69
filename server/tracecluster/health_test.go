package tracecluster

import (
	"bytes"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/server/gate"
	"github.com/informerscope/informerscope/server/hub"
)

func TestReplayedSummariesHaveHealth(t *testing.T) {
	const pod = `"metadata":{"name":"a","namespace":"d","resourceVersion":"1"},"status":{"phase":"Failed","reason":"Evicted"}}`
	rec, recorded := trace.New(0), new(bytes.Buffer)
	w := trace.NewWriter(recorded, rec, trace.Source{Version: "v1", Resource: "pods", Kind: "Pod", Namespaced: true})
	object := rec.AddObject(trace.Object{Key: "d/a", RV: "1", Body: "{" + pod})
	rec.AddPart("fifo", "fifo atomic").Emit(trace.FIFOPush, rec.Intern("d/a")).Val = object
	if err := w.Flush(); err != nil {
		t.Fatal(err)
	}
	for name, file := range map[string]io.Reader{
		"a trace whose objects lack their kind": recorded,
		"kubectl's output":                      strings.NewReader(`{"kind":"Pod","apiVersion":"v1",` + pod),
	} {
		c, err := Load(file)
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		c.Advance(c.Length())
		g, err := gate.New(gate.Config{Source: hub.New(t.Context(), c, nil), Hosts: []string{"gate"}})
		if err != nil {
			t.Fatal(err)
		}
		request, response := httptest.NewRequest(http.MethodGet, "/api/v1/pods?view=summary", nil), httptest.NewRecorder()
		request.Host = "gate"
		g.Server().Handler.ServeHTTP(response, request)
		if got := response.Body.String(); !strings.Contains(got, `"health":{"state":"failing","reason":"Evicted"`) {
			t.Errorf("%s: got %s", name, got)
		}
	}
}
