package scenarios

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/controlloop/engine"
	"github.com/informerscope/informerscope/core/controlloop/script"
)

// loopRules are the help entries for control loop scenarios. An ID lists the words that the entry explains.
var loopRules = []Rule{
	{"kind", "kind Kind {field[:type]}", "declares a custom resource; a field is a string, int, bool or time", "kind Widget spec.replicas:int status.phase"},
	{"object", "object Kind name {field=value}", "an object that exists before the first step", "object Widget web spec.replicas=2"},
	{"controller Reconcile", "controller name { … Reconcile { … } }", "declares a controller with its watches, options and reconciler", "controller widget {\n  For Widget\n  Reconcile {\n    w = Get Widget\n  }\n}"},
	{"cache", "cache Kind selector key=value | disabled | index field | default", "caches only the objects with a label, sends reads to the API server, or adds the index that matching needs", "cache Pod selector app=web"},
	{"client", "client qps=n burst=n | unlimited", "limits the rate of the manager's requests; by default there is no limit", "client qps=5 burst=10"},
	{"variant deploy", "variant name { … }, deploy name", "a variant changes controllers or caches, and deploy restarts the manager with it", "variant fixed {\n  cache Secret disabled\n}"},
	{"For", "For Kind [with predicates]", "enqueues the key of the object that changed", "For Widget with GenerationChanged or LabelChanged"},
	{"Owns", "Owns Kind [MatchEveryOwner] [with predicates]", "enqueues the key of the object's controlling owner", "Owns Pod"},
	{"Watches", "Watches Kind -> referencedBy field | namedIn field | all | sameName", "maps an object to any number of keys", "Watches ConfigMap -> all"},
	{"Channel send", "Channel, send controller name", "Channel gives the controller a source.Channel, and send puts an event on it", "Channel"},
	{"Setup", "Setup [APIReader.]Get Kind name", "reads an object before the manager starts; an error ends the program", "Setup APIReader.Get ConfigMap settings"},
	{"WithEventFilter", "WithEventFilter predicates", "filters the events of every watch", "WithEventFilter ResourceVersionChanged"},
	{"MaxConcurrentReconciles ReconciliationTimeout RateLimiter UsePriorityQueue", "MaxConcurrentReconciles n | ReconciliationTimeout time | RateLimiter first longest | UsePriorityQueue bool", "sets a controller option", "MaxConcurrentReconciles 2"},
	{"Get APIReader.Get", "x = [APIReader.]Get Kind [name]", "reads an object from the cache, or with APIReader from the API server", "w = Get Widget"},
	{"List APIReader.List", "xs = List Kind [ownedBy x | where field == value | matching field == value]", "lists objects, sorted by name; a real cache has no fixed order", "pods = List Pod ownedBy w"},
	{"AddFinalizer RemoveFinalizer", `x.field = value | AddFinalizer x "name" | RemoveFinalizer x "name"`, "changes the local copy; save it with Update or Patch", `w.status.phase = "Ready"`},
	{"Update Status.Update", "[Status.]Update x", "writes the object; fails with Conflict if the copy is stale", "Status.Update w"},
	{"Patch Status.Patch", "[Status.]Patch x", "writes only the changed fields, without a resourceVersion", "Patch w"},
	{"Apply", "Apply ConfigMap name=value {data.key=value} [force]", "server-side apply; force takes over the fields of other managers", `Apply ConfigMap name=name data.color="blue" force`},
	{"Create Delete", "Create Kind name=value | generateName=value [owner=x] {field=value}, Delete x", "creates or deletes an object", `Create Pod generateName=name+"-" owner=w`},
	{"try err NotFound Conflict AlreadyExists Forbidden", "try call", "try continues after an error, which you can test with err, NotFound, Conflict, AlreadyExists or Forbidden", "p = try Get Pod name"},
	{"expect expecting", "expect Create … | expect Delete x", "records an expectation; expecting is true until the Owns watch sees the event", "expect Create Pod name=name owner=w"},
	{"if for repeat", "if condition { … } else { … }, for x in xs { … }, repeat n { … }", "a branch or a loop; i counts a loop's iterations from 0", "if deleting(w) {\n  return\n}"},
	{"Sleep", "Sleep time", "slow work; other statements take no time", "Sleep 2s"},
	{"return panic", `return [RequeueAfter time] [Requeue] [Priority n] [error "text" | TerminalError "text" | err]`, "ends the reconcile", "return RequeueAfter 10s"},
	{"start stop restart", "start | stop | restart", "starts or stops the manager", "start"},
	{"terminate", "terminate", "sends SIGTERM: cancels running reconciles and waits up to 30 s for them", "terminate"},
	{"kubectl", "kubectl create | patch | delete Kind name {field=value}", "changes an object as a user", "kubectl patch Widget web spec.replicas=3"},
	{"lag", "lag Kind time", "delays the watch events of a kind", "lag Pod 2s"},
	{"forbid permit", "forbid | permit request Kind", "removes or restores a permission of the manager", "forbid list Secret"},
	{"run", "run for time | run until idle | synced | delivered | cached | handled | reconcile | read | throttle | write | return", "runs for a time, or through the next action of a type", "run until write"},
	{"reconciles errors conflicts", "[controller.]reconciles | errors | conflicts=n", "asserts a count since the manager started", "reconciles=2  errors=0"},
	{"events reads writes results", "[controller.]events | reads | writes | results=[…]", "asserts what happened in this step", "writes=[Status.Update(web):ok]"},
	{"server count", "server.Kind={…} | cache.Kind={…} | count.Kind=n | Kind/name.field=value", "asserts which objects exist, or the value of a field", "count.Pod=2  Widget/web.status.phase=Ready"},
	{"@@bug", "@@bug code => text", "below a caption, marks the controller's line that contains the code; translate it as CAPTION-bug", "@@bug List Pod => The cache can be stale."},
	{"loop", "loop={KEY}", "asserts that the run was stopped as an endless loop", "loop={web}"},
}

func (r Rule) loopKey() string {
	first, _ := firstWord(r.ID)
	return "loop " + first
}

// LoopHelp lists the lines of a control loop scenario, with their help in a language.
func LoopHelp(lang string) []Rule {
	rules := slices.Clone(loopRules)
	for i, r := range rules {
		rules[i].Help = explained(lang, r.loopKey(), r.Help)
	}
	return rules
}

// LoopSample returns a small control loop scenario to start from.
func LoopSample() string {
	return `id: my-controller
title: My controller

kind Widget spec.replicas:int status.replicas:int
object Widget web spec.replicas=2

controller widget {
  For Widget
  Owns Pod
  Reconcile {
    w = Get Widget
    pods = List Pod ownedBy w
    repeat w.spec.replicas - len(pods) {
      Create Pod generateName=name+"-" owner=w
    }
    w.status.replicas = len(pods)
    Status.Update w
  }
}

start
run until synced
run until write
run until handled
run until idle
----
count.Pod=2  Widget/web.status.replicas=2

# This reconciler trusts its cache. In other interleavings, it creates duplicate Pods.
`
}

// completeLoop returns the options below the header of a control loop scenario. done is the line up to
// the word that is being typed.
func completeLoop(lang string, at Place, declared []string, asserting bool, done string) (all []Option) {
	draft := script.NewDraft(declared, at.Line)
	words := strings.Fields(done)
	if len(words) > 0 && strings.HasPrefix(words[0], "+") {
		words = words[1:]
	}
	var texts []string
	switch line := strings.Join(words, " "); {
	case asserting && strings.HasSuffix(done, "="):
	case asserting:
		for _, view := range engine.ViewNames(draft.KindNames()) {
			texts = append(texts, view+"=")
		}
	case line == "" && !draft.InBlock():
		texts = slices.Concat(engine.Verbs, script.Declarations, at.Actors, []string{"----"})
	case line == "run":
		texts = []string{"until", "for"}
	case line == "run until":
		texts = append([]string{"idle", "t=10s"}, engine.Conditions...)
	case line == "hold" || line == "release":
		texts = at.Actors
	case slices.Contains(at.Actors, line):
		texts = []string{"step"}
	default:
		texts = draft.Next(words)
	}
	rules := LoopHelp(lang)
	for _, text := range texts {
		o := Option{Text: text}
		for _, r := range rules {
			if strings.Contains(" "+r.ID+" ", " "+strings.TrimSuffix(text, "=")+" ") && !slices.Contains(words, "run") {
				o.Help = r.Help
			}
		}
		all = append(all, o)
	}
	return all
}
