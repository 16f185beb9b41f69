package loop

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/scenarios"
)

const defaultScenarios = 100

var scenariosFlag = flag.Uint64("scenarios", defaultScenarios, "number of random scenarios")

func TestRandomScenarios(t *testing.T) {
	seen, compared := map[string]int{}, 0
	for seed := *seedFlag; seed < *seedFlag+*scenariosFlag; seed++ {
		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			text := randomScenario(seed)
			defer func() {
				if t.Failed() {
					t.Logf("repeat with -seed %d -scenarios 1\n%s", seed, text)
				}
			}()
			l, err := scenarios.Parse("random.iq", text)
			if err != nil {
				t.Fatal(err)
			}
			s := simulate(t, l)
			compared += s.verify(t)
			for _, r := range s.history {
				seen[r.Type+" "+strings.TrimRight(r.Outcome, "0123456789")]++
			}
		})
	}
	fmt.Printf("%d random scenarios: %d reconciles, %d comparisons\n", *scenariosFlag, seen["reconcile "], compared)
	t.Log(seen)
	for _, record := range []string{
		"handled filtered", "handled unmapped", "read stale", "read NotFound", "write noop", "write Conflict", "write AlreadyExists",
		"write Forbidden", "return error", "return TerminalError", "return RequeueAfter", "return Requeue", "return panic",
		"wait ", "wake ", "check ", "timer ", "resync ", "gc ",
	} {
		if seen[record] == 0 && *scenariosFlag >= defaultScenarios && !t.Failed() {
			t.Errorf("no scenario produced the record %q", record)
		}
	}
}

// grammar maps each <symbol> to its alternatives, separated by |. A semicolon ends a line.
var grammar = map[string]string{
	"scenario": `id: random;title: Random;queue: <queue>;<resync>;` +
		`kind Widget spec.n:int spec.config status.n:int status.at:time;` +
		`object Widget a <Widget>;object Widget b spec.config=a <Widget>;object Widget c labels.app=a;<objects><objects>` +
		`<cache>controller one {;<controller>};<second>variant other {;<cache>controller one {;<controller>};};`,
	"queue":   `priority|client-go`,
	"resync":  `|||resync: 1s;`,
	"objects": `|object ConfigMap <unused> <ConfigMap>;|object Pod <unused> <owner> <Pod>;|object Deployment <unused> <owner>;`,
	"cache":   `|||cache <kind> selector app=a;|cache <kind> disabled;`,
	"second":  `||controller two {;<controller>};`,
	"kind":    `Widget|Widget|Pod|Pod|ConfigMap|Deployment`,
	"name":    `a|b|c`,

	"controller": `For Widget<with>;Owns Pod<every><with>;<watch><watch><workers><option>Reconcile {;w = <reader>Get Widget;<body><end>;};`,
	"every":      `|| MatchEveryOwner`,
	"watch": `||Owns Deployment<with>;|Owns Widget<every>;|Watches ConfigMap -> referencedBy spec.config<with>;|Watches <kind> -> all<with>;|` +
		`Watches <kind> -> namedIn labels.app<with>;|Watches <kind> -> sameName with FieldChanged labels.app;`,
	"with":      `||| with <predicate>| with <predicate> or <predicate>| with <predicate>, <predicate>`,
	"predicate": `GenerationChanged|GenerationChanged|ResourceVersionChanged|LabelChanged|AnnotationChanged|LabelSelector app=a`,
	// The timeout never coincides with a sync poll, because Go would pick either one.
	"option": `||ReconciliationTimeout <timeout>;|RateLimiter 100ms 400ms;|` +
		`UsePriorityQueue false;|WithEventFilter <predicate>;`,
	"workers": `||MaxConcurrentReconciles 2;|MaxConcurrentReconciles 3;`,
	"timeout": `33ms|333ms`,

	"body": `<statement>|<statement><statement>|<statement><statement><statement>`,
	"statement": `<write>|<write>|<write>|<children>|<children>|<read>|<finalizer>|Sleep <duration>;|` +
		`if <condition> {;<return>;};|if <condition> {;<statement>} else {;<statement>};`,
	"write": `w.status.n = <number>;<try>Status.<update> w;|w.spec.n = <n>;<try><update> w;|w.labels.app = <text>;<try><update> w;|` +
		`w.annotations.note = <text>;w.status.n = 1;<try><update> w;|w.status.at = nowSeconds;Status.<update> w;|` +
		`if attempt < <rounds> {;w.status.at = now;try Status.<update> w;if Conflict {;<return>;};};`,
	"rounds": `3|3|4|4|5|5|6|6|7|120`,
	"children": `pods = <reader>List Pod ownedBy w;if attempt < 8 && !expecting {;repeat w.spec.n - len(pods) {;<try><expect>Create Pod generateName=name+"-" owner=w labels.app=name;};};|` +
		`pods = List Pod where labels.app == name;for p in pods {;if i >= w.spec.n && attempt < 8 {;<try><expect>Delete p;};};|` +
		`pods = List Pod;for p in pods {;p.status.phase = "Running";<try>Status.<update> p;};|` +
		`d = try Get Deployment name;if NotFound {;Create Deployment name=name owner=w;} else {;d.spec.replicas = w.spec.n;<update> d;};|` +
		`try Create Pod name=<text> plainOwner=w;if err && !AlreadyExists {;return err;};`,
	"read":      `cm = <try><reader>Get ConfigMap w.spec.config;|cm = try Get ConfigMap name;cm.data.k = <text>;try <update> cm;|secrets = <try>List Secret;`,
	"finalizer": `if !deleting(w) {;AddFinalizer w "example.com/f";} else if hasFinalizer(w, "example.com/f") {;RemoveFinalizer w "example.com/f";};<update> w;`,
	"condition": `attempt < 3|attempt == 2|name == "<name>"|w.spec.n > 1|w.status.n != w.generation|deleting(w)`,
	"end":       `return|return|<return>`,
	"return": `return RequeueAfter <period><priority>|return RequeueAfter -1s|return Requeue<priority>|return Requeue, RequeueAfter <period>|` +
		`return error "e"<priority>|return RequeueAfter <period>, error "e"|return TerminalError "e"|return Requeue, TerminalError "e"|panic`,
	"priority": `||, Priority 7|, Priority -200`,
	"reader":   `|||||APIReader.`,
	"try":      `||try `,
	"expect":   `|expect `,
	"update":   `Update|Update|Patch`,
	"n":        `0|1|2|3`,
	"number":   `<n>|w.spec.n|w.generation`,
	"text":     `name|"a"|""`,
	"duration": `5ms|20ms|100ms|500ms|1s`,
	"period":   `500ms|1s|2s`,

	"Widget":     `spec.n=<n>|spec.n=<n>|spec.config=<name>|status.n=<n>|<metadata>|<metadata>`,
	"Pod":        `status.phase=Failed|<metadata>`,
	"ConfigMap":  `data.k=<name>|data.other=<name>|<metadata>`,
	"Deployment": `spec.replicas=<n>|status.readyReplicas=<n>|<metadata>`,
	"metadata":   `labels.app=a|labels.app=<name>|labels.app=|labels.tier=x|annotations.note=<name>|finalizers=example.com/f|finalizers=`,
	"owner":      `owner=Widget/<name>|owner=Widget/<name>|plainOwner=Widget/<name>`,
	"object":     `Widget <name> <Widget>|Widget <name> <Widget>|Pod <name> <owner> <Pod>|ConfigMap <name> <ConfigMap>|Deployment <name> <Deployment>`,

	"command": `<kubectl>|<kubectl>|<kubectl>|<run>|<run>|<run>|<actor> step|<actor> step|<fault>|<fault>`,
	"kubectl": `kubectl create <object>|kubectl patch <object>|kubectl patch <object>|kubectl patch <kind> --all <metadata>|` +
		`kubectl patch <kind> --all <owner>|kubectl delete <kind> <name>|kubectl delete Pod --all`,
	"run": `run until idle|run for <duration>|run for <duration>|step;step;step`,
	"fault": `lag <kind> <duration>|lag <kind> <duration>|lag <kind> 0s|hold <actor>|hold <actor>|resync|<restart>|` +
		`forbid <request> <kind>|forbid list Secret`,
	"restart": `restart|deploy other`,
	"request": `list|get|create|update|patch|delete`,
	"actor":   `W1|W1|W2|<kind>.watch|<kind>.cache|one.Widget|one.Pod|gc`,
}

var symbol = regexp.MustCompile(`<\w+>`)

type generator struct {
	*rand.Rand
	names int
}

func newGenerator(seed uint64) *generator { return &generator{Rand: rand.New(rand.NewPCG(seed, 0))} }

func (g *generator) expand(text string) string {
	return symbol.ReplaceAllStringFunc(strings.ReplaceAll(text, ";", "\n"), func(name string) string {
		if name == "<unused>" {
			g.names++
			return string(rune('a' + g.names - 1))
		}
		return g.expand(pick(g.Rand, strings.Split(grammar[strings.Trim(name, "<>")], "|")...))
	})
}

// randomScenario returns the text of a scenario file. It tries each command on a simulation and
// leaves out those that are invalid at that point, such as a patch of a missing object.
func randomScenario(seed uint64) string {
	g := newGenerator(seed)
	text := g.expand("<scenario>")
	l := must(scenarios.Parse("random.iq", text+"\nstart\n"))
	w := must(sim.New(l.Config(l.Engines[0])))
	var undo []string
	do := func(lines string) {
		for line := range strings.SplitSeq(lines, "\n") {
			// A real timer cannot be overtaken.
			for stateOf(w).timerDue {
				check(w.Do(sim.Command{Verb: "step"}))
				text += "\nstep\n"
			}
			if c := must(sim.ParseLine(line)); w.Do(c.Command) == nil {
				text += "\n" + line + "\n"
				if opposite := opposites.Replace(line); opposite != line {
					undo = append(undo, opposite)
				}
			}
		}
	}
	do("start")
	for range 30 {
		if do(g.expand("<command>")); len(undo) > 0 && g.IntN(5) == 0 {
			do(undo[0])
			undo = undo[1:]
		}
	}
	do(strings.Join(slices.Concat(undo, []string{"run for 2s"}), "\n"))
	return text
}

var opposites = strings.NewReplacer("hold ", "release ", "forbid ", "permit ")
