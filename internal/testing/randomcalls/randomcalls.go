// Package randomcalls writes seeded scenarios that call a lone DeltaFIFO or Indexer.
package randomcalls

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/scenarios"
)

// Headers is the number of consecutive seeds that cover every combination of options.
const Headers = len(headers)

const steps = 50

var (
	headers = [...]string{
		"DeltaFIFO", "DeltaFIFO\nknown: a b shop/a", "DeltaFIFO\nknown: none",
		"DeltaFIFO\nemit-replaced: off", "DeltaFIFO\nknown: a b shop/a\nemit-replaced: off", "DeltaFIFO\nknown: none\nemit-replaced: off",
		"Indexer", "Indexer\nknown: a@3/n1 b\nindexes: node=.spec.nodeName image=.spec.containers[*].image",
		"Indexer\nindexes: namespace image=.spec.containers[*].image",
	}
	writes   = []string{"Add KEY FIELDS", "Add KEY FIELDS", "Update KEY FIELDS", "Update KEY x2", "Delete KEY", "Delete KEY", "Replace LIST", "Resync"}
	getters  = []string{"Get KEY", "GetByKey KEY", "List", "ListKeys"}
	fifo     = []string{"Pop", "Pop", "Pop", "Pop", "Pop x2", "Pop x3", "HasSynced", "IsClosed", "KeyOf KEY", "Replace LIST"}
	requeues = []string{"Pop ErrRequeue", "AddIfNotPresent KEY", "AddIfNotPresent KEY"}
	indexer  = []string{"ByIndex ENTRY", "IndexKeys ENTRY", "ListIndexFuncValues INDEX", "Index INDEX KEY", "Index INDEX KEY FIELDS", "GetIndexers", "AddIndexers node=.spec.nodeName"}

	placeholder = regexp.MustCompile(`[A-Z]{3,}`)
	choices     = map[string][]string{
		"KEY":    {"a", "b", "c", "shop/a"},
		"LIST":   {"", "a", "c b", "a c shop/a", "b@90/n2 a b@91"},
		"INDEX":  {"node", "image", "image", "namespace"},
		"ENTRY":  {"node n1", "node n2", "image nginx", "image redis", "namespace shop"},
		"FIELDS": {"", "n1", "n2", "| spec: {containers: [{image: nginx}]}", "n1 | spec: {containers: [{image: redis}, {image: nginx}, {image: redis}]}"},
	}
)

// Scenario returns the text of a scenario. With removed, it also makes the calls that client-go 0.33 removed.
func Scenario(seed uint64, removed bool) string {
	r := rand.New(rand.NewPCG(seed, 0))
	pick := func(list []string) string { return list[r.IntN(len(list))] }
	text := fmt.Sprintf("id: random-calls-%d\nstructure: %s\n\n", seed, headers[seed%uint64(Headers)])
	l := must(scenarios.Parse("random.iq", text+"Resync"))
	world := must(sim.New(l.Config(l.Engines[0])))
	calls, late := slices.Concat(writes, fifo), []string{"Close"}
	switch {
	case l.Structure() == state.LoneIndexer:
		calls, late = slices.Concat(writes, getters, indexer), []string{"Replace LIST", "AddIndexers strict=.spec.nodeName!"}
	case removed:
		calls = slices.Concat(calls, getters, requeues)
	}
	for n := range steps {
		next := []string{pick(calls)}
		if n == steps*4/5 {
			next = late
		}
		for _, call := range next {
			call = strings.TrimSpace(placeholder.ReplaceAllStringFunc(call, func(name string) string { return pick(choices[name]) }))
			if world.Do(must(sim.ParseLineFor(l.Structure(), call)).Command) == nil {
				text += call + "\n"
			}
		}
	}
	return text
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
