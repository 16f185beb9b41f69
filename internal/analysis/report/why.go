package report

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/analysis/explain"
)

// Question selects what Why explains.
type Question struct {
	// Key is a queue key, an object's key, either without its namespace, or a reconcileID. If it is empty,
	// Why explains the busiest key.
	Key        string
	Controller string // "" is all
	Reconcile  int    // the number of one reconcile; 0 is the last ones
	Last       int    // how many reconciles and ignored events to show
	Depth      int    // how many earlier reconciles to follow
}

const (
	maxCauses      = 3
	maxActions     = 15
	maxSuggestions = 8
)

// Why prints the causes of a key's reconciles, its pending requests and the events that led to nothing.
func (r *Report) Why(w io.Writer, q Question) error {
	processes, err := r.resolve(&q)
	if err != nil {
		return err
	}
	return r.each(w, processes, func(p *printer) {
		keys := p.keysNamed(q.Key, q.Controller)
		for _, k := range keys {
			p.key(k, q)
		}
		if name, _ := p.Rec.Lookup(q.Key); q.Reconcile == 0 {
			if len(keys) == 0 {
				p.object(name, q)
			}
			p.ignored(name, keys, q)
		}
	})
}

func (p *Process) keysNamed(name, controller string) (keys []analysis.KeyID) {
	for i, key := range p.Keys {
		if k := analysis.KeyID(i); k != 0 && p.KeyName(k) == name && (controller == "" || p.Controllers[key.Controller].Name == controller) {
			keys = append(keys, k)
		}
	}
	return keys
}

// names returns the keys of queues and cached objects, with their number of reconciles.
func (p *Process) names(controller string) map[string]int {
	names := map[string]int{}
	for _, c := range p.Changes[1:] {
		if c.Previous == 0 {
			names[p.Rec.Text(c.Object)] = 0
		}
	}
	for _, key := range p.Keys[1:] {
		if name := p.Rec.Text(key.Name); controller == "" || p.Controllers[key.Controller].Name == controller {
			names[name] = max(names[name], len(key.Reconciles))
		}
	}
	return names
}

// resolve replaces q.Key with a full key and returns the processes that know it.
func (r *Report) resolve(q *Question) ([]*Process, error) {
	var controllers []string
	counts, known := map[string]int{}, map[string][]*Process{}
	for _, p := range r.Processes {
		for _, c := range p.Controllers[1:] {
			if !slices.Contains(controllers, c.Name) {
				controllers = append(controllers, c.Name)
			}
		}
		for name, n := range p.names(q.Controller) {
			if counts[name] = max(counts[name], n); n >= q.Reconcile {
				known[name] = append(known[name], p)
			}
		}
	}
	if q.Controller != "" && !slices.Contains(controllers, q.Controller) {
		return nil, fmt.Errorf("no controller is named %q; recorded controllers include: %s", q.Controller, suggest(controllers, q.Controller))
	}
	if len(counts) == 0 {
		return nil, fmt.Errorf("%s has no queue keys and no cached objects", r.Path)
	}
	if _, exact := counts[q.Key]; !exact {
		names := slices.SortedFunc(maps.Keys(counts), func(a, b string) int { return cmp.Or(counts[b]-counts[a], cmp.Compare(a, b)) })
		switch matches := slices.DeleteFunc(slices.Clone(names), func(name string) bool { return !strings.HasSuffix(name, "/"+q.Key) }); {
		case q.Key == "":
			q.Key = names[0]
		case len(matches) == 1:
			q.Key = matches[0]
		case len(matches) > 1:
			return nil, fmt.Errorf("%q is in several namespaces; specify one of: %s", q.Key, suggest(matches, ""))
		default:
			return r.resolveID(q, names)
		}
	}
	if q.Reconcile > counts[q.Key] {
		return nil, fmt.Errorf("%q has no reconcile %d; it has %d", q.Key, q.Reconcile, counts[q.Key])
	}
	return known[q.Key], nil
}

func (r *Report) resolveID(q *Question, names []string) ([]*Process, error) {
	for _, p := range r.Processes {
		if keys, id := p.Search(q.Key, 1); id != 0 {
			q.Key, q.Controller, q.Reconcile = p.KeyName(keys[0]), p.Controllers[p.Keys[keys[0]].Controller].Name, int(p.Reconciles[id].Number)
			return []*Process{p}, nil
		}
	}
	return nil, fmt.Errorf("no queue or informer saw %q; if the object exists, check the informer's resource, namespace and selector. Recorded keys include: %s",
		q.Key, suggest(names, q.Key[strings.LastIndexByte(q.Key, '/')+1:]))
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

func (p *printer) key(k analysis.KeyID, q Question) {
	key := &p.Keys[k]
	if q.Reconcile > len(key.Reconciles) {
		return
	}
	p.line(0, "")
	p.triggers(0, explain.Join(explain.Safe(p.Controllers[key.Controller].Name), explain.Safe(q.Key)), key.Reconciles)
	for _, f := range p.Found {
		if f.Severity == analysis.Warning && slices.Contains(f.Affected, k) {
			p.line(1, fmt.Sprintf("%s [%s] %s", p.say("report.warning"), f.Kind, explain.Join(p.x.Finding(f).Title, explain.Safe(p.Site(f.Site)))))
		}
	}
	shown := key.Reconciles[max(0, len(key.Reconciles)-q.Last):]
	if q.Reconcile > 0 {
		shown = key.Reconciles[q.Reconcile-1:][:1]
	}
	for i, id := range shown {
		p.reconcile(id, shown[:i], q.Depth)
	}
	if pending := p.Pending(k, analysis.Latest); len(pending) > 0 && q.Reconcile == 0 {
		p.heading(p.x.WhyKey(k, analysis.Latest).Title)
		p.causes(pending)
	}
}

func (p *printer) clock(seq analysis.Seq) string { return fmt.Sprintf("+%.3fs", seconds(p.At(seq))) }

func (p *printer) reconcile(id analysis.ReconcileID, printed []analysis.ReconcileID, depth int) {
	r := &p.Reconciles[id]
	message := "report.reconcile"
	if r.End == 0 || r.Outcome == analysis.Lost {
		message += ".open"
	}
	title := p.say(message, "number", fmt.Sprint(r.Number), "at", p.clock(r.Start), "time", explain.Duration(p.Until(r.End)-p.At(r.Start)))
	if r.ID != 0 {
		title = explain.Join(title, "reconcileID "+explain.Safe(p.Rec.Text(r.ID)))
	}
	p.heading(title)
	p.causes(p.CausesOf(id))
	p.line(1, p.x.Why(id).Wait.Title)
	if from := p.Link(p.Chain(id, 1)[0]).From; !slices.Contains(printed, from) {
		p.chain(1, from, depth)
	}
	p.line(1, p.say("report.did"))
	actions := p.x.Did(id)
	p.some(2, len(actions)-1, maxActions, func(i int) { p.line(2, actions[i].String()) })
	p.line(2, actions[len(actions)-1].String())
}

func (p *printer) causes(causes []analysis.CauseID) {
	p.some(1, len(causes), maxCauses, func(i int) {
		indent := 1
		if len(causes) > 1 {
			p.line(1, p.say("report.cause", "number", explain.Count(i+1), "total", explain.Count(len(causes))))
			indent++
		}
		p.steps(indent, p.x.Cause(causes[i]))
	})
}

func (p *printer) steps(indent int, steps []explain.Step) {
	for i, s := range steps {
		p.line(indent, fmt.Sprintf("%d. %s", i+1, p.step(s)))
	}
}

func (p *printer) step(s explain.Step) string {
	if s.Confidence != analysis.Exact || s.Stage == explain.StageWrite && s.Reconcile != 0 {
		s.Title += " [" + p.x.Confidence(s.Confidence) + "]"
	}
	return explain.Join(s.Title, s.Detail)
}

// chain prints one line for the first cause of each earlier reconcile, starting with from.
func (p *printer) chain(indent int, from analysis.ReconcileID, depth int) {
	chain := p.Chain(from, depth)
	if len(chain) == 0 {
		return
	}
	p.line(indent, p.say("report.before"))
	for _, id := range chain {
		first := p.x.Cause(id)[0]
		p.line(indent+1, p.clock(first.Seq)+" "+p.step(first))
	}
	if p.Link(chain[len(chain)-1]).From != 0 {
		p.line(indent+1, p.say("report.deeper"))
	}
}

// object describes an object that is not a key of any queue, such as a child.
func (p *printer) object(name trace.ID, q Question) {
	p.heading(p.say("report.never", "key", explain.Safe(q.Key)))
	var changes []analysis.ChangeID
	for id := range p.Changes {
		if p.Changes[id].Object == name {
			changes = append(changes, analysis.ChangeID(id))
		}
	}
	if len(changes) > q.Last { // keep the creation
		changes = append(changes[:1], changes[len(changes)-q.Last:]...)
	}
	enqueued := map[analysis.ChangeID][]analysis.KeyID{}
	for _, c := range p.Causes {
		if call := &p.Calls[c.Call]; call.Object == name {
			enqueued[call.Change] = append(enqueued[call.Change], c.Key)
		}
	}
	p.heading(p.say("report.object", "key", explain.Safe(q.Key)))
	for _, id := range changes {
		step, keys := p.x.Writer(id, 0), slices.Compact(enqueued[id])
		p.line(1, p.clock(step.Seq)+" "+p.step(step))
		p.some(2, len(keys), maxTriggers, func(i int) {
			p.line(2, p.say("report.led", "key", explain.Safe(p.KeyName(keys[i])), "controller", explain.Safe(p.Controllers[p.Keys[keys[i]].Controller].Name)))
		})
		p.chain(2, step.Reconcile, q.Depth)
	}
}

// ignored prints events that enqueued nothing. Most handlers of a shared informer ignore most events, so
// it leaves out those of unrelated controllers.
func (p *printer) ignored(name trace.ID, keys []analysis.KeyID, q Question) {
	feeds := map[uint16]string{}
	for _, e := range p.Rec.Edges() {
		c := p.ControllerOf(e.To)
		if p.Controllers[c].Name == q.Controller || q.Controller == "" && (len(keys) == 0 || e.Kind != "" || p.KeyOf(c, name) != 0) {
			feeds[e.Listener] = explain.Safe(p.Controllers[c].Name)
		}
	}
	calls := p.Ignored(name, analysis.Latest, len(p.Calls))
	if q.Controller != "" || len(keys) > 0 && len(p.Controllers) > 2 && !p.report.All {
		calls = slices.DeleteFunc(calls, func(id analysis.CallID) bool { return feeds[p.Calls[id].Listener] == "" })
	}
	if len(calls) > 0 {
		p.heading(explain.Join(p.say("report.ignored"), p.count("report.total", len(calls))))
	}
	for _, id := range calls[max(0, len(calls)-q.Last):] {
		p.line(1, explain.Join(p.clock(p.Calls[id].Start), feeds[p.Calls[id].Listener]))
		p.steps(2, p.x.Ignored(id))
	}
}
