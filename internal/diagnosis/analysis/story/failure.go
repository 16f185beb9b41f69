package story

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
)

// Failure is the story of a test that failed or did not end. It goes back from the assertion to the object that the
// test was reading, to the last write to that object, and to the lines that led to it.
type Failure struct {
	Message []string // the lines of the assertion's message
	Gist    []string // those of them that say what differs
	Facts   []Fact   // the test's last step, the last write, and what followed
	// Stories has the brief stories of the test's objects. The first Main of them are the object that it was reading,
	// and the reconciled object if that is another.
	Stories []*Story
	Main    int

	Reconcile  Reconcile        // whose lines are shown; zero for those of a function that the test called
	Write      analysis.WriteID // the last one to the object by the code under test, the first of a helper, or 0
	Lines      *Lines           // nil if no code is known to have run
	LinesTitle string
	Moment     Moment // zero without reconciles

	// HasReconciles says that the code under test runs in reconciles. If not, the test calls its functions.
	HasReconciles bool
	// ChecksResult says that the test read no object after it had called such a function.
	ChecksResult bool
}

// inquiry is one Failure while it is put together.
type inquiry struct {
	*Teller
	*Failure
	test Test
	a    *analysis.Analysis
	x    *explain.Explainer
	acts []act
	end  analysis.Seq // the last event before the failure
}

// Failure explains the end of a test.
func (t *Teller) Failure(test Test) *Failure {
	a := test.Process
	q := &inquiry{Teller: t, Failure: &Failure{Stories: t.Touched(test)}, test: test, a: a, x: explain.New(a, t.lang),
		acts: t.acts(test), end: a.SeqAt(test.Until() - a.Offset)}
	q.Message = messageLines(test.Message)
	q.Gist = gist(q.Message)
	q.explain()
	if q.Failure.Lines != nil {
		q.Failure.Lines.explainsTest = true
		q.Failure.Lines.ofHelper = !q.HasReconciles
	}
	return q.Failure
}

func (q *inquiry) explain() {
	last := q.lastAct(func(x act) bool { return x.own })
	if last.seq == 0 && q.test.Bad() && q.lastAct(func(x act) bool { return x.call != 0 }).seq != 0 {
		last = q.lastAct(func(act) bool { return true }) // a subtest checks what its parent reconciled
	}
	if last.seq == 0 { // its parents can have set up anything
		q.showHelper(last)
		return
	}
	q.HasReconciles = slices.ContainsFunc(q.Stories, func(s *Story) bool { return s.Last.Process != nil })
	q.ChecksResult = !q.HasReconciles && q.test.Panic == nil && q.callerOf(last).Line != 0
	if writes := q.writesOfCall(last); q.ChecksResult && len(writes) > 0 {
		q.explainCall(writes)
		return
	}
	q.describeAct(last)
	subject := last.object
	if q.Write = q.lastWriteTo(last); q.Write != 0 {
		subject = q.objectOfWrite(q.Write)
	}
	if q.objects[subject] != nil && len(q.objects[subject][0].latest) > 0 { // otherwise the facts say all that is known
		q.promote(subject)
	}
	if q.HasReconciles || q.a.Writes[q.Write].Reconcile != 0 {
		latest := q.latestReconcile(last)
		q.explainReconcile(last, latest)
		q.Moment = q.moment(latest)
	} else {
		q.explainHelper(last)
	}
}

func (q *inquiry) add(topic, kind, words string) {
	q.Facts = append(q.Facts, Fact{Topic: topic, Label: q.say("topic." + topic), Kind: kind, Text: words})
}

func (q *inquiry) lastAct(match func(act) bool) act {
	for _, x := range slices.Backward(q.acts) {
		if match(x) {
			return x
		}
	}
	return act{}
}

func (q *inquiry) objectOfWrite(id analysis.WriteID) Object {
	return objectOf(q.a, q.a.Writes[id].Resource, q.a.Rec.Text(q.a.Writes[id].Object))
}

func (q *inquiry) describeAct(x act) {
	switch {
	case x.read != nil:
		q.add("step", "read", q.x.Request(x.read).String())
	case x.write != 0:
		q.add("step", "write", q.x.Write(x.write).String())
	default:
		q.add("step", "call", explain.Join("Reconcile "+explain.Safe(x.object.Key), explain.Safe(q.a.Site(q.a.Causes[q.a.FirstCause(x.call)].Site))))
	}
}

// isUnderTest reports whether the code under test made a write, and not the test.
func (q *inquiry) isUnderTest(w *analysis.Write) bool {
	return !q.a.ByTest(w) || !q.HasReconciles && q.a.ByHelper(w)
}

// lastWriteTo returns the last write of the code under test to the object of an act, or to any object of a List. It
// passes over writes that changed nothing, unless there is no other since the test's own last write.
func (q *inquiry) lastWriteTo(x act) (noOp analysis.WriteID) {
	since := q.a.Offset + q.a.At(analysis.Seq(q.test.Begin))
	if q.objects[x.object] != nil { // an earlier test can have left it on purpose
		since = q.BriefIn(q.test, x.object).Since
	}
	for id := analysis.WriteID(len(q.a.Writes) - 1); id > 0 && q.a.Offset+q.a.At(q.a.Writes[id].Sent) >= since; id-- {
		w, o := &q.a.Writes[id], q.objectOfWrite(id)
		if x.read != nil && x.read.List && strings.HasPrefix(o.Key, x.object.Key) {
			o.Key = x.object.Key
		}
		switch {
		case w.Sent > q.end, o != x.object, !q.isUnderTest(w):
		case q.a.IsNoOp(id), w.Code == analysis.StatusConflict:
			noOp = max(noOp, id)
		case w.Sent < q.lastEdit().seq && q.lastEdit().seq < q.a.Writes[noOp].Sent:
			return noOp
		default:
			return id
		}
	}
	return noOp
}

// lastEdit returns the test's own last write.
func (q *inquiry) lastEdit() act {
	return q.lastAct(func(x act) bool {
		return x.write != 0 && !q.isUnderTest(&q.a.Writes[x.write]) && !q.a.Writes[x.write].Failed()
	})
}

// promote makes an object the next of the main stories.
func (q *inquiry) promote(o Object) {
	isIt := func(s *Story) bool { return s.Object == o }
	if q.objects[o] != nil && !slices.ContainsFunc(q.Stories[:q.Main], isIt) {
		q.Stories = slices.Insert(slices.DeleteFunc(q.Stories, isIt), q.Main, q.BriefIn(q.test, o))
		q.Main++
	}
}

func (q *inquiry) describeWrite() {
	if q.Write == 0 {
		q.add("write", "none", q.say("write.none"))
		return
	}
	q.add("write", "last", q.withPaths(q.x.WriteBy(q.Write), q.Write))
}

// withPaths returns the text of a write with the fields that it changed.
func (q *inquiry) withPaths(action explain.Action, id analysis.WriteID) string {
	if w := &q.a.Writes[id]; w.ObservedChange() == 0 {
		action.Detail = explain.Join(action.Detail, q.x.List(changedPaths(q.a, id, q.x.Field), maxWrites))
	}
	return action.String()
}

// latestReconcile returns the last reconcile of the key that wrote the object, or else of the most likely key.
func (q *inquiry) latestReconcile(last act) Reconcile {
	// The last write to a listed kind can be that of another object than the one that the test has edited since.
	isList := last.read != nil && last.read.List
	if edit := q.lastEdit(); isList && edit.seq > q.a.Writes[q.Write].Sent {
		if r := q.lastReconcileBy(q.a.KeyOfWrite(q.Write), edit.object); q.a.Reconciles[r.ID].Start > edit.seq {
			q.promote(edit.object)
			return r
		}
	}
	if k := q.a.KeyOfWrite(q.Write); k != 0 && last.call == 0 && !q.a.Controllers[q.a.Keys[k].Controller].Direct {
		q.promote(q.ObjectOfKey(q.a, k))
		if r := q.lastReconcileBy(k, q.ObjectOfKey(q.a, k)); r.ID != 0 && r.key().Controller != q.a.Keys[k].Controller {
			return r // after a restart
		}
		return Reconcile{q.a, q.a.ReconcileAt(k, q.end)}
	}
	if call := q.lastAct(func(x act) bool { return x.call != 0 }); call.call != 0 {
		q.promote(call.object)
		return Reconcile{q.a, call.call}
	}
	for _, s := range q.Stories {
		if s.Last.Process != nil {
			q.promote(s.Object)
			return s.Last
		}
	}
	return Reconcile{q.a, q.a.Writes[q.Write].Reconcile}
}

// lastReconcileBy returns the last reconcile of an object by any instance of a key's controller. Its ID can be 0.
func (q *inquiry) lastReconcileBy(k analysis.KeyID, o Object) Reconcile {
	first := func(k analysis.KeyID) analysis.ControllerID { return q.a.Controllers[q.a.Keys[k].Controller].First }
	last := Reconcile{Process: q.a}
	for _, other := range q.Keys(o, q.a) {
		if first(other) == first(k) {
			last.ID = max(last.ID, q.a.ReconcileAt(other, q.end))
		}
	}
	return last
}

func (q *inquiry) explainReconcile(last act, latest Reconcile) {
	w, edit := &q.a.Writes[q.Write], q.lastEdit()
	r, writer := &latest.Process.Reconciles[latest.ID], Reconcile{q.a, w.Reconcile}
	checksResult := last.call != 0 // the test has not looked at any object since the call
	if !checksResult || q.Write != 0 {
		q.describeWrite()
	}
	wasLeftOut := w.Failed() && writer != latest
	isAnswered := w.Sent > edit.seq && w.Reconcile != 0 && !wasLeftOut && !q.wasReplaced()
	ranSince := latest.Process.Offset+latest.Process.Until(r.End) >= q.a.Offset+q.a.At(edit.seq)
	if edit.seq > w.Sent && !checksResult && edit.seq != last.seq {
		action := q.x.Write(edit.write)
		q.add("since", "edit", explain.Join(q.say("since.edit", "write", action.Title), action.Site))
	}
	switch {
	case q.a.Writes[last.write].Failed(): // the test failed at its own write, and not for a reconcile's lines
	case !ranSince && !r.Errored():
		q.add("result", "none", q.say("since.nothing"))
		return
	case isAnswered && !checksResult && q.acceptedError(latest):
		q.describeResult(latest)
		q.showWrite(writer, q.resultLines(writer))
	case r.Errored(), checksResult:
		q.showResult(latest, q.resultLines(latest))
		q.Failure.Lines.lacksWrite = !r.Errored() && !latest.wrote()
		if failed := latest.Process.FailedWrite(latest.ID); failed != 0 {
			q.markWrite(q.Failure.Lines, latest.Process, failed)
		}
	case isAnswered:
		q.showWrite(writer, q.resultLines(writer))
		if latest.key() == writer.key() {
			q.Failure.Lines.latest = latest
		}
	default: // the expected write is missing, so a reconcile that made one is worth a comparison
		if w.Reconcile == 0 || writer == latest {
			writer = Reconcile{}
		}
		q.showResult(latest, q.Teller.Lines(latest, writer))
		q.Failure.Lines.lacksWrite, q.Failure.Lines.kind = true, q.a.ObjectKind(last.resource)
	}
}

// wasReplaced reports whether the object of the last write was deleted or created again afterwards.
func (q *inquiry) wasReplaced() bool {
	w := &q.a.Writes[q.Write]
	for id := q.a.ChangeAfter(w.Sent); id < q.a.ChangeAfter(q.end); id++ {
		c := &q.a.Changes[id]
		if c.Type == analysis.Updated || c.Initial || q.a.TargetOf(c) != w.Target() {
			continue
		}
		if writer, _ := q.a.Writer(id); writer == 0 || writer > q.Write {
			return true
		}
	}
	return false
}

// acceptedError reports whether a direct call made the last write and returned an error that the test's message does
// not quote. A test that goes on to read the object has usually expected that error.
func (q *inquiry) acceptedError(r Reconcile) bool {
	its, w := &r.Process.Reconciles[r.ID], &q.a.Writes[q.Write]
	returnedError := r.Process.IsDirect(r.ID) && its.Errored() && its.Outcome != analysis.Panicked
	wrote := w.Reconcile == r.ID && r.Process.FailedWrite(r.ID) == 0
	return returnedError && wrote && !strings.Contains(q.test.Message, r.Process.Rec.Text(its.Error))
}

func (q *inquiry) describeResult(r Reconcile) {
	who := q.say("reconcile", "number", number(int64(r.Process.Reconciles[r.ID].Number)))
	q.add("result", "last", explain.Join(who, explain.New(r.Process, q.lang).Outcome(r.ID), q.returnedAt(r)))
}

func (q *inquiry) showResult(r Reconcile, lines *Lines) {
	q.describeResult(r)
	q.Reconcile, q.Failure.Lines, q.LinesTitle = r, lines, q.say("lines.result")
}

func (q *inquiry) showWrite(r Reconcile, lines *Lines) {
	lines.Marks = nil
	lines.writer, lines.latest, lines.kind = r, r, q.a.ObjectKind(q.a.Writes[q.Write].Resource)
	q.markWrite(lines, q.a, q.Write)
	if len(lines.Marks) > 0 {
		lines.write = lines.Marks[0]
	}
	const maxTraced = 2 // with more fields, it is unclear which one the test checks
	if paths := changedPaths(q.a, q.Write, trace.Change.String); len(paths) <= maxTraced {
		for _, path := range paths {
			field, _, _ := strings.Cut(path, "=")
			lines.changed = append(lines.changed, field)
		}
	}
	q.Reconcile, q.Failure.Lines, q.LinesTitle = r, lines, q.say("lines.write")
}
