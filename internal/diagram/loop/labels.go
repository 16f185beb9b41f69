package loop

import (
	"cmp"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagram"
)

// rv returns the resourceVersion of a stored object.
func (f *frame) rv(it state.Item) int64 { return trace.Number(f.rec.Object(it.Object).RV) }

// stale reports whether the API server is known to have another version of a cached object, or none.
func (f *frame) stale(r *row, cached state.Item) bool {
	current, ok := r.server.Server.Objects.Get(cached.Key)
	return r.server.Server.Known && (!ok || f.rv(current) != f.rv(cached))
}

// objectNotes returns short facts about an object, the most important first.
func (f *frame) objectNotes(r *row, it state.Item) (notes []string) {
	meta := f.rec.Meta(it.Object)
	if meta.Deleting {
		notes = append(notes, f.say("deleting"))
	}
	afterFirstChange := len(notes) + 1
	var fields []string
	if f.simulated { // the body has one "path: value" line per field
		fields = strings.Split(strings.TrimSpace(f.rec.Object(it.Object).Body), "\n")
	}
	var owners []string
	if meta.OwnerName != 0 {
		owners = f.ownerNotes(f.rec.Text(meta.OwnerName), true)
	} else if !f.simulated && f.Analysis.LacksOwner(it.Object) {
		notes = append(notes, f.say("owner.none"))
	}
	for i, field := range fields {
		if name, ok := strings.CutPrefix(field, "ownerReferences: "); ok {
			owners, fields[i] = append(owners, f.ownerNotes(name, false)...), ""
		}
	}
	for _, change := range f.rec.Diff(f.diffs[f.rv(it)].id).Changes {
		path := strings.TrimPrefix(change.String(), "metadata.")
		if i := slices.Index(fields, path+": "+change.New); i >= 0 {
			notes, fields[i] = append(notes, draw.Plain(fields[i])), ""
		} else if path != "generation" && path != "resourceVersion" && !strings.HasPrefix(path, "deletion") {
			notes = append(notes, clean(path)+": "+f.changeText(change))
		}
	}
	at := min(afterFirstChange, len(notes))
	notes = slices.Insert(notes, at, owners...)
	unused := fields[:0]
	for _, field := range fields {
		if path, _, _ := strings.Cut(field, ": "); field != "" && f.Run.mentions(lastField(path)) {
			notes = append(notes, draw.Plain(field))
		} else if field != "" {
			unused = append(unused, draw.Plain(field))
		}
	}
	if showsGeneration := owners == nil && !f.Detail.NoGeneration && !r.external; showsGeneration && meta.Generation != 0 {
		if !f.Run.mentions("generation") && !f.Run.mentions("Generation") {
			at = len(notes)
		}
		notes = slices.Insert(notes, at, "generation "+draw.Int(meta.Generation))
	}
	return append(notes, unused...)
}

// mentions reports whether the run's story names a field. Without a story, every field matters.
func (r *Run) mentions(field string) bool { return r.Story == "" || strings.Contains(r.Story, field) }

// objectVersion returns the resourceVersion of an object, or a word for an external one.
func (f *frame) objectVersion(r *row, it state.Item) string {
	if r.external {
		return f.say("exists")
	}
	return version(f.rv(it))
}

// ownerNotes describes an owner reference. Most owners are controllers, so only the others say what they are.
func (f *frame) ownerNotes(name string, isController bool) []string {
	notes := []string{f.say("owner", "name", f.ownerName(name))}
	if !isController {
		notes = append(notes, f.say("owner.plain"))
	}
	return notes
}

// ownerName returns an owner's name as its token has it.
func (f *frame) ownerName(name string) string {
	if len(name) <= diagram.LongestName {
		return f.name(name)
	}
	keys := f.Legend().Keys()
	if i := slices.IndexFunc(keys, func(key string) bool { return path.Base(key) == name }); i >= 0 {
		return f.Legend().Label(keys[i])
	}
	return f.name(name)
}

// maxShownValue is the length in bytes of the longest recorded value that a card shows.
const maxShownValue = 16

// changeText returns a field's new value if it is recorded and short, or else says that it changed.
func (f *frame) changeText(c trace.Change) string {
	isShort := c.New != "" && len(c.New) <= maxShownValue
	switch {
	case c.Kind == "removed":
		return f.say("field.removed")
	case isShort && !f.simulated:
		return clean(c.New)
	}
	return f.say("field.changed")
}

// fieldOwner names the last writer of a field of the object with that resourceVersion: the controller's
// client method, or kubectl.
func (f *frame) fieldOwner(rv int64, path string) string {
	for diff, ok := f.diffs[rv]; ok && diff.before < rv; diff, ok = f.diffs[rv] {
		if slices.ContainsFunc(f.rec.Diff(diff.id).Changes, func(c trace.Change) bool { return c.String() == path }) {
			break
		}
		rv = diff.before
	}
	for id := range analysis.WriteID(f.writesUpTo(f.To)) {
		if w := &f.Analysis.Writes[id]; w.RV == rv && f.effect(id) != analysis.NoOp {
			sent := f.rec.Event(uint64(w.Sent))
			return method(f.rec, &sent)
		}
	}
	return "kubectl"
}

// informerStatus says why an informer is not simply watching everything, and whether that is an error.
func (f *frame) informerStatus(r *row) (status string, bad bool) {
	refl := &r.cache.Refl
	switch {
	case r.informer == 0, f.simulated && refl.State == "":
		return f.say("notRunning"), false
	case refl.Code != 0 && !refl.Open:
		return statusText(int64(refl.Code)), true
	case f.simulated && !r.cache.FIFO.Synced:
		return f.say("notSynced"), false
	case !f.System.Complete(r.informer, f.To):
		return f.say("incomplete"), true
	}
	return clean(f.rec.Components()[r.informer].Selector), false
}

// watchStatus says whether a watch is paused or lags, or returns "".
func (f *frame) watchStatus(r *row) string {
	if f.components[r.resource].paused {
		return f.say("paused")
	}
	if lag := f.components[r.resource].lag; lag > 0 {
		return f.say("lag", "t", draw.Exact(lag))
	}
	return ""
}

// controllerStatus names a problem of the whole controller, or returns "".
func (f *frame) controllerStatus(c *controller) string {
	switch {
	case f.components[c.id].looping:
		return f.say("looping")
	case f.components[c.id].terminating:
		return f.say("terminating")
	case f.hasShutDown(c):
		return f.say("shutDown")
	case !f.System.Complete(c.id, f.To):
		return f.say("incomplete")
	}
	return ""
}

// hasShutDown reports whether a recorded controller has stopped. The diagram keeps its last state.
func (f *frame) hasShutDown(c *controller) bool {
	at := uint64(f.Analysis.Controllers[f.Analysis.ControllerOf(c.id)].ShutDown())
	return !f.simulated && at != 0 && at <= f.To
}

func (h *handler) title(kind string) string {
	return clean(cmp.Or(h.Kind, "AddEventHandler")) + "(" + kind + ")"
}

// predicateName shortens "predicate.GenerationChangedPredicate" to "GenerationChanged".
func predicateName(name string) string {
	for _, noise := range [...]string{"predicate.Typed", "predicate.", "Predicate"} {
		name = cmp.Or(strings.ReplaceAll(name, noise, ""), name)
	}
	return clean(name)
}

func (f *frame) predicates(h *handler) string {
	return cmp.Or(predicateName(strings.Join(h.Predicates, ", ")), f.say("none"))
}

func (f *frame) mapping(h *handler) string {
	switch {
	case h.Kind == "For", strings.Contains(h.Mapper, "ForObject"):
		return f.say("map.own")
	case h.Kind == "Owns", strings.Contains(h.Mapper, "ForOwner"):
		return f.say("map.owner")
	case h.Mapper == "":
		return f.say("map.custom")
	case strings.HasSuffix(h.Mapper, "FromMapFunc"):
		return "MapFunc"
	}
	return clean(h.Mapper[strings.LastIndexByte(h.Mapper, '/')+1:])
}

// method returns the client method of a WriteSend, such as "Status().Update".
func method(rec *trace.Recorder, e *trace.Event) string {
	name := cmp.Or(e.Verb(), "write")
	name = strings.ToUpper(name[:1]) + name[1:]
	switch sub := rec.Text(e.Val); sub {
	case "":
		return name
	case "status":
		return "Status()." + name
	default:
		return "SubResource(" + clean(sub) + ")." + name
	}
}

func statusText(code int64) string {
	name := ""
	switch code {
	case 403:
		name = " Forbidden"
	case 404:
		name = " NotFound"
	case 409:
		name = " Conflict"
	case 410:
		name = " Gone"
	case 422:
		name = " Invalid"
	}
	return strconv.FormatInt(code, 10) + name
}

// effect returns what a write did, or InFlight if it has no response at this moment.
func (m *Moment) effect(id analysis.WriteID) (effect analysis.Effect) {
	if answered := uint64(m.Analysis.Writes[id].Answered); answered != 0 && answered <= m.To {
		effect, _ = m.Analysis.Effect(id)
	}
	return effect
}

// describeWrite returns a write's call and its outcome as far as it is known at this moment.
func (m *Moment) describeWrite(l language, id analysis.WriteID) (call, outcome string, effect analysis.Effect) {
	if id == 0 {
		return "", "", analysis.InFlight
	}
	rec, w := m.System.Recorder(), &m.Analysis.Writes[id]
	sent := rec.Event(uint64(w.Sent))
	call = method(rec, &sent) + "(" + m.label(w.Object) + ")"
	switch effect = m.effect(id); {
	case effect == analysis.InFlight:
		outcome = l.say("write.inFlight")
	case effect == analysis.NoResponse && w.Code == 0:
		outcome = l.say("write.noResponse")
	case effect == analysis.Rejected && w.Code == 409 && sent.Before == trace.VerbCreate:
		outcome = "409 AlreadyExists"
	case effect == analysis.NoOp, effect == analysis.DryRun:
		outcome = l.say("write.noop")
	case effect == analysis.Rejected, w.RV == 0:
		outcome = statusText(int64(w.Code))
	case isExternal(rec, w.Resource):
		outcome = "OK"
	case w.SentRV != 0 && w.SentRV != w.RV:
		outcome = version(w.SentRV) + " → " + version(w.RV)
	default:
		outcome = version(w.RV)
	}
	return call, outcome, effect
}

// reconcileOf returns the last reconcile of a key that has started, or an empty one.
func (m *Moment) reconcileOf(controller trace.ComponentID, key trace.ID) *analysis.Reconcile {
	a := m.Analysis
	return &a.Reconciles[a.ReconcileAt(a.KeyOf(a.ControllerOf(controller), key), analysis.Seq(m.To))]
}

// activity says what a busy worker read last, or that its read is blocked.
func (f *frame) activity(c *controller, key trace.ID) (note string, blocked bool) {
	e := f.actions[uint64(f.reconcileOf(c.id, key).Start)]
	kind := f.nameOf(f.rec.ComponentOf(e.Part))
	switch {
	case e.Op == trace.CacheWait && e.A == 0:
		return f.say("blocked", "kind", kind), true
	case isThrottled(f.rec, &e):
		return f.say("throttled"), true
	case e.Op == trace.CacheGet && e.A == 0:
		return "Get: NotFound", false
	case e.Op == trace.CacheGet:
		return "Get: " + version(e.A), false
	case e.Op == trace.Annotation:
		return clean(f.rec.Text(e.Val)), false
	case e.Op == trace.CacheList:
		return "List: " + draw.Int(e.A), false
	}
	return "", false
}

// throttled describes the requests that wait in the client's rate limiter, or returns "".
func (f *frame) throttled(c *controller) string {
	var workers []string
	var longest int64
	for _, w := range c.Workers {
		if e := f.actions[uint64(f.reconcileOf(c.id, w.Key).Start)]; w.Busy && isThrottled(f.rec, &e) {
			workers, longest = append(workers, f.name(w.Name)), max(longest, e.At+e.A-f.Now)
		}
	}
	switch len(workers) {
	case 0:
		return ""
	case 1:
		return f.say("throttled.worker", "actor", workers[0], "t", draw.Exact(longest))
	}
	return f.count("throttled.workers", len(workers))
}

// resultText returns what a ReconcileEnd returned, in Go's terms.
func resultText(e *trace.Event) string {
	switch message, _ := classifyResult(e); message {
	case "return.panic":
		return "panic"
	case "return.terminal":
		return "TerminalError"
	case "return.error":
		return "return err"
	case "return.after":
		return "RequeueAfter"
	case "return.requeue":
		return "Requeue"
	}
	return "return nil"
}

// uncached reports whether e is the simulator's record of a read from the API server.
func uncached(rec *trace.Recorder, e *trace.Event) bool {
	return e.Op == trace.Annotation && strings.HasPrefix(rec.Text(e.Val), "APIReader.")
}

// lastWords returns a note such as "priority -100" or "in 5 ms" from its first number on.
func lastWords(note string) string { return note[max(strings.IndexAny(note, "-−0123456789"), 0):] }
