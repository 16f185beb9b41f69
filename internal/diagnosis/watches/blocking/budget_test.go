package blocking

import (
	"fmt"
	"testing"
	"time"
)

// readyPod returns a Pod on Node n that became ready at the time in the constant newer.
func readyPod(t *testing.T, head, labels string) Object {
	return object(t, "v1 Pod "+head, `"labels":{`+labels+`},`, `"spec":{"nodeName":"n"},"status":{"phase":"Running",
		"conditions":[{"type":"Ready","status":"True","lastTransitionTime":"2026-01-02T00:00:00Z"}]},`)
}

// budgetOf returns a budget that needs one Pod, and whose status counts some.
func budgetOf(t *testing.T, head, selector string, counted int) Object {
	allowed := map[bool]string{true: "True", false: "False"}[counted > 1]
	return object(t, "policy/v1 PodDisruptionBudget "+head, "", fmt.Sprintf(`"spec":{"selector":{"matchLabels":{%s}}},"status":{"desiredHealthy":1,
		"currentHealthy":%d,"disruptionsAllowed":%d,"conditions":[{"type":"DisruptionAllowed","status":%q}]},`, selector, counted, max(0, counted-1), allowed))
}

// answers is like says for a cluster.
func answers(t *testing.T, want string, age time.Duration, objects ...Object) {
	t.Helper()
	story := Follow(after(age, objects...), objects[0], false)
	expectParts(t, textOf(story.Lines("en", time.Time{}, false)), want)
	expectParts(t, textOf(story.Lines("zh", time.Time{}, false)), "!state.|!{name}|!{value}|!{wanted}")
}

const webLabel = `"app":"web"`

func TestTwoBudgetsForOnePodStopADrain(t *testing.T) {
	node := object(t, "v1 Node n", "", `"spec":{"unschedulable":true},`+ready)
	p, q := readyPod(t, "p", webLabel), readyPod(t, "q", webLabel)
	own, all := budgetOf(t, "own", webLabel, 2), budgetOf(t, "all", "", 2)
	const overlap = "Pod p matches more than one PodDisruptionBudget (all, own)"
	answers(t, overlap, time.Hour, node, p, q, own, all)
	answers(t, "shop/own is blocked|"+overlap, time.Hour, own, p, q, all)
	answers(t, "!PodDisruptionBudget", time.Hour, node, p, q, own, budgetOf(t, "other", `"app":"db"`, 2))
	answers(t, "shop/own is ready", time.Hour, own, p, q)
	// The API server evicts a pending Pod without a look at the budgets.
	answers(t, "!more than one", time.Hour, node, object(t, "v1 Pod p", `"labels":{`+webLabel+`},`, `"spec":{"nodeName":"n"},`+pending), own, all)
}

func TestABudgetThatMiscountsItsPods(t *testing.T) {
	node := object(t, "v1 Node n", "", `"spec":{"unschedulable":true},`+ready)
	p, q := readyPod(t, "p", webLabel), readyPod(t, "q", webLabel)
	const stale = "Its status is out of date. Ready Pods: 2, but the status counts"
	answers(t, stale+" 0|!Ready replicas", time.Hour, node, p, q, budgetOf(t, "b", webLabel, 0))
	answers(t, stale+" 1", time.Hour, node, p, q, budgetOf(t, "b", webLabel, 1))
	answers(t, "allows no eviction|!out of date", time.Hour, node, p, budgetOf(t, "b", webLabel, 1))
	answers(t, "!out of date", time.Second, node, p, q, budgetOf(t, "b", webLabel, 0))
	answers(t, "Widget shop/w is ready|"+stale, time.Hour, object(t, widgets+" Widget w", "", ready), p, q, budgetOf(t, "b Widget/w", webLabel, 0))
}
