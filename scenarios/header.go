package scenarios

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/sim"
)

// Header is a key that a header can have.
type Header struct {
	Key, Help string
	Example   string      // a value
	Fields    []sim.Field // of the World that it makes: what is filled in; nil of what is only said
	Many      bool        // words, each made by the fields
	Exercise  bool        // it makes the file one
}

// What some keys can say.
var (
	tracks        = []string{"workqueue", "informer"}
	levels        = []string{"1", "2", "3"}
	lessonSides   = []string{"metrics"}
	lessonDetails = []string{"handlers", "generation", "field-owners", noDetails, allDetails}
)

// The words of the details header that stand alone.
const noDetails, allDetails = "none", "all"

// HasAllDetails reports whether the header asks for all the small print of a diagram.
func (l *Lesson) HasAllDetails() bool { return len(l.Details) == 1 && l.Details[0] == allDetails }

// headers are the keys in the order in which messages name them.
var headers = []Header{
	{Key: "goal", Help: "the task to solve; makes the file an exercise", Example: "Make two workers process the same key.", Exercise: true},
	{Key: "allow", Help: "verbs that the learner can use in the exercise", Example: "Add Get Done", Exercise: true},
	{Key: "explanation", Help: "why the solution works; shown when the exercise is solved", Example: "Done queues a dirty key again.", Exercise: true},
	{Key: "id", Help: "scenario identifier: a-z, 0-9 and - (default: from the file's name)", Example: "my-lesson"},
	{Key: "number", Help: "lesson number in a course", Example: "S99"},
	{Key: "title", Help: "title shown above the diagram", Example: "One key, two workers"},
	{Key: "question", Help: "the question that the lesson answers", Example: "Who gets the key?"},
	{Key: "track", Help: "topic: workqueue (default) or informer", Example: "informer"},
	{Key: "level", Help: "difficulty: 1 core (default), 2 practice or 3 pitfall", Example: "2"},
	{Key: "tags", Help: "search keywords", Example: "retry backoff"},
	{Key: "engines", Help: "informer implementations to run on: classic (client-go up to 0.32), ordered (0.33 and 0.34), batched (0.35), atomic (0.36 and 0.37), coalesced (0.38); workqueue has no informer (default: workqueue, or coalesced if a line needs an informer)", Example: "ordered atomic"},
	{Key: "queue", Help: "workqueue implementation: client-go (default), priority (also written controller-runtime) or both; the first is shown initially", Example: "client-go priority",
		Fields: []sim.Field{{Name: "queue", Of: sim.Queues(), Usual: sim.PriorityQueue, Must: true}}},
	{Key: "view", Help: "part of the diagram to show: all, workqueue, fifo, store or heap, or one of the close-ups tree, index, replace, listener, limiter, factory and listwatch; sequence draws all steps as a sequence diagram (default: all with an informer, otherwise workqueue)", Example: "all"},
	{Key: "show", Help: "parts of a close-up to draw: indices or items; list, knownObjects or fifo; backoff or bucket (default: those that the scenario uses)", Example: "list fifo"},
	{Key: "func", Help: "client-go or controller-runtime functions to list in the steps that run them, by their current or older names (default: each step's main call)", Example: "Typed.Add"},
	{Key: "side", Help: "metrics: open the metrics panel at the start", Example: "metrics"},
	{Key: "details", Help: "all: draw the diagram's small print; a control loop also takes none, or any of handlers, generation and field-owners (default: what the scenario is about)", Example: "handlers generation"},
	{Key: "workers", Help: "names of the workers that call Get (default: those that the steps name)", Example: "W1 W2", Many: true,
		Fields: []sim.Field{{Name: "worker", Usual: "W3", Must: true}}},
	{Key: "handlers", Help: "event handlers registered before the informer starts, as name or name=action; the action is enqueue, observe, assert, unwrap or a duration", Example: "h1 slow=3s h3=observe,resync=30s", Many: true,
		Fields: sim.HandlerFields},
	{Key: "indexes", Help: "the cache's indexes, each as name=PATH, as name=split(PATH) for comma-separated values, or as one of namespace, name, nodeName and phase", Example: "image=.spec.containers[*].image", Many: true,
		Fields: sim.IndexFields},
	{Key: "transform", Help: "transform applied to each object before it enters the FIFO: keep, drop=PATH or fail=PATH=VALUE", Example: "drop=.status.phase",
		Fields: sim.TransformFields},
	{Key: "kind", Help: "kind of the informer's objects (default: Pod)", Example: "Endpoints"},
	{Key: "server", Help: "initial objects on the API server, as [namespace/]name@rv/node/uid; rv= raises the server's resourceVersion; the objects after kind=Node are Nodes", Example: "rv=10 p1@5/n1 p2@7/n2", Many: true,
		Fields: []sim.Field{
			{Name: "object", Usual: "p1"},
			{Name: "rv", Kind: sim.ANumber, Before: "@", Joined: true, Needs: "object"},
			{Name: "node", Before: "/", Joined: true, Like: []string{"n1", "n2"}, Needs: "object"},
			{Name: "uid", Before: "/", Joined: true, Needs: "node"},
			{Name: "reached", Kind: sim.ANumber, Before: "rv="},
		}},
	{Key: "structure", Help: "DeltaFIFO or Indexer: simulate only that structure; the steps are its methods", Example: "DeltaFIFO"},
	{Key: "known", Help: "initial objects of the structure's Indexer or knownObjects, as [namespace/]name[@rv[/node]]; none gives a DeltaFIFO no knownObjects (default: empty)", Example: "a b c"},
	{Key: "emit-replaced", Help: "EmitDeltaTypeReplaced of the DeltaFIFO structure: on (default) or off", Example: "off"},
	{Key: "start", Help: "how the reflector loads the initial objects: list (default) or stream", Example: "stream",
		Fields: []sim.Field{{Name: "start", Of: []string{"list", "stream"}, Usual: "list", Must: true}}},
	{Key: "seed", Help: "random seed for jitter and failures (default: 0)", Example: "42",
		Fields: []sim.Field{{Name: "number", Kind: sim.ANumber, Usual: "1", Must: true}}},
	{Key: "limiter", Help: "rate limiter for AddRateLimited: controller-runtime (the default on either queue: exponential backoff from 5ms to 1000s) or client-go (adds a token bucket of 10 per second, burst 100); base=, max=, qps= and burst= override the values; fast=, slow= and attempts= select ItemFastSlowRateLimiter", Example: "base=5ms max=1000s qps=10 burst=100",
		Fields: []sim.Field{
			{Name: "base", Kind: sim.ADuration, Before: "base=", Usual: "5ms"},
			{Name: "max", Kind: sim.ADuration, Before: "max=", Usual: "1000s"},
			{Name: "qps", Kind: sim.ANumber, Before: "qps="},
			{Name: "burst", Kind: sim.ANumber, Before: "burst=", Needs: "qps"},
		}},
	{Key: "pages", Help: "objects per LIST page (default: no pagination)", Example: "2",
		Fields: []sim.Field{{Name: "number", Kind: sim.ANumber, Usual: "2", Must: true}}},
	{Key: "resync", Help: "how often handlers receive every cached object again (default: never); Node=10s sets the period of one kind", Example: "30s",
		Fields: []sim.Field{{Name: "period", Kind: sim.ADuration, Usual: "30s", Must: true}}},
	{Key: "detector", Help: "on: panic if a cached object is mutated (default: off)", Example: "on",
		Fields: []sim.Field{{Name: "on", Of: []string{"on", "off"}, Usual: "on", Must: true}}},
	{Key: "channels", Help: "on: show each listener's addCh, ring buffer and nextCh, and the waitingForAddCh and waitingLoop of client-go's queue (default: off)", Example: "on",
		Fields: []sim.Field{{Name: "on", Of: []string{"on", "off"}, Usual: "on", Must: true}}},
	{Key: "invariants", Help: "client-go invariants that the lesson covers", Example: "queued-once"},
	{Key: "orders", Help: "a step number and the problems that other interleavings reach from it: none, or any of broken, panic, missed, stuck, lost, loop, stale, duplicate", Example: "3 none"},
	{Key: "after", Help: "numbers of the prerequisite lessons", Example: "S02"},
	{Key: "sources", Help: "references: source files, issues and discussions", Example: "k/k#131840"},
	{Key: "unverified", Help: "why the scenario cannot run on client-go", Example: "the scenario injects a bug"},
}

// Headers lists the keys that a header can have.
func Headers() []Header { return slices.Clone(headers) }

// HeaderNamed is the key of that name.
func HeaderNamed(key string) (h Header, ok bool) {
	i := slices.IndexFunc(headers, func(h Header) bool { return h.Key == key })
	if i < 0 {
		return h, false
	}
	return headers[i], true
}

var headerKeys = keysOf(false)

func keysOf(exercise bool) (keys []string) {
	for _, h := range headers {
		if !h.Exercise || exercise {
			keys = append(keys, h.Key)
		}
	}
	return keys
}

// Line writes the header line whose value is what stands there already and, where it has words, one
// more, unless that is one of them.
func (h Header) Line(words string, value func(name string) string) string {
	filled := sim.Fill(h.Fields, value)
	if h.Many {
		all := strings.Fields(words)
		for _, w := range strings.Fields(filled) {
			if !slices.Contains(all, w) {
				all = append(all, w)
			}
		}
		filled = strings.Join(all, " ")
	}
	return strings.TrimSpace(h.Key + ": " + filled)
}
