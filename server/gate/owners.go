package gate

import (
	"context"
	"net/http"

	validate "k8s.io/apimachinery/pkg/api/validate/content"

	"github.com/informerscope/informerscope/internal/kube/ownership"
)

// ownerSource is a Source that knows which resources own which. *hub.Hub documents the method.
type ownerSource interface {
	Owners(ctx context.Context, namespace string) ownership.Graph
}

// serveOwners sends the owners for the Live view's resource menu. The name is the chosen namespace, if there is one.
func (g *Gate) serveOwners(w http.ResponseWriter, r *http.Request, m match) {
	source, ok := g.source.(ownerSource)
	switch {
	case !ok:
		g.refuse(w, r, ErrNotServed)
	case m.name != "" && len(validate.IsDNS1123Label(m.name)) > 0: // the name becomes part of a request to the cluster
		g.refuse(w, r, ErrPath)
	default:
		writeJSON(w, source.Owners(r.Context(), m.name))
	}
}
