package changes

import (
	"slices"
	"strings"
	"testing"
	"time"
)

func TestAnExemptionMustAccountForTheChanges(t *testing.T) {
	// flaps changes the owner's spec before one in so many flaps of a dependent.
	flaps := func(every int) func(*world, *thing) {
		return func(w *world, owner *thing) {
			settings := w.create("op", "ConfigMap", "settings", owner)
			w.every(20*second, 25, func(i int) {
				if i%every == 1 {
					owner.set("user", "spec.version", i)
				}
				settings.set("op", "data.colour", []string{"red", "blue"}[i%2])
			})
		}
	}
	alternates := func(path string, values ...string) func(*world, *thing) {
		return func(w *world, o *thing) { w.every(10*second, 8, func(i int) { o.set("op", path, values[i%2]) }) }
	}
	reapplies := func(pause time.Duration) func(*world, *thing) {
		return func(w *world, _ *thing) {
			w.every(pause, 7, func(int) { w.create("kubectl-client-side-apply", "ConfigMap", "settings", nil).send(TypeDeleted) })
		}
	}
	check(t, func(w *world) string { return strings.Join(w.Warnings(), " ") }, []ruleCase{
		{"two edits of the owner", KindLoop, flaps(12)},
		{"many edits of the owner", "", flaps(2)},
		{"real edits before a loop", KindLoop, func(w *world, o *thing) {
			hosts := []string{"a", "b", "c", "d"}
			w.every(time.Minute, len(hosts), func(i int) { o.set("op", "spec.hosts", hosts[:i+1]) })
			w.every(30*second, 6, func(int) {
				slices.Reverse(hosts)
				o.set("op", "spec.hosts", hosts)
			})
		}},
		{"a failure in lower case", KindLoop, alternates("status.state", "running", "failed")},
		{"a name that starts with message", KindLoop, alternates("spec.messageQueue.host", "east", "west")},
		{"a person deletes and applies", "", reapplies(40 * second)},
		{"a script deletes and applies", KindRecreate, reapplies(5 * second)},
	})
}
