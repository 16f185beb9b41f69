package corepath_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/start"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

// definitions has the words with which a caption says what a name of the glossary means. Using a name
// does not explain it, and neither does explaining another name of the same entry.
var definitions = map[string]string{
	"controller":             "A controller makes what exists match what you want",
	"reconcile":              "The controller's function for this is called Reconcile",
	"informer":               "An informer runs the watch and keeps a copy of the Pods",
	"cache":                  "keeps a copy of the Pods, the cache",
	"worker":                 "W1 is a worker: a goroutine that runs Reconcile",
	"resourceVersion":        "resourceVersion (rv) 1, shown as @1: a version that changes whenever the object does",
	"rv":                     "resourceVersion (rv) 1, shown as @1: a version that changes whenever the object does",
	"handler":                "the event handler: the controller's callback for every event",
	"event handler":          "the event handler: the controller's callback for every event",
	"workqueue":              "the workqueue, the queue of objects that need a reconcile",
	"key":                    "A key identifies an object by its namespace and name",
	"status subresource":     "the status subresource, a separate endpoint for the status",
	"dirty":                  "is now dirty, which means that it needs another reconcile",
	"Owns":                   "Owns(Pod) adds this second informer, so that the controller can react when one of its Pods changes",
	"owner reference":        "an owner reference: a field that links the Pod to its owner",
	"SetControllerReference": "SetControllerReference. That adds an owner reference with controller: true",
	"409":                    "409 AlreadyExists: the name is taken",
	"conflict":               "a conflict, which means that the write was based on an old resourceVersion",
	"RequeueAfter":           "RequeueAfter, which asks for another reconcile after a delay",
	"delay heap":             "the delay heap, which holds keys until they are due",
	"stale":                  "the cache is stale: it is behind the API server",
	"stale read":             "a stale read: the cache is behind the API server",
	"generation":             "metadata.generation, a counter of changes to the spec",
	"observedGeneration":     "status.observedGeneration, the last generation that it handled",
	"hot loop":               "a hot loop: each write triggers the next reconcile",
	"predicate":              "A predicate is a filter that decides whether an event reaches the queue",
	"filter":                 "a filter that decides whether an event reaches the queue",
	"Get":                    "Get gives a, the key at the front, to W1",
	"processing":             "the processing set: the keys that workers are reconciling",
	"Done":                   "calls Done, which tells the queue that the reconcile is over",
	"AddRateLimited":         "AddRateLimited schedules a retry",
	"Forget":                 "Forget, which reports that a key needs no more retries",
	"exponential backoff":    "exponential backoff: each failure doubles the delay",
	"backoff":                "the delay, called the backoff",
	"store":                  "Store and Indexer are client-go's types for the cache",
	"reflector":              "The reflector is the part that lists and watches the API server",
	"FIFO":                   "the FIFO, a queue of changes",
	"DeltaFIFO":              "The FIFO's type is DeltaFIFO",
	"RealFIFO":               "The FIFO's type is DeltaFIFO, or RealFIFO",
	"indexer":                "Store and Indexer are client-go's types for the cache",
	"OnAdd":                  "OnAdd reports a new object",
	"index":                  "The cache has an index, byNode, which maps each node to the keys of its pods",
	"OnUpdate":               "OnUpdate gives the handler the old and the new pod",
	"lister":                 "a lister, a read-only view of the cache",
	"OnDelete":               "OnDelete tells the handler that it is gone",
	"namespace/name":         "The new pod's key is ns/p1: namespace/name",
	"delta":                  "The FIFO calls these changes deltas",
	"deltas":                 "The FIFO calls these changes deltas",
	"finalizer":              "A finalizer is a string in the metadata that tells the API server to wait for cleanup",
	"ReplacedAll":            "ReplacedAll is a whole list",
	"403":                    "403 Forbidden: the controller lacks permission",
	"Forbidden":              "403 Forbidden: the controller lacks permission",
	"ByIndex":                "ByIndex returns the Pods under one value of an index",
	"expectations":           "it counts in memory the creates whose events it has not seen yet",
	"deletionTimestamp":      "a deletionTimestamp: the time at which you deleted it",
	"manager":                "The manager, which runs your controller",
	"rate limiter":           "the rate limiter counts failures to choose the delay",
	"HasSynced":              "HasSynced is now true, which means that the first list is in the cache",
	"resync":                 "a resync is due: a periodic chance for the controller to check its objects again",
	"relist":                 "a relist: a new LIST",
	"410":                    "The watch failed with 410 Gone: its rv is too old",
	"410 Gone":               "The watch failed with 410 Gone: its rv is too old",
	"tombstone":              "a tombstone: a deletion with its last cached state",
	"SyncAll":                "one SyncAll delta, which stands for a whole resync",
}

// everyday are names that help to find a glossary entry, and that the path uses only in their
// everyday sense: a version of an object, to stop a program, a merge patch, a shared limit, a storage bucket.
// The last two are plain descriptions of what their entries name.
var everyday = []string{"version", "stop", "restart", "recreated", "merge", "limit", "bucket", "memory", "list again", "same resourceVersion"}

// notTerms matches labels that a reader can pass over: the client's Get, which is not the queue's; the sign
// for a modified object in a list of changes; a call of ByIndex with its result; and the title of the delay heap while it is empty.
var notTerms = regexp.MustCompile(`^ByIndex\(|^Get [\w-]+(:|：)|^Δ\x{a0}|^(delay heap|延迟堆)[:： ]+(empty|空)$`)

// moment is the text that a reader meets at one moment.
type moment struct {
	where   string
	lesson  string
	caption string   // can explain a term
	others  []string // questions, answers, buttons, notes in the code, and the labels of the diagram
	titles  []string // of the lesson or a chapter, and the labels that the diagram starts with; can announce a term that the same lesson explains
}

// walk returns the screens of the path for one client-go engine.
func walk(lang, engine string) (screens []moment) {
	for n := range start.Steps() {
		texts, _ := corepath.StartScreen(n, lang)
		screens = append(screens, moment{where: fmt.Sprint("start@", n), lesson: "start", titles: texts[:1], caption: texts[1] + " " + texts[2]})
	}
	for _, l := range corepath.Lessons() {
		pictures := pictures(l, lang, engine)
		for n, it := range l.Items {
			step := moment{where: fmt.Sprint(l.ID, "@", n), lesson: l.ID, caption: text.Plain(l.Said(lang, it.Beat, engine)),
				titles: []string{l.Text(lang, "title"), l.Text(lang, "question"), l.Text(lang, it.Chapter)}}
			for _, p := range pictures[n] {
				step.titles = append(step.titles, p.titles...)
				for _, label := range p.labels {
					if scenery := slices.ContainsFunc(slices.Concat(pictures[:2]...), func(p picture) bool { return slices.Contains(p.labels, label) }); scenery {
						step.titles = append(step.titles, label)
					} else {
						step.others = append(step.others, label)
					}
				}
			}
			if g := it.Gate; g != nil { // The question comes before the step, and its reasons with the step.
				screens = append(screens, moment{where: step.where + " question", lesson: l.ID, others: append([]string{l.Text(lang, g.ID)}, l.Options(lang, g.ID)...)})
				for option := range g.Options {
					step.others = append(step.others, l.Why(lang, g.ID, option))
				}
			}
			if it.Bug != nil {
				step.others = append(step.others, l.Text(lang, it.Bug.ID))
			}
			for _, a := range corepath.Actions(l) {
				if a.Step() == n {
					step.others = append(step.others, a.LabelIn(lang), a.CaptionIn(lang))
				}
			}
			screens = append(screens, step)
		}
	}
	return screens
}

// usage matches a name and its inflections. A name with capitals is an identifier. r.Get is not the queue's Get.
func usage(name string) *regexp.Regexp {
	switch {
	case name[0] >= 0x80 || name[len(name)-1] >= 0x80:
		return regexp.MustCompile(regexp.QuoteMeta(name))
	case name != strings.ToLower(name):
		return regexp.MustCompile(`(^|[^.\w])` + regexp.QuoteMeta(name) + `s?\b`)
	}
	return regexp.MustCompile(`(?i)\b` + regexp.QuoteMeta(name) + `(s|es|d|ed|ing)?\b`)
}

// early returns the first screen that uses a name before the screen at which it is explained, or "".
func early(screens []moment, name string, explained int) string {
	pattern, lower := usage(name), strings.ToLower(name)
	for _, s := range screens[:explained] {
		texts := append([]string{s.caption}, s.others...)
		if explained == len(screens) || s.lesson != screens[explained].lesson {
			texts = append(texts, s.titles...)
		}
		for _, said := range texts {
			if strings.Contains(strings.ToLower(said), lower) && !notTerms.MatchString(said) && pattern.MatchString(said) {
				return fmt.Sprintf("%s uses %q before a caption has explained it: %s", s.where, name, said)
			}
		}
	}
	if again := regexp.MustCompile(pattern.String() + " again|又变为 " + regexp.QuoteMeta(name)); explained < len(screens) && again.MatchString(screens[explained].caption) {
		return fmt.Sprintf("%s introduces %q as if the reader had met it before", screens[explained].where, name)
	}
	return ""
}

// explainedAt returns the screen whose caption defines a name, or len(screens).
func explainedAt(screens []moment, name string) int {
	for i, s := range screens {
		if words := definitions[name]; words != "" && strings.Contains(s.caption, words) && strings.Contains(strings.ToLower(s.caption), strings.ToLower(name)) {
			return i
		}
	}
	return len(screens)
}

func TestNoGlossaryTermAppearsBeforeACaptionExplainsIt(t *testing.T) {
	used := map[string]bool{}
	for _, engine := range scenarios.Find("first-light").Engines {
		en, zh := walk("en", engine), walk("zh", engine)
		for _, term := range scenarios.Glossary() {
			first := len(en)
			for _, name := range term.Names("en") {
				at := explainedAt(en, name)
				used[name] = used[name] || at < len(en)
				first = min(first, at)
				if fault := early(en, name, at); fault != "" && !slices.Contains(everyday, name) {
					t.Errorf("%s: %s", engine, fault)
				}
			}
			// A Chinese caption translates the English one, so it explains the term at the same step.
			if name := term.Names("zh")[0]; !slices.ContainsFunc(term.Names("en"), func(n string) bool { return slices.Contains(everyday, n) && first == len(en) }) {
				if fault := early(zh, name, first); fault != "" {
					t.Errorf("%s: %s", engine, fault)
				}
			}
		}
	}
	for name := range definitions {
		if !used[name] {
			t.Errorf("no caption has the definition of %q, or the glossary has no such name", name)
		}
	}
}

func TestTheWalkNoticesATermThatIsOnlyUsed(t *testing.T) {
	screens := []moment{{where: "one", lesson: "a", caption: "The FIFO is empty."}, {where: "two", lesson: "a", caption: "It is in " + definitions["FIFO"]}}
	if at := explainedAt(screens, "FIFO"); at != 1 || early(screens, "FIFO", at) == "" {
		t.Errorf("the first use of FIFO counts as its explanation")
	}
	if early([]moment{{caption: "`web` is dirty again, which means that it needs another reconcile."}}, "dirty", 0) == "" {
		t.Errorf("a definition may say that a key is dirty again")
	}
	screens[0] = moment{where: "one", lesson: "b", titles: []string{"Two FIFOs"}}
	if early(screens, "FIFO", 1) == "" {
		t.Errorf("the title of an earlier lesson may use FIFO")
	}
}

func TestNoLessonBringsMoreThanFiveTermsInFiveSteps(t *testing.T) {
	for _, engine := range scenarios.Find("first-light").Engines {
		steps := slices.DeleteFunc(walk("en", engine), func(s moment) bool { return s.caption == "" })
		terms := make([][]string, len(steps)+1)
		for _, term := range scenarios.Glossary() {
			first := len(steps)
			for _, name := range term.Names("en") {
				first = min(first, explainedAt(steps, name))
			}
			terms[first] = append(terms[first], term.ID)
		}
		for i := range len(steps) - 4 {
			if brought := slices.Concat(terms[i : i+5]...); len(brought) > 5 {
				t.Errorf("%s: the five steps from %s bring %v", engine, steps[i].where, brought)
			}
		}
	}
}
