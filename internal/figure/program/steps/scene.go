package steps

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/figure/program"
	"github.com/informerscope/informerscope/scenarios/viewname"
)

// Scene is what one picture shows: a structure, or an informer with the queue that it feeds.
type Scene struct {
	Trace *trace.Recorder
	// Ends has the last event of each step. A scene also changes in the steps that show another.
	Ends    []uint64
	View    string
	Show    []string
	Workers []string
	// Base and Cap are the first and the longest delay of an exponential rate limiter, ns.
	Base, Cap int64
	// Wording replaces messages of the diagram that would be wrong for this program.
	Wording map[string]Message
	// ClientGo is the version that the program was built with.
	ClientGo string

	main            *structure // the one that the scene was made for
	informer, queue *structure
	fifoKind        string // of the part that fifoPart stands for
	parts           map[partKey]trace.Tap
	objects         map[trace.Object]trace.ID
	state           *state.State // after the latest event
}

// Views returns the pictures that can draw the scene.
func (s *Scene) Views() (views []string) {
	if s.informer != nil && !s.hasOwnReflector() {
		views = []string{"fifo", "store", viewname.Index, viewname.Replace, viewname.Listener}
	}
	if s.queue != nil {
		views = append(views, "workqueue", "heap", viewname.Tree, viewname.Limiter)
	}
	if !slices.Contains(views, s.View) {
		views = append(views, s.View)
	}
	return views
}

// partKey is a kind of part, and the number of a listener.
type partKey struct {
	kind   string
	number int
}

// The parts that a scene has once.
var (
	worldPart   = partKey{kind: "world"}
	queuePart   = partKey{kind: "queue"}
	limiterPart = partKey{kind: "limiter"}
	storePart   = partKey{kind: "store"}
	fifoPart    = partKey{kind: "fifo"} // of a program's own FIFO
	serverPart  = partKey{kind: "server"}
)

// fact is an event that belongs to no trace yet.
type fact struct {
	op            trace.Op
	part          partKey
	actor         string
	key, text     string
	object        *trace.Object // in place of text
	list          []ref         // in place of a and b
	a, b          int64
	before, after uint8
	continues     bool // it is part of the same transition as the fact before
}

// ref is a key, with its object if it has one.
type ref struct {
	key    string
	object *trace.Object
}

func (r *run) newScene(view string) *Scene {
	s := &Scene{Trace: trace.New(0), View: view, Wording: map[string]Message{}, ClientGo: cmp.Or(r.Trace.Process.ClientGo, r.Records[0].Name),
		parts: map[partKey]trace.Tap{}, objects: map[trace.Object]trace.ID{}}
	s.state = state.New(s.Trace)
	s.tap(worldPart)
	r.Scenes, r.scenes = append(r.Scenes, s), append(r.scenes, s)
	return s
}

func (s *Scene) tap(part partKey) trace.Tap {
	if part == fifoPart {
		part.kind += " " + s.fifoKind
	}
	tap, exists := s.parts[part]
	if !exists {
		name, _, _ := strings.Cut(part.kind, " ")
		if part.number > 0 {
			name = handlerName(part.number)
		}
		tap = s.Trace.AddPart(name, part.kind)
		s.parts[part] = tap
	}
	return tap
}

func handlerName(number int) string { return "h" + strconv.Itoa(number) }

func (s *Scene) setKind(kind string) { s.Trace.AddPart(cmp.Or(kind, "any"), trace.ObjectKind) }

func (s *Scene) objectID(o *trace.Object) trace.ID {
	if o == nil {
		return 0
	}
	if s.objects[*o] == 0 {
		s.objects[*o] = s.Trace.AddObject(*o)
	}
	return s.objects[*o]
}

func (s *Scene) text(text string) trace.ID {
	if text == "" {
		return 0
	}
	return s.Trace.Intern(text)
}

// put records a fact at a time.
func (s *Scene) put(at int64, f fact) {
	e := trace.Event{At: at, Op: f.op, Part: s.tap(f.part).Part(), Key: s.text(f.key), A: f.a, B: f.b, Before: f.before, After: f.after}
	e.Val = cmp.Or(s.objectID(f.object), s.text(f.text))
	if f.actor != "" {
		e.Actor = s.Trace.ActorID(f.actor)
	}
	if !f.continues {
		e.Flag = trace.First
	}
	if f.op.Lists() {
		refs := make([]trace.Ref, len(f.list))
		for i, r := range f.list {
			refs[i] = trace.Ref{Key: s.text(r.key), Object: s.objectID(r.object)}
		}
		e.A, e.B = s.Trace.AddList(refs), int64(len(refs))
	}
	s.state.Apply(s.Trace.Event(s.Trace.Append(e)))
}

// stored returns the object that the scene's store has under a key, or nil.
func (s *Scene) stored(key string) *trace.Object { return s.objectOn(&s.state.Store, key) }

func (s *Scene) objectOn(shelf *state.Shelf, key string) *trace.Object {
	id, _ := s.Trace.Lookup(key)
	if item, exists := shelf.Get(id); exists {
		return new(s.Trace.Object(item.Object))
	}
	return nil
}

// objectOf returns a recorded value as the object with a key. An object of the user's own type has no
// resourceVersion, so its fields tell its versions apart, except for those that the key repeats.
func objectOf(key string, v program.Value) *trace.Object {
	const mostFields = 3
	var fields []string
	for line := range strings.SplitSeq(v.Text, "\n") {
		name, quoted, _ := strings.Cut(line, ": ")
		value, err := strconv.Unquote(quoted)
		field := name + ": " + value
		if err != nil {
			value, field = line, line
		}
		isInKey := strings.Contains("/"+key+"/", "/"+value+"/")
		if value != "" && !isInKey && len(fields) < mostFields {
			fields = append(fields, field)
		}
	}
	return &trace.Object{Key: key, RV: v.RV, Body: strings.Join(fields, ", ")}
}
