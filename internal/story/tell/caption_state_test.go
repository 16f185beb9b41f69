package tell

import (
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/text"
)

// evidence is what a claim is checked against.
type evidence struct {
	*state.State
	before *state.State
	events []trace.Event
	verb   string
	name   string // the first group of the claim's pattern
}

func (e evidence) view(name string) string { return e.View(name, 0, 0) }

func (e evidence) has(view string) bool { return strings.Contains(e.view(view), e.name) }

func (e evidence) popped() bool {
	return slices.ContainsFunc(e.events, func(e trace.Event) bool { return e.Op == trace.FIFOBegin })
}

// claims maps a pattern in a caption to the condition under which the caption is true.
var claims = map[string]func(e evidence) bool{
	`Nothing happens`:                       func(e evidence) bool { return e.verb == "run" || e.verb == "step" },
	`Everything is idle`:                    func(e evidence) bool { return e.view("F") == "[]" && e.view("pend") == "{}" },
	`closes the watch|sends a bookmark`:     func(e evidence) bool { return e.Refl.Open },
	`No watch is open`:                      func(e evidence) bool { return !e.Refl.Open },
	`finds nothing to replay`:               func(e evidence) bool { return e.view("S") == "{}" },
	`already stopped`:                       func(e evidence) bool { return e.before.Refl.State == "Stopped" },
	`informer (?:is|has) stopped`:           func(e evidence) bool { return e.view("pend") == "{}" && !e.FIFO.Busy },
	`still processes the deltas`:            func(e evidence) bool { return len(e.FIFO.Trays) > 0 },
	`running Pop finishes`:                  func(e evidence) bool { return e.FIFO.Busy },
	`A handler is removed`:                  func(e evidence) bool { return e.verb != "stop" },
	`(\S+) is in the cache. Listers`:        func(e evidence) bool { return e.has("S") },
	`stores (\S+). The informer has not`:    func(e evidence) bool { return !e.has("S") },
	`(\S+) goes to the back.*key is dirty,`: func(e evidence) bool { return e.has("d") },
	`takes (\S+). The key moves`:            func(e evidence) bool { return e.has("p") },
	`The queue is empty`:                    func(e evidence) bool { return e.view("q") == "[]" },
	`reported stays: p\d(@\d+)`: func(e evidence) bool {
		return e.popped() || strings.Contains(e.view("F"), "Deleted"+e.name)
	},
	`The (\w+) delta for \S+ goes into the FIFO`: func(e evidence) bool {
		return e.popped() || strings.Count(e.view("F"), e.name) > strings.Count(e.before.View("F", 0, 0), e.name)
	},
}

const relist = "error(410); reflector read; run until list"

// sweptCommands are the pieces of a random session. A command that is refused is left out.
var sweptCommands = []string{
	"create p1", "create p2; run until idle", "update p1; reflector read", "update p2; reflector read; controller pop",
	"create p3; run until idle; hold controller; delete p3; reflector read; " + relist, relist, "release controller",
	"close", "error(500)", "refuse error(429)", "bookmark", "partition", "heal", "compact", "latency 1s", "token lost",
	"resync", "stop", "create p4; reflector read; stop", "restart; start", "add-handler slow=7s", "remove-handler h1", "add-index name=.metadata.name",
	"step", "step; step; step", "run until idle", "run until synced", "auto on", "auto off", "set duration 2s",
	"Add a", "AddAfter a 2s", "W1 Get", "W1 ok", "W1 fail", "W2 Get",
}

func TestCaptionsAgreeWithTheState(t *testing.T) {
	patterns, checked := map[string]*regexp.Regexp{}, map[string]int{}
	for claim := range claims {
		patterns[claim] = regexp.MustCompile(claim)
	}
	for seed := range 600 {
		dice := rand.New(rand.NewPCG(5, uint64(seed)))
		engine := sim.Engines()[seed%len(sim.Engines())]
		var commands []string
		for range 14 {
			commands = append(commands, []string{"", "", "+5s "}[dice.IntN(3)]+sweptCommands[dice.IntN(len(sweptCommands))])
		}
		lines, err := sim.ParseInline(strings.Join(commands, "; "))
		if err != nil {
			t.Fatal(err)
		}
		session := playground(t, engine)
		for i, l := range lines {
			before := session.Branch().Line.Head().Clone()
			neverEnds := l.Text == "list" && before.Server.Link == "partition" || l.Text == "list" && before.Refl.Open
			if neverEnds || l.Text == "synced" && !before.FIFO.Synced {
				continue
			}
			if _, err := session.Do(session.Branch().Last(), l); err != nil {
				continue
			}
			line := session.Branch().Line
			m := at(line, line.Last())
			caption := text.Plain(to("en").Caption(m))
			for claim, holds := range claims {
				for _, match := range patterns[claim].FindAllStringSubmatch(caption, -1) {
					checked[claim]++
					if !holds(evidence{m.State, before, line.Events(m.Step), l.Verb, match[len(match)-1]}) {
						t.Fatalf("seed %d on %s: %q is false in %q after %v", seed, engine, match[0], caption, lines[:i+1])
					}
				}
			}
		}
	}
	for claim := range claims {
		if checked[claim] == 0 {
			t.Errorf("no caption matches %q", claim)
		}
	}
}

func TestCaptionsOfDroppedAndDelayedWork(t *testing.T) {
	const cached = "create p1; run until idle; hold controller; "
	for commands, want := range map[string]string{
		"+3s close":       "After 3s: The API server closes the watch.",
		"+3s error(429)":  "After 3s: The API server returns an error.",
		"+3s auto on":     "After 3s: The workers now run automatically.",
		cached + "resync": "A resync is requested.",
		cached + "delete p1@9; reflector read; " + relist:                               "The deletion that the watch reported stays: p1@9.",
		cached + "partition; delete p1; heal " + relist + "; run until idle; " + relist: "The newer tombstone replaces the older one.",
		"hold h1; create p1; run until idle; stop":                                      "The pending notifications of h1 are discarded.",
	} {
		line := played(t, "classic", commands)
		if got := text.Plain(to("en").Caption(at(line, line.Last()))); !strings.Contains(got, want) {
			t.Errorf("after %q: %q, want %q", commands, got, want)
		}
	}
}
