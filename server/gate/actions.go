package gate

import (
	"net/http"
	"net/url"
	"strings"

	validate "k8s.io/apimachinery/pkg/api/validate/content"
)

// actionSuffix ends the name of an action, as in "scale:do".
const actionSuffix = ":do"

// actor holds the optional methods of Bugs. *demo.Demo documents them.
type actor interface {
	Actions() []string
	Act(action, namespace string) (command string, err error)
}

// actorFor returns the simulated cluster if the client may change it.
func (g *Gate) actorFor(r *http.Request) (cluster actor, ok bool) {
	if !g.maySwitch(r) {
		return nil, false
	}
	cluster, ok = g.bugs.(actor)
	return cluster, ok
}

// serveDemo performs an action on the simulated cluster, or switches one of its bugs.
func (g *Gate) serveDemo(w http.ResponseWriter, r *http.Request, m match) {
	action, isAction := strings.CutSuffix(m.name, actionSuffix)
	if !isAction {
		g.serveBug(w, r, m)
		return
	}
	cluster, ok := g.actorFor(r)
	if !ok {
		g.refuse(w, r, ErrNotServed)
		return
	}
	command, err := cluster.Act(action, m.namespace)
	if err != nil {
		g.refuse(w, r, told(err))
		return
	}
	writeJSON(w, map[string]string{"command": command})
}

// demoQuery accepts the parameter namespace for an action, and no parameter for a bug.
func demoQuery(m *match, raw string) *Problem {
	if raw == "" || !strings.HasSuffix(m.name, actionSuffix) {
		return noQuery(m, raw)
	}
	values, err := url.ParseQuery(raw)
	if err != nil || len(values) != 1 || len(values["namespace"]) != 1 {
		return ErrParameter.seen("this path accepts only the query parameter namespace, got %s", quoted(raw))
	}
	m.namespace = values.Get("namespace")
	if m.namespace != "" && len(validate.IsDNS1123Label(m.namespace)) > 0 {
		return ErrParameterValue.seen("%s is not a valid namespace", quoted(m.namespace))
	}
	return nil
}
