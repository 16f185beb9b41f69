package gate

import (
	"context"
	"net"
	"net/http"
	"strconv"
	"strings"

	validate "k8s.io/apimachinery/pkg/api/validate/content"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
)

// ChangeSource is a Source that diagnoses changes. *hub.Hub documents the method.
type ChangeSource interface {
	Changes(ctx context.Context, namespace string, object int) changes.Summary
}

// warningSource is a Source that counts the warnings of a diagnosis that is still running.
type warningSource interface {
	Warnings() int
	NamespaceWarnings() map[string]int
}

// Bugs are the problems that a presenter can switch on in a simulated cluster.
type Bugs interface {
	// Bugs returns whether each bug is on, by name.
	Bugs() map[string]bool
	// SetBug switches a bug, and reports whether there is one with that name.
	SetBug(name string, on bool) bool
}

// serveChanges sends the summary for the "Who changes what" screen. The name is ID or ID:NAMESPACE,
// where ID is that of the selected object.
func (g *Gate) serveChanges(w http.ResponseWriter, r *http.Request, m match) {
	source, ok := g.source.(ChangeSource)
	if !ok {
		g.refuse(w, r, ErrNotServed)
		return
	}
	id, namespace, _ := strings.Cut(m.name, ":")
	object, _ := strconv.Atoi(id) // 0 selects the default
	if len(validate.IsDNS1123Label(namespace)) > 0 {
		namespace = "" // it would become part of a request to the cluster
	}
	summary := source.Changes(r.Context(), namespace, object)
	if g.maySwitch(r) {
		summary.Origin.Bugs = g.bugs.Bugs()
	}
	writeJSON(w, summary)
}

// serveBug switches a bug of the simulated cluster. The name is BUG:on or BUG:off.
func (g *Gate) serveBug(w http.ResponseWriter, r *http.Request, m match) {
	name, state, _ := strings.Cut(m.name, ":")
	if !g.maySwitch(r) || state != "on" && state != "off" || !g.bugs.SetBug(name, state == "on") {
		g.refuse(w, r, ErrNotServed)
		return
	}
	writeJSON(w, g.bugs.Bugs())
}

// maySwitch reports whether a request comes from the machine that runs the demo, so that attendees
// cannot change what the presenter shows.
func (g *Gate) maySwitch(r *http.Request) bool {
	host, _, _ := net.SplitHostPort(r.RemoteAddr)
	return g.bugs != nil && !g.proxied && net.ParseIP(host).IsLoopback()
}
