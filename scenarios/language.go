package scenarios

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/sim"
)

// The language of scenarios is explained by its tables: verbs in core/sim, header keys in header.go,
// lines in parse.go, what can be held below. Each says in English what it is; other languages have a
// file of their own, "Add = …", with a colon behind a header key, "line" behind a rule, an
// equals sign behind a view, and the queue's name before a view that it has other words for.
var explanations = map[string]map[string]string{"zh": readExplanations(languageZH)}

func readExplanations(text string) map[string]string {
	all := map[string]string{}
	for line := range strings.Lines(text) {
		if name, says, ok := strings.Cut(strings.TrimSpace(line), " = "); ok && !strings.HasPrefix(line, "#") {
			all[name] = says
		}
	}
	return all
}

// explained is what something is in a language, or as its table has it.
func explained(lang, name, english string) string {
	if says := explanations[lang][name]; says != "" {
		return says
	}
	return english
}

// VerbHelp is what a verb does.
func VerbHelp(lang string, v sim.Verb) string {
	return explained(lang, v.Structure+"."+v.Name, explained(lang, v.Name, v.Help))
}

// HeaderHelp is what a header key says.
func HeaderHelp(lang string, h Header) string { return explained(lang, h.Key+":", h.Help) }

// View is what an expectation can hold.
type View struct{ Name, Example, Help string }

var held = []View{
	{"q", "[a b]", "queued keys, front first"},
	{"d", "{a b}", "dirty set: keys that need reconciling"},
	{"p", "{a:W1}", "processing set: keys and their workers"},
	{"heap", "[a@5s]", "delayed keys, earliest ready time first"},
	{"array", "[a@5s]", "delayed keys in the order of the heap's array"},
	{"rq", "{a:2}", "failure count per key in the rate limiter"},
	{"F", "[p1:Added@5]", "FIFO contents; on classic, write p1:[Added@5]"},
	{"S", "{p1@5}", "objects in the cache"},
	{"I", "{n1:[p1]}", "index entries; to name the index, write byNode=n1:[p1]"},
	{"pend", "{h1:4}", "pending notifications per handler"},
	{"heard", "{h1}", "handlers that have synced"},
	{"resync", "{h1:30s@1m}", "each handler's effective resync period and next resync time"},
	{"list", "{p1@5}", "objects received so far in an incomplete list"},
	{"wire", "{requests:2 most:6}", "number of API requests, and number of objects in the largest response"},
	{"rv", "10", "the reflector's resourceVersion"},
	{"synced", "true", "whether the informer has synced"},
	{"calls", "[OnAdd(p1@5)]", "handler calls in this step"},
	{"api", "[LIST(10)->60]", "API requests in this step"},
	{"node", "{p1:n1}", "the node of each cached object"},
	{"panic", "", "the key that caused a panic"},
	{"ring", "{h1:3}", "notifications in each listener's ring buffer"},
	{"chan", "[a@5s]", "entries in waitingForAddCh, oldest first"},
	{"woke", "timer", "what last woke waitingLoop: channel, timer, heartbeat or none"},
	{"factory", "{Pod:[job]}", "the factory's informers and their callers"},
	{"started", "{Pod}", "informers that the factory has started"},
	{"others", "{Node:n1@3}", "objects in the caches of the factory's other informers"},
	{"found", "{p1 p2}", "the keys or values that the last lookup returned"},
	{"examined", "2", "the number of objects that the last lookup examined"},
}

// heldInPriority says what is otherwise in the queue with priorities: it has no dirty set, and none called processing.
var heldInPriority = []View{
	{Name: "q", Help: "queued keys in priority order; Get skips locked keys"},
	{Name: "d", Help: "ready keys, which need reconciling"},
	{Name: "p", Help: "locked keys and their workers"},
	{Name: "heap", Help: "waiting keys, earliest ready time first"},
}

// HeldBy is Held in the words of a queue.
func HeldBy(queue, lang string) []View {
	all := Held(lang)
	if queue != sim.PriorityQueue {
		return all
	}
	for _, own := range heldInPriority {
		at := slices.IndexFunc(all, func(v View) bool { return v.Name == own.Name })
		all[at].Help = explained(lang, queue+" "+own.Name+"=", own.Help)
	}
	return all
}

// Held lists what an expectation can hold, as it is told in a language.
func Held(lang string) []View {
	var all []View
	for _, v := range held {
		v.Help = explained(lang, v.Name+"=", v.Help)
		all = append(all, v)
	}
	return all
}

// Sample is a small scenario with every kind of line in it.
func Sample() string {
	var b strings.Builder
	for _, r := range grammar {
		b.WriteString(r.Examples + "\n")
	}
	return b.String()
}

// VerbExample is a command of the verb that a scenario can have.
func VerbExample(v sim.Verb) string {
	return v.Line(func(name string) string {
		for _, f := range v.Fields {
			switch {
			case f.Name != name || !f.Must && exampleOf[name] == "":
			case f.Kind == sim.AnActor && actorOf[v.At] != "":
				return actorOf[v.At]
			default:
				return cmp.Or(exampleOf[name], f.Usual, kindExample[f.Kind])
			}
		}
		return ""
	})
}

// What examples are about.
var (
	exampleOf   = map[string]string{"key": "a", "node": "n1", "objects": "a c d"}
	actorOf     = map[sim.Group]string{sim.AtQueue: "delay", sim.AtWorker: "W1", sim.AtReflector: "reflector", sim.AtInformer: "controller", sim.AtHandlers: "h1"}
	kindExample = map[sim.Kind]string{sim.AnObject: "p1", sim.AWorker: "W1", sim.AnActor: "controller", sim.AHandler: "h1"}
)
