package blocking

import (
	"fmt"
	"testing"
	"time"
)

func conditionSaying(name, reason, message string) string {
	return fmt.Sprintf(`"status":{"conditions":[{"type":%q,"status":"False","reason":%q,"message":%q}]},`, name, reason, message)
}

func TestACycleIsNamedFromEveryObjectThatLeadsToIt(t *testing.T) {
	const outside = 10
	for _, size := range []int{1, 2, 3, 8, 9, 30} {
		var all []Object
		for i := range outside + size {
			next := i + 1
			if next == outside+size {
				next = outside
			}
			spec := fmt.Sprintf(`"spec":{"dependsOn":[{"name":"w%d"}]},`, next)
			all = append(all, object(t, fmt.Sprint(widgets, " Widget w", i), newer, spec+condition("Ready", "False")))
		}
		source := after(time.Second, all...)
		for _, o := range all {
			expectStage(t, source, o, "blocked/blocked", "dependency cycle|Widget shop/w10|!Look first")
			if got := Follow(source, o, false).Cycle; len(got) != size || got[0].Name != "w10" {
				t.Errorf("%s leads to %v, want %d members", o.Ref, got, size)
			}
		}
		v := source.Overview("", proceed)
		if len(v.Causes) != 1 || len(v.Causes[0].Cycle) != size || v.Causes[0].size() != len(all) {
			t.Errorf("%d members: %+v", size, v.Causes)
		}
	}
}

func TestOnlyWaitingMakesACycle(t *testing.T) {
	w := func(head, spec, message string) Object {
		return object(t, widgets+" Widget "+head, "", `"spec":{`+spec+`},`+conditionSaying("Ready", "", message))
	}
	const named = "Widget shop/a → Widget shop/b → Widget shop/a"
	const toA, toB = `"widgetRef":{"name":"a"}`, `"widgetRef":{"name":"b"}`
	says(t, named, w("a", "", `waiting for Widget "b"`), w("b", "", `Widget "a" is not ready`))
	says(t, named, w("a", toB, "waiting for b"), w("b", toA, "waiting for a"))
	says(t, named, w("b Widget/a", `"dependsOn":["a"]`, ""), w("a", "", `waiting for Widget "b"`))
	says(t, named+"|Look first at Widget shop/c", w("a", `"dependsOn":["b"]`, ""), w("b", `"dependsOn":["a","c"]`, ""), w("c", "", "build failed"))
	says(t, "!cycle", w("a", toB, "waiting for b"), w("b", toA, "the disk is full"))
	says(t, "!cycle", w("a", "", `same host as Widget "b"`), w("b", "", `same host as Widget "a"`))
	says(t, "!cycle", w("a", `"dependsOn":["b","c"]`, ""), w("b", `"dependsOn":["c"]`, ""), w("c", "", ""))
	says(t, "!cycle", w("a", `"dependsOn":["b"]`, ""), object(t, widgets+" Widget b", "", `"spec":{"dependsOn":["a"]},`+ready))
}
