package viewserver

import (
	"encoding/json"
	"net/http"

	"github.com/informerscope/informerscope/internal/diagnosis/input/excerpt"
	code "github.com/informerscope/informerscope/internal/diagnosis/input/source"
)

const sourceEndpoint = "/informerscope/v1/source"

// excerpts answers the viewer's queries for source code from a directory; see source.Open.
type excerpts string

func (dir excerpts) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	var q excerpt.Query
	if err := json.Unmarshal([]byte(r.URL.Query().Get("query")), &q); err != nil {
		http.Error(w, "invalid query: "+err.Error(), http.StatusBadRequest)
		return
	}
	// Files can change while the server runs. If the directory is gone, the nil Tree gives a notice.
	tree, _ := code.Open(string(dir))
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("X-Content-Type-Options", "nosniff")
	w.Header().Set("Cache-Control", "no-store")
	_ = json.NewEncoder(w).Encode(tree.Excerpt(q)) // the browser has left
}
