package gate

import (
	"net/http"
	"strings"
	"testing"

	"github.com/informerscope/informerscope"
)

// The manual downloads the lab with a plain curl.
func TestTheLabDownloadsWithoutTheToken(t *testing.T) {
	g, err := New(Config{Source: nothing{}, Hosts: []string{"scope:1"}, Token: "blue-whale-42", Index: []byte("app"), Web: informerscope.Web})
	if err != nil {
		t.Fatal(err)
	}
	if got := ask(g, "GET", "/web/lab.zip"); got.Code != http.StatusOK || !strings.HasPrefix(got.Body.String(), "PK") {
		t.Errorf("got status %d and %d bytes, want a zip archive", got.Code, got.Body.Len())
	}
}
