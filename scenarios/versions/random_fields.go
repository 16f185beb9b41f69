package versions

import (
	"fmt"
	"strings"
)

var (
	randomIndexes = []string{
		"namespace=.metadata.namespace", "image=.spec.containers[*].image", `app=.metadata.labels.app\.kubernetes\.io/name`,
		"note=.metadata.annotations.note", "place=.spec.nodeName,.status.phase", `main=.spec.containers[?(@.name=="c0")].image`,
	}
	randomTransforms = []string{"keep", "keep", "drop=.metadata.labels.tier", "drop=.spec.containers[*].image", "drop=.status", "fail=.metadata.labels.tier=db"}
	randomSelectors  = []string{"", "-l tier=web", "-l tier!=web", "-l !tier", "-l tier in (web, db),app.kubernetes.io/name", "-l app.kubernetes.io/name=1.10"}
	randomEntries    = []string{"namespace shop", "image nginx:1.27", "image ghcr.io/a/b:2", "app 1.10", "app web", `note ""`, "note a [b]", "place n1", "main nginx:1.27"}
)

func (g *gen) pick(choices ...string) string { return choices[g.r.IntN(len(choices))] }

// fields has namespaced Pods with labels and containers, indexes that come late, a transform and lookups.
func (g *gen) fields(engine string) error {
	first := g.r.IntN(len(randomIndexes) - 1)
	header := fmt.Sprintf("engines: %s\nhandlers: h0=observe\nindexes: %s\ntransform: %s",
		engine, strings.Join(randomIndexes[first:first+2], " "), g.pick(randomTransforms...))
	if err := g.begin(header, "S={x}  I={x}  found={x}  examined=x"); err != nil {
		return err
	}
	_, _, err := g.step(0, "start")
	for i := 0; i < randomSteps && err == nil; i++ {
		key := g.pick("shop/", "test/") + g.pick("p1", "p2", "p3")
		var lines []string
		switch n := g.r.IntN(100); {
		case n < 40:
			lines = []string{"create " + key + " | " + g.patch(), "run until idle", "update " + key + g.pick("", " n1") + " | " + g.patch()}
		case n < 45:
			lines = []string{"delete " + key}
		case n < 60 && engine != "classic": // its oldest releases refuse an index after the start
			lines = []string{"add-index " + g.pick(randomIndexes...)}
		case n < 75:
			lines = []string{"List " + g.pick("", "-n shop ", "-n absent ") + g.pick(randomSelectors...)}
		case n < 92:
			lines = []string{g.pick("ByIndex ", "IndexKeys ") + g.pick(randomEntries...)}
		default:
			lines = []string{"ListIndexFuncValues " + g.pick("image", "note", "app")}
		}
		_, _, err = g.step(0, lines...)
	}
	return err
}

// patch returns one line of YAML.
func (g *gen) patch() string {
	var containers []string
	for i := range g.r.IntN(4) {
		containers = append(containers, fmt.Sprintf("{name: c%d, image: %q}", i, g.pick("nginx:1.27", "nginx:1.28", "ghcr.io/a/b:2")))
	}
	return g.pick(
		fmt.Sprintf("spec: {nodeName: %s, containers: [%s]}", g.pick("n1", "n2", "null"), strings.Join(containers, ", ")),
		fmt.Sprintf("metadata: {labels: {tier: %s, app.kubernetes.io/name: %s}}", g.pick("web", "db", "null"), g.pick("web", "1.10", "null")),
		fmt.Sprintf("{metadata: {annotations: {note: %q}}, status: {phase: %s}}", g.pick("", "a [b]", "订单"), g.pick("Pending", "Running")),
	)
}
