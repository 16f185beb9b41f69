//go:build versions

package informer

import (
	"math/rand/v2"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/machine"
	"github.com/informerscope/informerscope/core/sim"
)

const randomWorlds = 60

var (
	randomActions  = []string{"reflector step", "reflector step", "controller step", "controller step", "h1 step", "h2 step", "step"}
	randomCommands = []string{
		"create KEY NODE", "create KEY NODE", "update KEY NODE", "delete KEY", "delete KEY",
		"update KEY | spec: {containers: [{image: NODE}, {image: n1}]}", "update KEY | metadata: {labels: {app: NODE}}",
		"bookmark", "close", "error(410)", "error(429)", "refuse error(504)", "refuse error(500)", "resync", "resync step",
		"add-handler h2=2s,resync=15s", "remove-handler h2", "add-index namespace=.metadata.namespace",
		"ByIndex image NODE", "List -n x -l app=NODE", "W1 read KEY",
	}
	rareCommands = []string{"stop", "restart", "W1 mutate KEY NODE"}
)

// randomWorld interleaves the informer's single actions with commands. Lessons mostly run each actor until it is idle.
func randomWorld(seed uint64) *sim.World {
	const commands = 250
	r := rand.New(rand.NewPCG(seed, 0))
	pick := func(choices ...string) string { return choices[r.IntN(len(choices))] }
	w := must(sim.New(sim.Config{
		Cluster: true, Engine: pick(machine.EngineNames()...), Start: pick("list", "stream"), Pages: r.IntN(3),
		Handlers: []string{"h1"}, Resync: time.Duration(r.IntN(2)) * time.Hour,
		Indexes:   []string{"image=.spec.containers[*].image", "byNode=.spec.nodeName"},
		Transform: pick("", "", "keep", "fail=.spec.nodeName=n3"),
	}))
	for range commands {
		line := pick(randomActions...)
		switch n := r.IntN(100); {
		case n == 0:
			line = pick(rareCommands...)
		case n < 5:
			line = "start"
		case n < 45:
			line = pick(randomCommands...)
		}
		line = strings.NewReplacer("KEY", pick("x/a", "x/b", "y/c"), "NODE", pick("n1", "n2", "n3")).Replace(line)
		_ = w.Do(must(sim.ParseCommand(line))) // it refuses what is not possible now
	}
	return w
}
