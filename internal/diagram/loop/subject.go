package loop

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
)

// The parts of the diagram that a step can be about, as scenarios spell them.
const (
	objectPart  = "object"
	watchPart   = "watch"
	cachePart   = "cache"
	handlerPart = "handler"
	queuePart   = "queue"
	workerPart  = "worker"
	writePart   = "write"
	managerPart = "manager"
	channelPart = "channel"
)

// part is a part of the diagram. An object without a name stands for all objects of its kind.
type part struct{ what, kind, name string }

// subject is what a step is about.
type subject struct {
	parts []part
	tone  draw.Ink // Err for a fault, else the colour of the first part
	sent  uint64   // the WriteSend event of a default subject, or 0
}

// Emphasis is a part of the step's subject as it is drawn.
type Emphasis struct {
	Part     string // as a scenario spells it
	From, To int    // its shapes
}

// parseSubject reads Moment.Subject.
func parseSubject(text string) subject {
	text, fault := strings.CutPrefix(text, "!")
	var s subject
	if fault {
		s.tone = draw.Err
	}
	for name := range strings.SplitSeq(text, ",") {
		words := append(strings.Fields(name), "", "", "")
		s.parts = append(s.parts, part{words[0], words[1], words[2]})
	}
	return s
}

// chooseSubject returns the subject that the scenario names, or else the part where the step's most
// important event happened. A generated caption puts the same event in bold.
func (f frameBuilder) chooseSubject() subject {
	if f.Subject != "" {
		return parseSubject(f.Subject)
	}
	var top fact
	for _, fact := range f.facts() {
		if fact.weight > top.weight {
			top = fact
		}
	}
	kind, name := label(f.rec, f.rec.ComponentOf(top.Part)), keyName(f.rec, top.Key)
	faults := []string{"loop", "timeout", "write.failed", "list.failed", "read.blocked", "return.error", "return.panic", "return.terminal"}
	var s subject
	if slices.Contains(faults, top.message) {
		s.tone = draw.Err
	}
	switch family, _, _ := strings.Cut(top.message, "."); family {
	case "stop", "timeout", "terminate":
		s.parts = []part{{what: managerPart}}
	case "created", "updated", "deleting", "deleted", "gc":
		s.parts = []part{{objectPart, kind, name}}
	case "forbid", "permit":
		s.parts = []part{{objectPart, kind, ""}}
	case "lag", "paused", "resumed", "delivered", "start", "list":
		s.parts = []part{{watchPart, kind, ""}}
	case "listed", "cached", "evicted", "synced", "resync", "read":
		s.parts = []part{{cachePart, kind, ""}}
	case "notified", "filtered", "unmapped", "mapped":
		s.parts = []part{{handlerPart, kind, ""}}
	case "add", "raised", "done", "delayed", "due", "loop":
		s.parts = []part{{what: queuePart}}
	case "channel":
		s.parts = []part{{what: channelPart}, {what: queuePart}}
	case "throttled":
		s.parts = []part{{what: writePart}}
	case "get", "reconciles", "return", "sleep":
		s.parts = []part{{what: workerPart}}
	case "send", "write":
		s.parts, s.sent = []part{{what: writePart}}, top.Seq
		if top.Op == trace.WriteDone {
			s.sent = f.rec.CauseOf(top.Seq)
		}
	}
	if top.message == "read.live" {
		s.parts = []part{{objectPart, kind, name}}
	}
	return s
}

// colours are those of the parts in "Start here".
var colours = map[string]draw.Ink{objectPart: draw.Text, watchPart: draw.OK, cachePart: draw.OK,
	handlerPart: draw.Dirty, channelPart: draw.Dirty, queuePart: draw.Dirty}

// resolveSubject replaces a part of an informer that does not exist with the objects of its kind, and
// chooses the subject's colour.
func (f frameBuilder) resolveSubject() {
	for i, s := range f.parts {
		unwatched := slices.ContainsFunc(f.rows, func(r *row) bool { return r.kind == s.kind && r.informer == 0 })
		if unwatched && s.what != objectPart {
			f.parts[i] = part{objectPart, s.kind, ""}
		}
	}
	if len(f.parts) > 0 {
		f.tone = cmp.Or(f.tone, colours[f.parts[0].what], draw.Proc)
	}
}

// about reports whether the subject includes a part. kind is "" for the parts of a controller.
func (s *subject) about(what, kind string) bool {
	return slices.Contains(s.parts, part{what, kind, ""})
}

// aboutObject reports whether the subject names an object on the API server.
func (s *subject) aboutObject(kind, name string) bool {
	return slices.Contains(s.parts, part{objectPart, kind, name})
}

// emphasise calls paint, and records its shapes as a part of the subject if on is true.
func (p *painter) emphasise(on bool, it part, paint func()) {
	from := len(p.Out)
	paint()
	if on {
		p.emphases = append(p.emphases, Emphasis{strings.TrimSpace(it.what + " " + it.kind + " " + it.name), from, len(p.Out)})
	}
}

// outlineIf draws an outline in the subject's colour if on is true.
func (p *painter) outlineIf(on bool, r rect, radius float64) {
	if on {
		box(&p.Canvas, r, radius, draw.None, p.tone).StrokeWidth = max(2.5, p.token/10)
	}
}

// warns reports whether a part may use the colour of a fault. Another subject or a moving token comes first.
func (f *frame) warns(isSubject bool) bool { return isSubject || f.parts == nil && !f.inMotion }
