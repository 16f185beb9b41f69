package upstream

import (
	"net/http"
	"testing"

	"k8s.io/client-go/rest"
)

func TestConnectingLeavesTheDefaultClientAlone(t *testing.T) {
	c, err := connect(&rest.Config{Host: "http://127.0.0.1:1"}, Options{})
	if err != nil {
		t.Fatal(err)
	}
	if c.login.current.Load().client.CheckRedirect == nil || http.DefaultClient.CheckRedirect != nil {
		t.Error("only the cluster's own client must refuse redirects")
	}
}
