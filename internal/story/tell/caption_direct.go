package tell

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

const (
	mostCalls = 3 // that one caption describes
	mostNamed = 4 // keys or entries in one sentence
)

// directCaption describes the calls of a lone structure: the last in full, and earlier ones by their first
// sentence or by their number. It returns "" if the step has no call.
func (t Teller) directCaption(m Moment) string {
	if m.State.Structure.Name == "" {
		return ""
	}
	var calls [][]trace.Event
	events, start := m.Line.PartEvents(m.Step, m.Part), -1
	for i, e := range events {
		switch {
		case e.Op == trace.Structure:
			return t.op(m, e)
		case e.Op == trace.DirectCall:
			start = i
		case e.Op == trace.DirectReturn && start >= 0:
			calls = append(calls, events[start:i+1])
		}
	}
	if last := len(calls) - 1; last >= mostCalls {
		return t.joined([]string{t.directCall(m, calls[last]), t.countCalls(m.State, calls[:last])})
	}
	var said []string
	for i, call := range calls {
		if call[0].After == trace.Resumed {
			said = append(said, t.Say("direct.wakes"))
		}
		sentences := t.directCall(m, call)
		if i < len(calls)-1 {
			sentences, _, _ = strings.Cut(strings.TrimPrefix(sentences, "**"), "**")
		}
		said = append(said, sentences)
	}
	return strings.Join(said, t.Say("play.between"))
}

// countCalls says how often a step has called each method before its last call.
func (t Teller) countCalls(s *state.State, calls [][]trace.Event) string {
	var methods []string
	counts := map[string]int{}
	for _, call := range calls {
		method := Name(s.Text(call[0].Val))
		if counts[method] == 0 {
			methods = append(methods, method)
		}
		counts[method]++
	}
	for i, method := range methods {
		methods[i] = t.Say("direct.times", "method", method, "n", strconv.Itoa(counts[method]))
	}
	return t.Say("direct.earlier", "calls", strings.Join(methods, t.Say("direct.comma")))
}

// directCall describes the events from a DirectCall to its DirectReturn.
func (t Teller) directCall(m Moment, events []trace.Event) string {
	s, rec := m.State, m.State.Recorder()
	call, end := &events[0], &events[len(events)-1]
	for _, e := range events {
		switch e.Op {
		case trace.IndexLookup, trace.IndexDeclare:
			return t.op(m, e)
		case trace.Crash:
			return t.Say("direct.panic", "method", Name(s.Text(call.Val)))
		}
	}
	method, outcome := Name(s.Text(call.Val)), Name(s.Text(end.Val))
	x := effectsOf(m, events)
	var returned []string
	for _, ref := range rec.Refs(end) {
		returned = append(returned, m.versioned(m.argument(ref.Key), ref))
	}
	subject := slices.Concat(rec.Refs(call), rec.Refs(end), []trace.Ref{{}})[0]
	key := m.argument(subject.Key) // a structure's methods take and return whole keys
	values := []string{"method", method, "outcome", outcome, "type", x.deltaType, "returned", t.codeNames(returned),
		"key", inCode(key), "object", inCode(m.versioned(key, subject)),
		"queued", t.codeNames(x.queued), "deleted", t.codeNames(x.deleted), "skipped", t.codeNames(x.skipped),
		"left", t.codeNames(x.left), "joined", t.codeNames(x.joined), "count", strconv.FormatInt(s.FIFO.Left, 10)}
	if outcome == string(state.OutcomeOK) && x.queued == nil {
		outcome = "empty"
	}
	if method == "HasSynced" && !s.FIFO.Populated {
		outcome = "unpopulated"
	}
	name := "direct." + s.Structure.Name + "." + strings.TrimSuffix(method, "ByKey")
	said := ""
	for _, message := range []string{name + "." + outcome, name, "op.call"} {
		if said = t.Say(message, values...); said != message {
			break
		}
	}
	for _, detail := range x.details(&s.Structure, method) {
		said += t.Say("play.between") + t.Say("direct."+detail, values...)
	}
	// A Replace that finds known objects stands for a relist, and its figure has no count.
	if x.counts && len(m.Line.At(m.Line.First()).Store.Items) == 0 {
		said += t.Say("play.between") + t.Say("direct.count", values...)
	}
	return said
}

// callEffects summarises the events of a direct call.
type callEffects struct {
	queued, deleted, skipped []string    // keys
	left, joined             []string    // index entries
	deltaType                string      // of queued
	push                     trace.Event // the last one
	write                    trace.Op    // the last StorePut or StoreDel
	counts                   bool        // the call has changed initialPopulationCount
}

func effectsOf(m Moment, events []trace.Event) (x callEffects) {
	s := m.State
	for _, e := range events {
		switch e.Op {
		case trace.FIFOPush:
			x.push = e
			if e.Type() == trace.DeltaDeleted {
				x.deleted = append(x.deleted, m.argument(e.Key))
			} else {
				x.queued = append(x.queued, m.argument(e.Key))
				x.deltaType, _ = e.TypeName()
			}
		case trace.FIFOInit: // a first Add also sets populated, but leaves the count at 0
			x.counts = e.Left() > 0 || s.Text(events[0].Val) == "Pop"
		case trace.FIFOSkip:
			x.skipped = append(x.skipped, m.argument(e.Key))
		case trace.StorePut, trace.StoreDel:
			x.write = e.Op
		case trace.IndexDel:
			x.left = append(x.left, entryName(s.Text(e.Val)))
		case trace.IndexAdd:
			x.joined = append(x.joined, entryName(s.Text(e.Val)))
		}
	}
	return x
}

// details returns the messages that follow the method's own.
func (x *callEffects) details(structure *state.Structure, method string) (messages []string) {
	add := func(message string, applies bool) {
		if applies {
			messages = append(messages, message)
		}
	}
	switch method {
	case "Add", "Update", "Delete":
		how := string(x.push.Case())
		add(how, how != "")
		add("joins", how == "" && x.push.Op != trace.None)
		add("left", x.left != nil)
		add("joined", x.joined != nil)
	case "Replace":
		add("tombstones", x.deleted != nil)
		add("unknown", structure.Name == state.LoneFIFO && !structure.KnownObjects)
	case "Resync":
		add("skipped", x.skipped != nil)
	case "Pop":
		add("stored", x.write == trace.StorePut)
		add("removed", x.write == trace.StoreDel)
	}
	return messages
}

// codeNames lists the first labels, and counts the others.
func (t Teller) codeNames(names []string) string {
	var first []string
	for _, name := range names[:min(len(names), mostNamed)] {
		first = append(first, inCode(name))
	}
	list := strings.Join(first, t.Say("direct.comma"))
	switch {
	case len(names) == 0:
		return t.Say("direct.none")
	case len(names) > mostNamed:
		return t.Say("direct.more", "names", list, "n", strconv.Itoa(len(names)-mostNamed))
	}
	return list
}
