package blocking

import (
	"testing"
	"time"
)

func TestAPodThatNoSchedulerHasSeen(t *testing.T) {
	pod := func(spec, status string) Object { return object(t, "v1 Pod p", newer, `"spec":{`+spec+`},`+status) }
	plain, custom := pod("", pending), pod(`"schedulerName":"packer"`, pending)
	expectStage(t, after(time.Hour, plain), plain, "blocked/blocked", `No scheduler|"default-scheduler"`)
	expectStage(t, after(time.Hour, custom), custom, "blocked/blocked", `No scheduler|"packer"`)
	expectStage(t, after(time.Second, custom), custom, "unknown/starting", "!No scheduler")
	says(t, "normal for a new Pod|!No scheduler|!blocked", custom)
	expectParts(t, textOf(snapshotOf(custom).Overview("", proceed).Lines("en", false)), "0 blocked|0 ready")
	rejected := after(time.Hour, plain, warning(t, "p", "FailedScheduling", "no room", ""))
	expectStage(t, rejected, plain, "blocked/blocked", "no room|!No scheduler")
	for _, p := range []Object{
		pod(`"schedulingGates":[{"name":"a"}]`, pending),
		pod(`"nodeName":"n"`, pending),
		pod("", condition("PodScheduled", "False")),
		pod("", `"status":{"phase":"Pending","nominatedNodeName":"n"},`),
	} {
		expectParts(t, textOf(Follow(after(time.Hour, p), p, false).Lines("en", time.Time{}, true)), "!No scheduler")
	}
}
