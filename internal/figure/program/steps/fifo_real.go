package steps

import (
	"cmp"
	"fmt"
	"strconv"

	"github.com/informerscope/informerscope/core/machine"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/figure/program"
)

// describeRealFIFO gives a scene the engine and the captions of a RealFIFO, which is one list of deltas.
func (s *structure) describeRealFIFO(scene *Scene) {
	scene.fifoKind = "ordered"
	if s.Atomic {
		scene.fifoKind = atomicEngine(scene.ClientGo).Name
	}
	s.shareCaptions(scene, "Add Update Delete Replace Replace.empty Resync Resync.empty Resync.ignored Pop.blocked")
	scene.Wording["direct.joins"] = say("RealFIFO.joins")
}

// atomicEngine returns the engine of a RealFIFO with atomic events in a version of client-go. A copy without a
// version counts as the newest.
func atomicEngine(version string) *machine.Engine {
	var minor int
	_, _ = fmt.Sscanf(version, "v0.%d", &minor)
	if e := machine.EngineOf(minor); e.Atomic {
		return e
	}
	return machine.Newest()
}

// keylessDelta returns the fact of a delta that a RealFIFO queues for a whole list, a resync or a bookmark.
func keylessDelta(c *call, deltaType int64, object program.Value) fact {
	if deltaType != trace.DeltaReplacedAll {
		return fact{op: trace.FIFOMark, part: fifoPart, a: trace.Number(c.argument(0).Text), b: deltaType}
	}
	f := fact{op: trace.FIFOReplace, part: fifoPart, text: c.argument(1).Text, b: deltaType}
	for _, listed := range object.List {
		key := cmp.Or(listed.Key, objectOf("", listed).Body) // the FIFO does not call the key function for these
		f.list = append(f.list, ref{key, objectOf(key, listed)})
	}
	return f
}

func (f fact) isKeyless() bool { return f.op == trace.FIFOReplace || f.op == trace.FIFOMark }

// realPopCaption describes a Pop of some deltas, by the names of their types.
func realPopCaption(c *call, types []string) Message {
	if len(types) != 1 {
		return say("RealFIFO.PopBatch", "n", strconv.Itoa(len(types)))
	}
	id := "RealFIFO.Pop"
	if types[0] == trace.DeltaNames[trace.DeltaSyncAll] || types[0] == trace.DeltaNames[trace.DeltaBookmark] {
		id += ".keyless"
	}
	return say(id, "method", c.Name, "type", types[0])
}
