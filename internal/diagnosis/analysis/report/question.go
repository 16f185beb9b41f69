package report

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
)

// Question selects what Why explains.
type Question struct {
	// Key is a queue key, a reconcileID, or an object as [KIND/][NAMESPACE/]NAME. If it is empty, Why
	// explains the busiest key.
	Key        string
	Namespace  string // of a Key that has none
	Controller string // its name or its kind, in any case; "" is all
	Reconcile  int    // the number of one reconcile; 0 is the last ones
	Last       int    // how many reconciles and ignored events to show
	Depth      int    // how many earlier reconciles to follow
	Causes     bool   // after the story, explain each of the last reconciles
	Test       string // in place of Key: the objects that this test touched
	Field      string // in place of the story: the statements that computed this field

	kind string // that Key began with
}

const maxSuggestions = 8

// meansKind reports whether a word names the objects of a component, as kubectl would take it.
func (p *Process) meansKind(word string, id trace.ComponentID) bool {
	return MeansKind(word, p.ObjectKind(id), p.Rec.Components()[id].Resource)
}

// MeansKind reports whether kubectl would take a word, such as "deploy" or "deployments.apps", for a kind or a
// resource. It ignores API groups. The kind or the resource can be "".
func MeansKind(word, kind, resource string) bool {
	name, _, _ := strings.Cut(strings.ToLower(word), ".")
	plural, _, _ := strings.Cut(resource, ".")
	name, kind = cmp.Or(shortNames[name], name), strings.ToLower(kind)
	return name != "" && (name == kind || name == plural || name == analysis.Plural(kind) || analysis.Plural(name) == plural)
}

var shortNames = map[string]string{"po": "pod", "svc": "service", "cm": "configmap", "deploy": "deployment", "rs": "replicaset",
	"sts": "statefulset", "ds": "daemonset", "ns": "namespace", "no": "node", "sa": "serviceaccount", "pvc": "persistentvolumeclaim",
	"pv": "persistentvolume", "ing": "ingress", "cj": "cronjob", "ep": "endpoints", "ev": "event", "hpa": "horizontalpodautoscaler",
	"pdb": "poddisruptionbudget", "netpol": "networkpolicy", "rc": "replicationcontroller", "quota": "resourcequota",
	"limits": "limitrange", "sc": "storageclass", "pc": "priorityclass", "csr": "certificatesigningrequest",
	"crd": "customresourcedefinition", "crds": "customresourcedefinition"}

// reconcilesKind reports whether a word names the kind of object that a controller's keys stand for.
func (p *Process) reconcilesKind(c analysis.ControllerID, word string) bool {
	component := p.Controllers[c].Component
	if its := &p.Controllers[c]; its.Direct {
		return slices.ContainsFunc(its.Reconciles, func(r analysis.ReconcileID) bool { return p.meansKind(word, p.RequestedResource(r)) })
	}
	if about := p.Rec.Components()[component]; about.Resource != "" || about.ObjectKind != "" {
		return p.meansKind(word, component)
	}
	return slices.ContainsFunc(p.Rec.Edges(), func(e trace.Edge) bool {
		return e.To == component && e.Kind != "Owns" && p.meansKind(word, p.Rec.ComponentOf(e.Listener))
	})
}

// ControllersNamed returns the controller with a name, or else those with that name or kind in any case.
// It returns all for "".
func (p *Process) ControllersNamed(name string) (matches []analysis.ControllerID) {
	for c := analysis.ControllerID(1); int(c) < len(p.Controllers); c++ {
		switch own := p.Controllers[c].Name; {
		case own == name:
			return []analysis.ControllerID{c}
		case name == "", strings.EqualFold(own, name), p.reconcilesKind(c, name):
			matches = append(matches, c)
		}
	}
	return matches
}

// keysNamed returns the keys that have a name or stand for the object with that name.
func (p *Process) keysNamed(name, controller string) (keys []analysis.KeyID) {
	for _, c := range p.ControllersNamed(controller) {
		for _, k := range p.Controllers[c].Keys {
			if object, _ := p.KeyObject(k); object == name || p.KeyName(k) == name {
				keys = append(keys, k)
			}
		}
	}
	slices.Sort(keys)
	return keys
}

// KeysOf returns the keys that a resolved question is about.
func (p *Process) KeysOf(q Question) []analysis.KeyID {
	keys := p.keysNamed(q.Key, q.Controller)
	if q.kind == "" {
		return keys
	}
	return slices.DeleteFunc(keys, func(k analysis.KeyID) bool { return !p.reconcilesKind(p.Keys[k].Controller, q.kind) })
}

// ofKind reports whether a component has the kind that a question names, if it names one.
func (p *Process) ofKind(q Question) func(trace.ComponentID) bool {
	matches := make([]bool, len(p.Rec.Components()))
	for id := range matches {
		matches[id] = q.kind == "" || p.meansKind(q.kind, trace.ComponentID(id))
	}
	return func(id trace.ComponentID) bool { return matches[id] }
}

// names returns the keys of queues and of cached or written objects, with their number of reconciles.
func (p *Process) names(q Question) map[string]int {
	names, ofKind := map[string]int{}, p.ofKind(q)
	for _, c := range p.Changes[1:] {
		if c.Previous == 0 && ofKind(c.Informer) {
			names[p.Rec.Text(c.Object)] = 0
		}
	}
	for _, w := range p.Writes[1:] {
		if w.Object != 0 && w.Verb != trace.VerbDeleteCollection && ofKind(w.Resource) {
			names[p.Rec.Text(w.Object)] = 0
		}
	}
	for _, c := range p.ControllersNamed(q.Controller) {
		if q.kind != "" && !p.reconcilesKind(c, q.kind) {
			continue
		}
		for _, k := range p.Controllers[c].Keys {
			name, _ := p.KeyObject(k)
			if p.KeyName(k) == q.Key {
				name = q.Key
			}
			names[name] = max(names[name], len(p.Keys[k].Reconciles))
		}
	}
	return names
}

// Keys returns the keys and objects of a controller, or of all for "", with the most reconciled first.
func (r *Report) Keys(controller string) []string {
	counts, _ := r.index(Question{Controller: controller})
	return busiestFirst(counts)
}

// ControllerNames returns the names of the controllers of all processes.
func (r *Report) ControllerNames() (names []string) {
	for _, p := range r.Processes {
		for _, c := range p.Controllers[1:] {
			if !slices.Contains(names, c.Name) {
				names = append(names, c.Name)
			}
		}
	}
	return names
}

func busiestFirst(counts map[string]int) []string {
	return slices.SortedFunc(maps.Keys(counts), func(a, b string) int { return cmp.Or(counts[b]-counts[a], cmp.Compare(a, b)) })
}

// index returns the most reconciles of each name, and the processes that know it.
func (r *Report) index(q Question) (counts map[string]int, known map[string][]*Process) {
	counts, known = map[string]int{}, map[string][]*Process{}
	for _, p := range r.Processes {
		for name, n := range p.names(q) {
			if counts[name] = max(counts[name], n); n >= q.Reconcile {
				known[name] = append(known[name], p)
			}
		}
	}
	return counts, known
}

// CheckController returns an error that lists the controllers unless some process has the named one.
func (r *Report) CheckController(name string) error {
	if name == "" || slices.ContainsFunc(r.Processes, func(p *Process) bool { return len(p.ControllersNamed(name)) > 0 }) {
		return nil
	}
	return fmt.Errorf("no controller is named %q; recorded controllers include: %s", name, suggest(r.ControllerNames(), name))
}

// logField matches a reconcileID as it is copied from a log line.
var logField = regexp.MustCompile(`(?i)reconcile_?ID\\?"?\s*[=:]\s*\\?"?([\w-]+)`)

// Resolve replaces q.Key with a full key and returns the processes that know it.
func (r *Report) Resolve(q *Question) ([]*Process, error) {
	if err := r.CheckController(q.Controller); err != nil {
		return nil, err
	}
	field := logField.FindStringSubmatch(q.Key)
	if field != nil {
		q.Key = field[1]
	}
	if processes := r.resolveID(q); processes != nil {
		return processes, nil
	} else if field != nil {
		return nil, fmt.Errorf("no recorded reconcile has the reconcileID %q; the log may be from another run", q.Key)
	}
	all, _ := r.index(Question{Key: q.Key, Controller: q.Controller})
	if len(all) == 0 {
		return nil, fmt.Errorf("%s has no queue keys and no cached objects", r.Path)
	}
	// "a/b" is a namespace and a name if there is such an object, and otherwise a kind and a name.
	readings := []Question{*q}
	if kind, rest, ok := strings.Cut(q.Key, "/"); ok {
		readings = append(readings, *q)
		readings[1].kind, readings[1].Key = kind, rest
	}
	for _, reading := range readings {
		counts, known := r.index(reading)
		switch matches := reading.matches(counts); {
		case len(matches) > 1 && q.Key != "":
			return nil, fmt.Errorf("%q is in several namespaces; specify one of: %s", q.Key, suggest(matches, ""))
		case len(matches) > 0 && q.Reconcile > counts[matches[0]]:
			return nil, fmt.Errorf("%q has no reconcile %d; it has %d", matches[0], q.Reconcile, counts[matches[0]])
		case len(matches) > 0:
			*q = reading
			q.Key = matches[0]
			return known[q.Key], nil
		}
	}
	return nil, notFound(*q, busiestFirst(all))
}

// matches returns the names that the key can mean, busiest first.
func (q Question) matches(counts map[string]int) []string {
	inNamespace := func(name string) bool {
		return q.Namespace == "" || strings.HasPrefix(name, q.Namespace+"/") || q.Key != "" && !strings.Contains(name, "/")
	}
	for _, exact := range []string{q.Namespace + "/" + q.Key, q.Key} {
		if _, ok := counts[exact]; ok && q.Key != "" && inNamespace(exact) {
			return []string{exact}
		}
	}
	return slices.DeleteFunc(busiestFirst(counts), func(name string) bool {
		return !inNamespace(name) || q.Key != "" && !strings.HasSuffix(name, "/"+q.Key)
	})
}

func notFound(q Question, names []string) error {
	name := q.Key[strings.LastIndexByte(q.Key, '/')+1:]
	wanted := fmt.Sprintf("%q", q.Key)
	if q.Namespace != "" {
		wanted = strings.TrimPrefix(fmt.Sprintf("%s in the namespace %q", wanted, q.Namespace), `"" `)
	}
	similar := slices.ContainsFunc(names, func(known string) bool { return strings.Contains(strings.ToLower(known), strings.ToLower(name)) })
	if similar {
		return fmt.Errorf("the recording has no key or object %s. Recorded keys include: %s", wanted, suggest(names, name))
	}
	return fmt.Errorf("no queue, informer or write saw %s; if the object exists, check the informer's resource, namespace and selector. Recorded keys include: %s",
		wanted, suggest(names, name))
}

// minID is the shortest start of a reconcileID that selects a reconcile.
const minID = 8

// resolveID selects a reconcile if q.Key is its reconcileID, and returns its process.
func (r *Report) resolveID(q *Question) []*Process {
	id := strings.ToLower(strings.Trim(q.Key, `"',`))
	isID := func(text string) bool { return text == id || len(id) >= minID && strings.HasPrefix(text, id) }
	for _, p := range r.Processes {
		for i := range p.Reconciles {
			if rec := &p.Reconciles[i]; rec.ID != 0 && isID(p.Rec.Text(rec.ID)) {
				q.Key, q.Namespace, q.Controller, q.Reconcile = p.KeyName(rec.Key), "", p.Controllers[p.Keys[rec.Key].Controller].Name, int(rec.Number)
				return []*Process{p}
			}
		}
	}
	return nil
}

// suggest lists the names that contain part, or else the first names.
func suggest(names []string, part string) string {
	if similar := slices.DeleteFunc(slices.Clone(names), func(name string) bool { return !strings.Contains(strings.ToLower(name), strings.ToLower(part)) }); len(similar) > 0 {
		names = similar
	}
	if len(names) > maxSuggestions {
		names = append(names[:maxSuggestions:maxSuggestions], "…")
	}
	return explain.Safe(strings.Join(names, ", "))
}
