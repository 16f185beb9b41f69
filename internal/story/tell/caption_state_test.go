package tell

import (
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/text"
)

// evidence is what a claim is checked against.
type evidence struct {
	*state.State
	line   *timeline.Timeline
	before *state.State
	events []trace.Event
	verb   string
	name   string // the first group of the claim's pattern
}

func (e evidence) view(name string) string { return e.View(name, 0, 0) }

func (e evidence) has(view string) bool { return strings.Contains(e.view(view), e.name) }

func (e evidence) key() state.Key {
	id, _ := e.Find(e.name)
	k, _ := e.Key(id)
	return k
}

// addsOf counts the Adds of a key since a worker last took it.
func (e evidence) addsOf(name string) string {
	adds := 0
	for _, event := range e.Recorder().Since(1) {
		switch isOfKey := e.Text(event.Key) == name; {
		case event.Op == trace.Restart, isOfKey && event.Op == trace.QueueGet:
			adds = 0
		case isOfKey && event.Op == trace.QueueAdd:
			adds++
		}
	}
	return strconv.Itoa(adds)
}

// isOnServer reports whether the API server has the object, which is "p1" or "p1@5".
func (e evidence) isOnServer() bool {
	return slices.ContainsFunc(e.Server.Objects.Items, func(it state.Item) bool {
		return e.name == e.Name(it.Key) || e.name == e.Name(it.Key)+"@"+e.Recorder().Object(it.Object).RV
	})
}

// wasWatched reports whether no handler has had a tombstone of the key.
func (e evidence) wasWatched() bool {
	return !slices.ContainsFunc(e.Calls, func(c state.Call) bool { return e.Name(c.Note.Key) == e.name && c.Note.Flags&trace.NoteUnknown != 0 })
}

// isStaleRead reports whether an event reads the object from the cache while the API server has another version.
func (e evidence) isStaleRead(read trace.Event) bool {
	e.State = e.line.Seek(read.Seq)
	return read.Op == trace.WorkerRead && e.has("S") && !e.isOnServer()
}

func (e evidence) popped() bool {
	return slices.ContainsFunc(e.events, func(e trace.Event) bool { return e.Op == trace.FIFOBegin })
}

// claims maps a pattern in a caption to the condition under which the caption is true.
var claims = map[string]func(e evidence) bool{
	`Nothing happens`:                                   func(e evidence) bool { return e.verb == "run" || e.verb == "step" },
	`Everything is idle`:                                func(e evidence) bool { return e.view("F") == "[]" && e.view("pend") == "{}" },
	`closes the watch|sends a bookmark`:                 func(e evidence) bool { return e.Refl.Open },
	`No watch is open`:                                  func(e evidence) bool { return !e.Refl.Open },
	`finds nothing to replay`:                           func(e evidence) bool { return e.view("S") == "{}" },
	`already stopped`:                                   func(e evidence) bool { return e.before.Refl.State == "Stopped" },
	`informer (?:is|has) stopped`:                       func(e evidence) bool { return e.view("pend") == "{}" && !e.FIFO.Busy },
	`still processes the deltas`:                        func(e evidence) bool { return len(e.FIFO.Trays) > 0 },
	`running Pop finishes`:                              func(e evidence) bool { return e.FIFO.Busy },
	`A handler is removed`:                              func(e evidence) bool { return e.verb != "stop" },
	`stores (\S+). The informer has not`:                func(e evidence) bool { return !e.has("S") },
	`(\S+) goes to the back.*key is dirty,`:             func(e evidence) bool { return e.has("d") },
	`takes (\S+). The key moves`:                        func(e evidence) bool { return e.has("p") },
	`The queue is empty`:                                func(e evidence) bool { return e.view("q") == "[]" },
	`queue is (?:also |already )?paused|is also paused`: func(e evidence) bool { return e.Paused },
	`ends the pause\. Get can|is not paused`:            func(e evidence) bool { return !e.Paused },
	`keys stay queued`:                                  func(e evidence) bool { return e.view("q") != "[]" },
	`shut down and empty`:                               func(e evidence) bool { return e.view("q") == "[]" },
	`Get still returns the queued keys`:                 func(e evidence) bool { return !e.Paused },
	`cache now has ([^\s,.]+)`:                          func(e evidence) bool { return e.has("S") },
	`cache no longer has ([^\s,.]+)`:                    func(e evidence) bool { return !e.has("S") },
	`cached (\S+) is stale`:                             func(e evidence) bool { return e.has("S") && !e.isOnServer() },
	`reads the stale (\S+)`:                             func(e evidence) bool { return slices.ContainsFunc(e.events, e.isStaleRead) },
	`reads (\S+), the latest version`:                   func(e evidence) bool { return e.has("S") },
	`lacks (\w+), so OnDelete gets a tombstone`:         func(e evidence) bool { return !e.wasWatched() && !e.isOnServer() },
	`(\w+) merge into one entry in the queue`:           func(e evidence) bool { return e.key().Bits&trace.Queued != 0 },
	`(\d+) Adds of a merge`:                             func(e evidence) bool { return e.name == e.addsOf("a") },
	`(\w+) merge while W\d holds it`:                    func(e evidence) bool { return e.key().Bits == trace.Dirty|trace.Processing },
	`blocks in Get, although (\w+) is dirty`:            func(e evidence) bool { return e.key().Bits == trace.Dirty|trace.Processing },
	`while W\d holds (\w+)\. Different`:                 func(e evidence) bool { return e.has("p") },
	`(\w+) joins the queue at once`:                     func(e evidence) bool { return e.has("q") && strings.Contains(e.view("heap"), e.name+"@") },
	`(\w+) waits in the delay heap for another`:         func(e evidence) bool { return strings.Contains(e.view("heap"), e.name+"@") },
	`Failure (\d+) doubles the delay of a,`:             func(e evidence) bool { return strings.Contains(e.view("rq"), "a:"+e.name) },
	`FIFO holds (\d+) separate deltas`:                  func(e evidence) bool { return strconv.Itoa(len(e.FIFO.Tape)) == e.name },
	`lists all objects again`:                           func(e evidence) bool { return e.Refl.Lists > 1 },
	`resumes from resourceVersion (\d+)`:                func(e evidence) bool { return e.Refl.From == e.name },
	`connection is lost, so`:                            func(e evidence) bool { return e.Server.Link == "partition" },
	`cache keeps its objects`:                           func(e evidence) bool { return e.view("S") != "{}" },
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
	"Add a; W1 Get; Add a; Add a", "W1 Done", "AddRateLimited a x3", "AddAfter b 9s", "W1 read p2", "update p2; W1 read p2", "Add b; W2 Get",
	"Pause", "Pause; Add b; W1 Get", "Resume", "Pause; Add b; ShutDown; W2 Get", "ShutDown; W2 Get",
	"create p6; update p6; run until idle; W1 read p6",
	"create p5; run until idle; partition; delete p5; heal error(410); +5s run until idle", "delete p2; run until idle",
}

// sweep returns the commands of a random session.
func sweep(t *testing.T, dice *rand.Rand) []sim.Line {
	var commands []string
	for range 20 {
		commands = append(commands, []string{"", "", "+5s "}[dice.IntN(3)]+sweptCommands[dice.IntN(len(sweptCommands))])
	}
	lines, err := sim.ParseInline(strings.Join(commands, "; "))
	if err != nil {
		t.Fatal(err)
	}
	return lines
}

// neverEnds reports whether a run would wait in vain.
func neverEnds(l sim.Line, s *state.State) bool {
	makesNoList := s.Server.Link == "partition" || s.Refl.Open
	return l.Text == "list" && makesNoList || l.Text == "synced" && !s.FIFO.Synced
}

func TestCaptionsAgreeWithTheState(t *testing.T) {
	patterns, checked := map[string]*regexp.Regexp{}, map[string]int{}
	for claim := range claims {
		patterns[claim] = regexp.MustCompile(claim)
	}
	for seed := range 600 {
		dice := rand.New(rand.NewPCG(5, uint64(seed)))
		engine := sim.Engines()[seed%len(sim.Engines())]
		lines := sweep(t, dice)
		session := playground(t, engine)
		for i, l := range lines {
			before := session.Branch().Line.Head().Clone()
			if neverEnds(l, before) {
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
					if !holds(evidence{m.State, line, before, line.Events(m.Step), l.Verb, match[len(match)-1]}) {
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
		"+3s close":       "After 3 s: The API server closes the watch.",
		"+3s error(429)":  "After 3 s: The API server returns an error.",
		"+3s auto on":     "After 3 s: The workers now run automatically.",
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
