package changes

import (
	"bytes"
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/analysis/evidence"
	"github.com/informerscope/informerscope/internal/live/rawjson"
)

// Each resource has its own watch, so an effect can arrive up to maxSkew before its cause.
const (
	maxSkew = 500 * time.Millisecond
	minLag  = 2 * time.Second
)

// input is an object that another one depends on, and their relation.
type input struct {
	*object
	relation, via string
}

// inputs returns the known objects that an object's Pod template uses, and its owner.
func (t *Tracker) inputs(o *object) (all []input) {
	for _, u := range o.uses {
		if used := t.objects[u.ref]; used != nil {
			all = append(all, input{used, RelationUses, u.via})
		}
	}
	if owner := t.find(o.owner); owner != nil {
		all = append(all, input{owner, RelationOwned, owner.ref.Name})
	}
	return all
}

// counts reports whether a change of an input can have effects. Only an owner's spec has.
func (in input) counts(c *Change) bool {
	return len(c.Fields) > 0 && (c.spec || in.relation == RelationUses) || c.Op == Created && in.relation == RelationUses
}

// step is an object of a cascade with its changes. Its relation is that of the next step to it.
type step struct {
	input
	writes run
}

// between returns the changes of an object in a period that match.
func (o *object) between(from, to time.Time, matches func(*Change) bool) (r run) {
	for i := range o.changes {
		if c := &o.changes[i]; !c.At.Before(from) && !c.At.After(to) && matches(c) {
			r = append(r, c)
		}
	}
	return r
}

// causes returns the steps that lead to an effect, from the first cause to the effect itself. A cause is the
// input that changed before most changes of its effect, and before at least three in four.
func (t *Tracker) causes(effect step) []step {
	steps := []step{effect}
	for len(steps) <= maxNesting {
		times := steps[0].writes.times()
		lag, most, cause := max(pace(times), minLag), (3*len(times)+3)/4-1, step{}
		for _, in := range t.inputs(steps[0].object) {
			writes := in.between(times[0].Add(-lag+maxSkew), times[len(times)-1].Add(maxSkew), in.counts)
			preceded, _ := follow(times, writes.times(), lag, maxSkew)
			inCycle := slices.ContainsFunc(steps, func(s step) bool { return s.object == in.object })
			if preceded > most && len(writes) > 1 && !inCycle {
				most, cause = preceded, step{in, writes}
			}
		}
		if cause.object == nil {
			break
		}
		steps = slices.Insert(steps, 0, cause)
	}
	return steps
}

// follow returns how many of the sorted times have one of the sorted others at most early before or late after
// them, and the longest such delay.
func follow(times, others []time.Time, early, late time.Duration) (n int, within time.Duration) {
	for _, at := range times {
		i, _ := slices.BinarySearchFunc(others, at.Add(-early), time.Time.Compare)
		if i < len(others) && others[i].Sub(at) <= late {
			n, within = n+1, max(within, others[i].Sub(at))
		}
	}
	return n, within
}

// pace returns the median time between at least two sorted times. Of two middle values it is the larger.
func pace(times []time.Time) time.Duration {
	gaps := make([]time.Duration, len(times)-1)
	for i := range gaps {
		gaps[i] = times[i+1].Sub(times[i])
	}
	slices.Sort(gaps)
	return gaps[len(gaps)/2]
}

func (r run) times() []time.Time {
	times := make([]time.Time, len(r))
	for i, c := range r {
		times[i] = c.At
	}
	slices.SortFunc(times, time.Time.Compare)
	return times
}

// writers returns the sorted names of those who made at least a quarter of the changes, or else of the busiest
// writer. The unknown writer counts only if there is no other.
func (r run) writers() (names []string) {
	counts := map[string]int{}
	for _, c := range r {
		counts[c.Writer]++
	}
	delete(counts, "")
	for i, c := range top(counts, maxPaths) {
		if i == 0 || 4*c.N >= len(r) {
			names = append(names, c.Name)
		}
	}
	if slices.Sort(names); names == nil {
		return []string{""}
	}
	return names
}

// servedPod returns the name of a Pod that Endpoints or an EndpointSlice list, or "". That shows what their
// Service selects, even if the Service never changes.
func servedPod(state Object) string {
	if state.Kind != "Endpoints" && state.Kind != "EndpointSlice" {
		return ""
	}
	_, target, _ := bytes.Cut(state.json, []byte(`"targetRef":{`))
	_, target, _ = bytes.Cut(target, []byte(`"name":"`))
	target, _, _ = bytes.Cut(target, []byte(`"`))
	return clip(string(target), maxName)
}

// graph holds the relations that lead from an object to its effects.
type graph struct {
	*Tracker
	dependents, endpoints map[*object][]*object
	kin                   map[kin][]*object
	series                []*series
}

func (t *Tracker) graph(all []*series) *graph {
	g := &graph{t, map[*object][]*object{}, map[*object][]*object{}, map[kin][]*object{}, all}
	for e := t.recent.Back(); e != nil; e = e.Prev() {
		o := e.Value.(*object)
		owner, pod := t.find(o.owner), t.objects[Ref{Kind: "Pod", Namespace: o.ref.Namespace, Name: o.serves}]
		g.dependents[owner], g.endpoints[pod] = append(g.dependents[owner], o), append(g.endpoints[pod], o)
		if o.prefix != "" {
			g.kin[o.kin()] = append(g.kin[o.kin()], o)
		}
	}
	return g
}

// chain builds the cascade of one finding.
type chain struct {
	*graph
	f        *Finding
	from, to time.Time
	lag      time.Duration
	times    []time.Time // of the changes that the next link must follow
	first    []time.Time // those of the first link
	seen     map[*object]bool
}

// trace fills in the cascade of a finding. If seek is set, it also looks for what precedes the finding.
func (g *graph) trace(f *Finding, seek bool) {
	o := g.objects[f.at()]
	if o == nil || f.Rate == 0 {
		return
	}
	period := time.Duration(float64(time.Second) / f.Rate)
	c := chain{graph: g, f: f, from: f.First.Add(-maxSkew), to: f.Last.Add(max(period, minLag)), lag: min(max(period/2, minLag), maxReaction), seen: map[*object]bool{}}
	last := c.addCauses(o)
	if len(f.Cascade) == 0 {
		return
	}
	if seek && isStatus(f.path()) { // a status can report on the dependents, so they can be its cause
		c.addPreceding()
	} else if seek && (f.Kind == KindLoop || f.Kind == KindFight) {
		last = c.addSharers(o)
	}
	last = c.addScaleTarget(last)
	owned := c.below(last, func(o *object) []*object { return g.dependents[o] }, maxNesting)
	owner := last[0].ref.Name
	if len(last) > 1 {
		owner = last[0].prefix + "*"
	}
	if c.addGroup(owned, Link{Relation: RelationOwned, Via: owner}) {
		last = append(last, owned...)
	}
	if endpoints := c.below(last, func(o *object) []*object { return g.endpoints[o] }, 1); len(endpoints) > 0 {
		c.addGroup(endpoints, Link{Relation: RelationSelected, Via: cmp.Or(endpoints[0].owner.Name, endpoints[0].ref.Name)})
	}
	if f.Variant == variantDeleting {
		f.Cascade[0].Relation, f.Cascade[0].Via = RelationOwned, f.Object.Name
		f.Cascade = slices.Insert(f.Cascade, 0, Link{Object: f.Object, Change: variantDeleting, Path: f.Paths[0]})
	} else if seek && !isStatus(f.path()) && f.NamedBy == nil && f.Variant != variantCollision {
		c.addPreceding()
	}
	if len(f.Cascade) == 1 {
		f.Cascade = nil
	}
}

// addCauses adds the links up to the object in which a rule found the problem, and returns the last link's objects.
func (c *chain) addCauses(o *object) []*object {
	f := c.f
	switch {
	case f.Kind == KindRollout:
		var relation input
		for _, s := range f.steps {
			c.addStep(s, Link{Relation: relation.relation, Via: relation.via})
			relation = s.input
		}
	case strings.HasSuffix(cmp.Or(f.Harmed, f.Object).Name, "*"):
		var link Link
		if owner := c.find(o.owner); f.Variant == variantCollision && owner != nil && len(owner.writesOf(collisionPath, c.from, f.Last)) > 1 {
			c.addStep(step{input{object: owner}, owner.writesOf(collisionPath, c.from, f.Last)}, Link{Path: collisionPath})
			link = Link{Relation: RelationOwned, Via: owner.ref.Name}
		}
		if !c.addGroup(c.kin[o.kin()], link) {
			f.Cascade = nil
		}
		return slices.Clone(c.kin[o.kin()])
	case f.Kind == KindRecreate:
		c.addGroup([]*object{o}, Link{})
	default:
		if writes := o.writesOf(f.Paths[0], f.First, f.Last); len(writes) > 1 {
			c.addStep(step{input{object: o}, writes}, Link{Path: f.Paths[0]})
		}
	}
	return []*object{o}
}

// addScaleTarget adds the workload that an autoscaler scales, if its replicas follow, and returns the last link's objects.
func (c *chain) addScaleTarget(last []*object) []*object {
	ref := rawjson.Lookup(last[0].state.json, "spec", "scaleTargetRef")
	group := Type{APIVersion: cmp.Or(name(ref, "apiVersion"), "apps/v1")}.Group()
	target := c.objects[Ref{group, cmp.Or(name(ref, "kind"), "Deployment"), last[0].ref.Namespace, name(ref, "name")}]
	if target == nil {
		return last
	}
	writes := target.between(c.from, c.to, func(change *Change) bool { return change.lead == "spec.replicas" })
	if !c.follows(writes) {
		return last
	}
	c.addStep(step{input{object: target}, writes}, Link{Relation: RelationScaled, Via: last[0].ref.Name})
	return []*object{target}
}

// below returns the objects that some steps of a relation lead to, the nearest first. It skips those that the
// chain has seen, which ends a cycle of owners.
func (c *chain) below(level []*object, related func(*object) []*object, steps int) (all []*object) {
	for range steps {
		start := len(all)
		for _, o := range level {
			for _, next := range related(o) {
				if !c.seen[next] {
					c.seen[next], all = true, append(all, next)
				}
			}
		}
		level = all[start:]
	}
	return all
}

// follows reports whether changes follow at least half of those of the last link.
func (c *chain) follows(writes run) bool {
	n, _ := follow(c.times, writes.times(), maxSkew, c.lag)
	return n > 1 && 2*n >= len(c.times)
}

func (c *chain) addStep(s step, l Link) {
	lead := s.writes.describe()
	l.Object, l.ObjectID, l.Path, l.Change = s.ref, s.id, cmp.Or(l.Path, lead.Paths[0]), lead.Variant
	if other := l.Path != lead.Paths[0]; l.Relation == "" && (c.f.Kind == KindFight || (other || l.Change == patternNames[progress]) && undone(s.samplesOf(l.Path)) > 1) {
		l.Change = patternNames[cycle]
	} else if other {
		l.Change = patternNames[progress]
	}
	c.add(l, s.writes, []*object{s.object}, c.lag*2)
	if c.times = s.writes.times(); c.first == nil {
		c.first = c.times
	}
}

// addGroup adds those of some objects that changed as one link, if they follow the last link or are the first.
func (c *chain) addGroup(objects []*object, l Link) bool {
	var writes, creations run
	var members []*object
	for _, o := range objects {
		own := o.between(c.from, c.to, func(*Change) bool { return true })
		if len(own) == 0 {
			continue
		}
		i := slices.IndexFunc(l.Group, func(kind Count) bool { return kind.Name == o.ref.Kind })
		if i < 0 {
			l.Group = append(l.Group, Count{o.ref.Kind, 1})
		} else {
			l.Group[i].N++
		}
		writes, members = append(writes, own...), append(members, o)
		if o.owner.kind() == members[0].owner.kind() { // the others have another creator
			creations = append(creations, o.between(c.from, c.to, func(change *Change) bool { return change.Op == Created })...)
		}
	}
	if len(writes) == 0 || l.Relation != "" && !c.follows(writes) {
		return false
	}
	busiest := slices.MinFunc(members, compareBusy)
	if l.Object, l.ObjectID = busiest.ref, busiest.id; len(members) == 1 {
		l.Group = nil
	}
	created, deleted := count(writes, func(c *Change) bool { return c.Op == Created }), count(writes, func(c *Change) bool { return c.Op == Deleted })
	own := slices.Contains(members, c.objects[c.f.anchor])
	switch l.Change = "updated"; {
	case own && c.f.Kind == KindPile:
		l.Change = "created"
	case own && c.f.Variant == variantEvicted:
		l.Change = variantEvicted
	case (!own || c.f.Kind == "") && created >= minRepeats && 5*deleted < 2*created: // a rollout deletes Pods, but keeps ReplicaSets
		l.Change = "added"
	case deleted > 1:
		l.Change = "replaced"
	}
	if len(creations) > 0 {
		l.Writer, l.Others = creations.writers()[0], len(creations.writers())-1
	}
	c.add(l, writes, members, c.lag)
	if own {
		c.times, c.first = creations.times(), creations.times()
	}
	return true
}

// add completes a link and appends it.
func (c *chain) add(l Link, writes run, members []*object, lag time.Duration) {
	writers, times := writes.writers(), writes.times()
	if l.Path != "" && len(writers) > 1 {
		l.Opponent = writers[1]
	}
	l.Writer, l.Count = cmp.Or(l.Writer, writers[0]), len(writes)
	if l.Relation == "" && c.f.Kind != KindPile {
		l.setWriters(c.f)
	}
	if l.Writer == controllerManager || l.Opponent == controllerManager {
		l.Controller = controllerOf(members[0].ref, members[0].owner, l.Path)
		if l.Change == variantEvicted {
			l.Controller = c.f.Controller
		}
	}
	followed, within := follow(c.times, times, maxSkew, lag)
	l.Followed, l.Of, l.Within = followed, len(c.times), within.Seconds()
	trimmed := slices.ContainsFunc(members, func(o *object) bool { return o.total > len(o.changes) && o.changes[0].At.After(c.f.First) })
	l.Recent = len(c.f.Cascade) == 0 && trimmed || len(c.f.Cascade) > 0 && c.f.Cascade[0].Recent
	apart := times[len(times)-1].Sub(times[0]) / (maxTimes - 1)
	for _, at := range times {
		if len(l.Times) == 0 || at.Sub(l.Times[len(l.Times)-1]) > apart {
			l.Times = append(l.Times, at)
		}
	}
	for _, o := range members {
		c.seen[o], c.f.members = true, append(c.f.members, member{o.ref, len(c.f.Cascade) > 0})
	}
	c.f.Cascade = append(c.f.Cascade, l)
}

const controllerManager = "kube-controller-manager"

// controllerOf returns the controller in kube-controller-manager that writes a field, or an object if path is
// "". It returns "" if they do not tell.
func controllerOf(object, owner Ref, path string) string {
	switch {
	case object.Kind == "Endpoints" || object.Kind == "EndpointSlice":
		return object.Kind
	case isStatus(path) && (object.Group == "apps" || object.Group == "batch"):
		return object.Kind
	case owner.Group == "apps" || owner.Group == "batch":
		return owner.Kind
	case path == "spec.replicas":
		return "HorizontalPodAutoscaler"
	}
	return ""
}

// traceAll gives findings their cascades, and moves effects below their causes.
func (t *Tracker) traceAll(hits []Finding, all []*series) []Finding {
	var g *graph
	for i := range hits {
		f := &hits[i]
		if t.addSuspects(f); slices.Contains(f.Writers, controllerManager) {
			f.Controller = cmp.Or(evictingControllers[f.Reason], controllerOf(cmp.Or(f.Harmed, f.Object), t.ownerOf(f.at()), f.path()))
		}
		if f.role() == roleActs && (f.Harmed.Kind == "" || f.Kind == KindRollout) && slices.ContainsFunc(f.Writers, isProgram) {
			f.Owner = cmp.Or(t.objects[f.Object], t.objects[f.at()], &object{}).owner
		}
	}
	t.joinDeleted(hits)
	for i := range hits {
		f := &hits[i]
		if f.Kind == "" || f.Kind == KindStuck {
			continue
		}
		if g == nil {
			g = t.graph(all)
		}
		// A note gets no cascade if it has ended, or if it can be polling.
		minor := f.Ended || f.Kind == KindLoop && isStatus(f.path()) && f.steady == routine
		if f.Severity == evidence.Warning || f.Kind == KindRollout || !minor {
			g.trace(f, i < maxSought)
		}
		if f.starts = g.startsOf(f); i < maxSought {
			g.addDriver(f)
		}
	}
	return t.adoptSymptoms(hits)
}

func (t *Tracker) ownerOf(ref Ref) Ref {
	if o := t.objects[ref]; o != nil {
		return o.owner
	}
	return Ref{}
}
