package changes

import (
	"testing"
	"time"
)

func TestRandomRule(t *testing.T) {
	numbers := func(kind, path string, pause time.Duration, n int, value func(int) int) func(*world, *thing) {
		return func(w *world, _ *thing) {
			o := w.create("user", kind, "o", nil)
			w.every(pause, n, func(i int) { o.set("op", path, value(i)) })
		}
	}
	const gadget = "Gadget.example.com"
	erratic := func(i int) int { return i * 37 % 101 }
	steady := func(path string) string { return "note hot-loop/steady " + path + ` ["op"]` }
	checkRule(t, []ruleCase{
		{"any number", `warning hot-loop/random spec.n ["op"]`, numbers(gadget, "spec.n", 5*second, 20, erratic)},
		{"too few", steady("spec.n"), numbers(gadget, "spec.n", 5*second, 19, erratic)},
		{"too slow", steady("spec.n"), numbers(gadget, "spec.n", 6*second, 20, erratic)},
		{"it counts", steady("spec.n"), numbers(gadget, "spec.n", 5*second, 20, func(i int) int { return i })},
		{"a few values", steady("spec.n"), numbers(gadget, "spec.n", 5*second, 20, func(i int) int { return i * 3 % 7 })},
		{"a measurement", `aside measured`, numbers(gadget, "status.n", 5*second, 20, erratic)},
		{"a node port", `warning hot-loop/random spec.healthCheckNodePort ["op"]`, numbers("Service", "spec.healthCheckNodePort", 90*second, 5, erratic)},
		{"two node ports", `note hot-loop/cycle spec.nodePort ["op"]`, numbers("Service", "spec.nodePort", 90*second, 6, func(i int) int { return i % 2 })},
		{"another field of a Service", steady("spec.n"), numbers("Service", "spec.n", 90*second, 5, erratic)},
		{"that name in another kind", steady("spec.nodePort"), numbers(gadget, "spec.nodePort", 90*second, 5, erratic)},
	})
}
