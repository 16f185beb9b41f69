package conventions

import (
	"cmp"
	"slices"

	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

func (r *reading) readPod() {
	r.judge(meanings{"DisruptionTarget=True": Doubt})
	phase := rawjson.Text(r.status, "phase")
	r.Ended = phase == "Succeeded" || phase == "Failed"
	for i, f := range r.Facts {
		// A Pod that ran to completion is rightly not Ready.
		isAboutReadiness := f.Kind == FactCondition || f.Kind == FactContainer || f.Kind == FactGeneration
		if phase == "Succeeded" && isAboutReadiness {
			r.Facts[i].Signal = Normal
		}
	}
	r.demote("containerStatuses[", "initContainerStatuses[", "ephemeralContainerStatuses[") // other facts sum these up
	r.demoteContainersReady()
	r.readMemoryLimits()
	scheduler := cmp.Or(stringAt(r.spec, "schedulerName"), "default-scheduler")
	if scheduler != "default-scheduler" && stringAt(r.spec, "nodeName") == "" {
		r.add(Fact{Kind: FactField, Name: "spec.schedulerName", Value: scheduler, Weight: Major})
	}
	if !r.Ended {
		r.readRunningContainers()
	}
	if slices.ContainsFunc(r.Facts, func(f Fact) bool { return f.Reason == "Unschedulable" }) {
		r.readDemands()
	}
	for _, gate := range list(r.spec, "schedulingGates") {
		r.add(Fact{Kind: FactField, Name: "spec.schedulingGates", Value: stringAt(gate, "name"), Signal: Bad})
	}
}

func (r *reading) readContainers() {
	for _, c := range slices.Concat(list(r.status, "initContainerStatuses"), list(r.status, "containerStatuses")) {
		restarts, _ := number(c, "restartCount")
		fact := func(kind string, state []byte) Fact {
			return Fact{Kind: kind, Name: stringAt(c, "name"), Reason: stringAt(state, "reason"), Message: stringAt(state, "message"),
				ExitCode: rawjson.Text(state, "exitCode"), Since: Time(state, "finishedAt")}
		}
		isDown := rawjson.Text(c, "ready") == "false"
		for _, name := range []string{"waiting", "terminated"} {
			if state := rawjson.Lookup(c, "state", name); state != nil {
				f := fact(FactContainer, state)
				isDown = f.ExitCode != "0"
				f.Signal = badIf(isDown, Normal)
				r.add(f)
			}
		}
		if last := rawjson.Lookup(c, "lastState", "terminated"); last != nil || restarts > 0 {
			f := fact(FactLastExit, last)
			f.Restarts = restarts
			f.Signal = badIf(isDown && rawjson.Text(r.status, "phase") != "Succeeded", Normal)
			r.add(f)
		}
	}
}

// readRunningContainers adds the running containers that keep a Pod from being ready or from ending.
func (r *reading) readRunningContainers() {
	isRunning := func(c []byte) bool { return rawjson.Lookup(c, "state", "running") != nil }
	containers := list(r.status, "containerStatuses")
	for _, c := range slices.Concat(list(r.status, "initContainerStatuses"), containers) {
		if isRunning(c) && rawjson.Text(c, "ready") == "false" {
			r.add(Fact{Kind: FactUnready, Name: stringAt(c, "name"), Signal: Doubt})
		}
	}
	completed := slices.IndexFunc(containers, func(c []byte) bool { return rawjson.Text(c, "state", "terminated", "exitCode") == "0" })
	if completed < 0 || cmp.Or(stringAt(r.spec, "restartPolicy"), "Always") == "Always" {
		return
	}
	for _, c := range containers {
		if isRunning(c) {
			r.add(Fact{Kind: FactOutlives, Name: stringAt(c, "name"), Value: stringAt(containers[completed], "name"), Signal: Bad})
		}
	}
}

// demoteContainersReady makes that condition Minor if Ready says the same.
func (r *reading) demoteContainersReady() {
	for i, f := range r.Facts {
		repeats := func(ready Fact) bool {
			return ready.Name == "Ready" && ready.Value == f.Value && ready.Message == f.Message
		}
		if f.Name == "ContainersReady" && slices.ContainsFunc(r.Facts, repeats) {
			r.Facts[i].Weight = Minor
		}
	}
}

// readMemoryLimits adds the limits of the containers that ran out of memory.
func (r *reading) readMemoryLimits() {
	for _, f := range r.Facts {
		if f.Reason != "OOMKilled" {
			continue
		}
		r.setting("resources.limits.memory", rawjson.Text(r.spec, "resources", "limits", "memory"))
		r.eachContainer(func(path string, c []byte) {
			if stringAt(c, "name") == f.Name {
				r.setting(path+".resources.limits.memory", rawjson.Text(c, "resources", "limits", "memory"))
			}
		})
	}
}

// eachContainer visits the containers in a Pod's spec, with their paths below it.
func (r *reading) eachContainer(visit func(path string, container []byte)) {
	for _, field := range []string{"initContainers", "containers"} {
		for _, c := range list(r.spec, field) {
			visit(field+"["+clip(stringAt(c, "name"))+"]", c)
		}
	}
}

// isSidecar reports whether a container is an init container that runs for as long as the others do.
func (r *reading) isSidecar(name string) bool {
	return slices.ContainsFunc(list(r.spec, "initContainers"), func(c []byte) bool {
		return stringAt(c, "name") == name && stringAt(c, "restartPolicy") == "Always"
	})
}
