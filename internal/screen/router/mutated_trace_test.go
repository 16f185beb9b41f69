package router_test

import (
	"encoding/json"
	"flag"
	"math"
	"math/rand/v2"
	"runtime/debug"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
)

var mutations = flag.Uint64("mutations", 30, "number of mutated traces to replay per engine")

// mutateEvent changes one field of an event line. Unlike most byte mutations, it leaves valid JSON.
func mutateEvent(line string, random *rand.Rand) string {
	var event map[string]any
	if json.Unmarshal([]byte(line), &event) != nil || event["op"] == nil {
		return line
	}
	fields := []string{"op", "op", "op", "a", "b", "key", "val", "part", "actor", "before", "after"}
	switch field := fields[random.IntN(len(fields))]; field {
	case "op":
		event[field] = trace.Ops()[random.IntN(len(trace.Ops()))].String()
	case "a", "b":
		event[field] = []int64{-1, 0, 1, 2, 7, 410, math.MaxInt32, math.MaxInt64, math.MinInt64}[random.IntN(9)]
	default:
		event[field] = random.IntN(8)
	}
	return string(must(json.Marshal(event)))
}

func TestMutatedTracesAreReplayedAndDrawn(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds; make unit-slow runs it")
	}
	for engine, queue := range map[string]string{"classic": "client-go", "atomic": "priority"} {
		clean, _ := busyTrace(engine, queue)
		accepted := uint64(0)
		for seed := range *mutations {
			random := rand.New(rand.NewPCG(seed, 0))
			lines := strings.Split(strings.ReplaceAll(clean, "p1", []string{"p1", "frontend-7d9f8c6b5-xk2t5"}[seed%2]), "\n")
			for range 8 {
				i := random.IntN(len(lines))
				lines[i] = mutateEvent(lines[i], random)
			}
			data := strings.Join(lines, "\n")
			if _, err := trace.ReadFile(strings.NewReader(data)); err != nil {
				continue
			}
			accepted++
			func() {
				defer func() {
					if r := recover(); r != nil {
						t.Fatalf("%s, seed %d: %v\n%s", engine, seed, r, debug.Stack())
					}
				}()
				viewTrace(t, data, 20)
			}()
		}
		if t.Logf("%s: %d of %d traces were accepted", engine, accepted, *mutations); accepted < *mutations/10 {
			t.Error("too few traces reached the viewer")
		}
	}
}
