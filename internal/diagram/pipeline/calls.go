package pipeline

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
)

// callTexts returns the calls, oldest first. idle is true if the step did nothing but wait.
func (d footerParts) callTexts() (texts []string, idle bool) {
	list, idle := d.calls()
	return d.summarise(list), idle
}

// call is an entry of the footer's list of calls. A Done, a Forget or an ignored call leaves nothing else to see.
type call struct {
	text string
	who  string // the worker that called, where there are several
	n    int    // how often, one after the other
	op   trace.Op
}

// calls are what the step called, oldest first; idle reports that it did nothing but wait.
func (d footerParts) calls() (list []call, idle bool) {
	if d.Prev == nil {
		return nil, false
	}
	events := d.events
	if d.s.Channels.On {
		events = callerEvents(events)
	}
	at, idle := d.began(), true
	adds := trace.ID(0) // by the delay heap, which says so itself
	put := func(e trace.Event, text string) {
		if passed := e.At - at; passed >= 1e6 {
			list = append(list, call{text: d.say("stage.told.time", "t", d.timePassed(passed))})
		}
		at = e.At
		who := d.caller(e)
		if n := len(list); n > 0 && list[n-1].text == text && list[n-1].who == who {
			list[n-1].n++
			return
		}
		list = append(list, call{text, who, 1, e.Op})
	}
	var of entryCall
	add := func(e trace.Event, name string) { put(e, of.told(d.description, e, d.call(e, name))) }
	heard := map[int64]bool{} // the versions of the API server that came in this step
	for _, e := range events {
		heard[e.RV()] = heard[e.RV()] || e.Op == trace.ReflEvent
	}
	link := d.Prev.Server.Link
	var limited trace.Event // a failure was counted, and the key is on no heap yet
	isResyncTold := false
	for _, e := range events {
		isResyncTold = isResyncTold && e.Op != trace.Step
		if of.heard(d.description, e) {
			idle = false
			continue
		}
		name := callNames[e.Op]
		listFailed := e.Op == trace.ReflListed && e.Code() > 0
		if n := len(list); listFailed && n > 0 && list[n-1].op == trace.ReflList {
			last := list[n-1] // is refused
			if list = list[:n-1]; last.n > 1 {
				last.n--
				list = append(list, last)
			}
			add(e, "list.failed")
		}
		heap := e.Op.Group() == trace.GroupHeap
		if limited.Op != trace.None && heap && name != "" {
			name += ".limited"
		} else if limited.Op != trace.None {
			add(limited, "limited") // after ShutDown nobody puts it there
		}
		switch limited = (trace.Event{}); {
		case e.Op == trace.LimitWhen:
			limited = e
		case e.Op == trace.QueueShut && e.Drain() && !slices.ContainsFunc(d.Prev.Keys, inWork) && !slices.ContainsFunc(d.State.Keys, inWork):
			name = "drain.once"
		case e.Op == trace.QueueShut && e.Drain():
			name = "drain"
		case e.Op == trace.ServerLink:
			was := link
			if link = d.State.Text(e.Val); link == "partition" || was == "partition" && link == "up" { // what it will answer stands in its zone
				name = "link." + link
			}
		case e.Op == trace.HeapIgnored:
			name = of.ignored(d.description, e, name)
		case e.Op.Group() == trace.GroupServer && e.Key == 0: // what it did beside its objects
			name = e.Op.String()
		case e.Op == trace.ReflClosed && d.State.Text(e.Val) == "stop":
			name = "" // the reflector's state follows, also if no watch was open
		case e.Op == trace.ReflState && d.State.Text(e.Val) == "Stopped":
			name = "stopped"
		case e.Discards():
			name = "discarded"
		case e.Op == trace.FIFOPush && e.Replaces() && d.s.Structure.Name != state.LonePlainFIFO:
			name = "dedup"
		case e.Op == trace.FIFOPush && e.Type() == trace.DeltaSync, e.Op == trace.FIFOMark && e.Type() == trace.DeltaSyncAll:
			if !isResyncTold && !isReplacing(d.s) { // one resync queues a delta for each object
				name, isResyncTold = "resync", true
			}
		case (e.Op == trace.ServerPut || e.Op == trace.ServerDel) && !heard[e.RV()]:
			name = "write"
		case e.Op == trace.Step && registers(d.State.Text(e.Val)) != "":
			name = registers(d.State.Text(e.Val))
		case e.Op == trace.Step && d.Prev.Waits && !d.State.Waits && d.State.Recorder().ActorName(e.Actor) == "main":
			name = "returns"
		}
		isCommand := e.Actor == 0
		idle = idle && e.Op == trace.Step && !isCommand
		if name != "" && (e.Op != trace.QueueAdd || e.Key != adds) {
			add(e, name)
		}
		if adds = 0; e.Op == trace.HeapDue {
			adds = e.Key
		}
	}
	if limited.Op != trace.None && d.s.Shut { // otherwise the call is not over
		add(limited, "limited")
	}
	return list, idle
}

// callNames are the calls that are told, by what follows "stage.told." in their messages.
var callNames = map[trace.Op]string{
	trace.QueueAdd: "add", trace.QueueFetch: "add", trace.QueueGet: "get", trace.QueueDone: "done", trace.QueueStray: "done", trace.QueueBlocked: "blocked",
	trace.QueueOver: "over", trace.QueueDropped: "dropped", trace.QueueShut: "shut", trace.QueuePause: "pause", trace.QueueResume: "resume",
	trace.HeapAdd: "after", trace.HeapEarlier: "earlier", trace.HeapIgnored: "ignored", trace.HeapDue: "due", trace.LimitForget: "forget",
	trace.ReflList: "list", trace.ReflWatch: "watch", trace.ReflEvent: "event", trace.ReflClosed: "closed", trace.HandlerDel: "remove",
	trace.WorkerPanic: "panic", trace.Restart: "restart",
}

// inWork reports whether a key is in processing.
func inWork(k state.Key) bool { return k.Bits&trace.Processing != 0 }

// registers is the call of a step that leaves no event of its own, or none that says who called: it is
// told by what the step was; "" of another step.
func registers(step string) string {
	switch verb, _, _ := strings.Cut(step, " "); verb {
	case "add-handler":
		return "handler"
	case "add-index":
		return "index"
	}
	return ""
}

// indexRefused reports whether an index of that name could not be added: it is there, or the informer has
// stopped.
func (d footerParts) indexRefused(index string) bool {
	return d.State.Refl.State == "Stopped" || slices.ContainsFunc(d.Prev.Indexers, func(x state.Indexer) bool { return x.Name == index })
}

// call is the text of e.
func (d footerParts) call(e trace.Event, name string) string {
	key, rv, handler, rec := "", "", "", d.State.Recorder()
	if e.Key != 0 {
		key = d.name(e.Key)
	}
	switch {
	case e.Op.Group() == trace.GroupReflector:
		rv = draw.Plain(d.State.Text(e.Val))
	case e.Op.Group() == trace.GroupServer:
		rv = strconv.FormatInt(e.RV(), 10)
	}
	if parts := rec.Parts(); e.Op == trace.HandlerDel && int(e.Part) < len(parts) {
		handler = draw.Plain(parts[e.Part].Name)
	}
	switch {
	case name == "write":
		mark := map[trace.Op]string{trace.ServerPut: "", trace.ServerDel: "✕ "}[e.Op]
		return d.say("stage.told.write", "object", mark+key+atVersion(rv))
	case name == "handler" || name == "index":
		_, spec, _ := strings.Cut(d.State.Text(e.Val), " ")
		spec, _, _ = strings.Cut(spec, "=")
		if handler = draw.Plain(spec); name == "index" && d.indexRefused(spec) {
			name = "index.refused"
		}
	case rv == "" && name == "watch":
		name = "stream"
	case e.Op == trace.ReflEvent:
		kind, _ := e.TypeName()
		if rv = strconv.FormatInt(e.RV(), 10); key != "" {
			return kind + " " + key + atVersion(rv)
		}
		return strings.TrimSuffix(kind+" rv "+rv, " rv 0")
	}
	if isCall := strings.Contains(d.say("stage.told."+name), "({key}"); isCall { // it needs the key's namespace
		key = diagram.Argument(d.shownWhole(e.Key), d.name(e.Key))
	}
	text := d.say("stage.told."+name, "key", key, "t", draw.Delay(max(0, e.Due()-e.At)), "rv", rv, "name", handler, "code", strconv.Itoa(e.Code()))
	return text
}

// caller is the worker that e is a call of; "" where there is no other.
func (d footerParts) caller(e trace.Event) string {
	i := slices.IndexFunc(d.State.Workers, func(w state.Worker) bool { return w.Actor == e.Actor })
	if i < 0 || len(d.State.Workers) < 2 || e.Op == trace.HeapDue {
		return ""
	}
	return draw.Plain(d.State.Workers[i].Name)
}

// shared is how much of a call's text another repeats before its key.
func shared(a, b string) int {
	if i := strings.IndexByte(a, '('); i > 0 && strings.HasPrefix(b, a[:i]) {
		return i
	}
	return 0
}

// summarise returns the texts of the calls. A run of the same call with different keys becomes a range.
func (d footerParts) summarise(calls []call) (texts []string) {
	who := ""
	for i := 0; i < len(calls); i++ {
		first := calls[i]
		continues := func(c call) bool { return c.op == first.op && c.who == first.who && c.op != trace.None }
		last := i
		for last+1 < len(calls) && continues(calls[last+1]) {
			last++
		}
		text := first.text
		if first.who != who && first.op != trace.None {
			who = first.who
			text = strings.TrimSpace(who + " " + text)
		}
		if last-i > 2 {
			text += " – " + calls[last].text[shared(first.text, calls[last].text):]
			i = last
		} else if first.n > 1 {
			text += d.say("stage.times", "n", draw.Number(first.n))
		}
		texts = append(texts, text)
	}
	return texts
}
