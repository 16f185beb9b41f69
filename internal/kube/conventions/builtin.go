package conventions

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/kube/health"
	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

// meanings gives the signal of conditions, as "Type=Status".
type meanings map[string]Signal

// readBuiltIn applies the rules of a built-in kind, and reports whether there are any.
func (r *reading) readBuiltIn() bool {
	switch r.kind {
	case "Pod":
		r.readPod()
	case "Deployment.apps", "ReplicaSet.apps", "ReplicationController", "StatefulSet.apps", "DaemonSet.apps":
		r.judge(meanings{"Available=True": Normal, "Progressing=False": Bad})
		r.readWorkload()
	case "Job.batch":
		r.judge(meanings{"FailureTarget=True": Bad})
		r.specFlag("suspend", badIf(!r.isTrue("Complete"), Normal))
		r.Ended = r.isTrue("Complete") || r.isTrue("Failed")
		if !r.Ended {
			active, _ := number(r.status, "active")
			r.promote("active", "succeeded", "failed")
			r.add(Fact{Kind: FactRunning, Since: Time(r.status, "startTime"), Signal: badIf(active == 0, Doubt)})
		}
	case "CronJob.batch":
		r.readCronJob()
	case "GatewayClass.gateway.networking.k8s.io":
		if !slices.ContainsFunc(r.Facts, func(f Fact) bool { return f.OldGeneration > 0 }) {
			r.judge(meanings{"Accepted=True": Good, "SupportedVersion=False": Doubt})
		}
	case "ResourceClaim.resource.k8s.io":
		r.readAllocation()
	case "Service":
		for _, port := range list(r.spec, "ports") {
			from := rawjson.Text(port, "port")
			r.setting("ports", from+" → "+cmp.Or(rawjson.Text(port, "targetPort"), from))
		}
		if rawjson.Text(r.spec, "type") == "LoadBalancer" {
			r.readAddress(Bad, Normal) // its endpoints decide whether it is ready
		}
	case "Ingress.networking.k8s.io", "Ingress.extensions":
		r.readAddress(Doubt, Good) // some ingress controllers publish no address
	case "Node":
		// The Node Problem Detector sets these conditions, and leaves Ready true.
		r.judge(meanings{"ReadonlyFilesystem=True": Doubt, "FrequentKubeletRestart=True": Doubt, "FrequentContainerdRestart=True": Doubt,
			"FrequentDockerRestart=True": Doubt, "FrequentUnregisterNetDevice=True": Doubt})
		r.demote("images[", "nodeInfo.", "daemonEndpoints.", "runtimeHandlers[", "features.")
		r.specFlag("unschedulable", Doubt)
		r.readTaints()
	case "Namespace":
		r.judge(meanings{"NamespaceContentRemaining=True": Bad, "NamespaceFinalizersRemaining=True": Bad,
			"NamespaceContentRemaining=False": Normal, "NamespaceFinalizersRemaining=False": Normal})
	case "PersistentVolumeClaim":
		r.judge(meanings{"Resizing=True": Bad, "FileSystemResizePending=True": Bad})
	case "VolumeAttachment.storage.k8s.io":
		r.judgeField("attached", badIf(rawjson.Text(r.status, "attached") != "true", Good))
		r.judgeField("attachError.message", Bad)
		r.judgeField("detachError.message", Bad)
	case "HorizontalPodAutoscaler.autoscaling":
		// Version 1 of the API keeps the conditions in an annotation.
		conditions, _ := rawjson.Compact([]byte(stringAt(r.meta, "annotations", "autoscaling.alpha.kubernetes.io/conditions")))
		r.walk(conditions, place{}.member("conditions"))
		r.judge(meanings{"AbleToScale=False": Bad, "ScalingActive=True": Good})
		r.judgeUnable("ScalingActive", func(reason string) bool { return reason != "ScalingDisabled" }) // that target has no replicas
	case "PodDisruptionBudget.policy":
		r.judge(meanings{"DisruptionAllowed=True": Good, "DisruptionAllowed=False": Doubt})
		r.judgeUnable("DisruptionAllowed", func(reason string) bool { return reason == "SyncFailed" })
		guardsNothing := rawjson.Text(r.status, "expectedPods") == "0"
		if wanted, ok := number(r.status, "desiredHealthy"); ok && !guardsNothing {
			r.replicas("ready", "currentHealthy", wanted, Normal)
		}
	case "CustomResourceDefinition.apiextensions.k8s.io":
		r.judge(meanings{"NonStructuralSchema=True": Doubt, "Terminating=True": Bad})
	case "APIService.apiregistration.k8s.io", "PersistentVolume":
	default:
		return false
	}
	return true
}

// judge replaces the general conventions: fields get no signal, and some conditions get another.
func (r *reading) judge(known meanings) {
	for i := range r.Facts {
		f := &r.Facts[i]
		if f.Kind == FactField {
			f.Signal = Neutral
		} else if signal, ok := known[f.Name+"="+f.Value]; ok {
			f.Signal = signal
		}
	}
}

// judgeUnable makes a false condition Bad if its reason means that the object cannot do its job.
func (r *reading) judgeUnable(condition string, isUnable func(reason string) bool) {
	for i, f := range r.Facts {
		if f.Name == condition && f.Value == "False" && isUnable(f.Reason) {
			r.Facts[i].Signal = Bad
		}
	}
}

func (r *reading) judgeField(path string, signal Signal) {
	if i := slices.IndexFunc(r.Facts, func(f Fact) bool { return f.Kind == FactField && f.Name == path }); i >= 0 {
		r.Facts[i].Signal = signal
	}
}

// promote makes some fields Major.
func (r *reading) promote(paths ...string) {
	for i, f := range r.Facts {
		if f.Kind == FactField && slices.Contains(paths, f.Name) {
			r.Facts[i].Weight = Major
		}
	}
}

// demote makes the fields Minor whose paths start with one of some prefixes.
func (r *reading) demote(prefixes ...string) {
	for i, f := range r.Facts {
		hasPrefix := func(prefix string) bool { return strings.HasPrefix(f.Name, prefix) }
		if f.Kind == FactField && slices.ContainsFunc(prefixes, hasPrefix) {
			r.Facts[i].Weight = Minor
		}
	}
}

func (r *reading) isTrue(condition string) bool {
	return slices.ContainsFunc(r.Facts, func(f Fact) bool { return f.Kind == FactCondition && f.Name == condition && f.Value == "True" })
}

func (r *reading) readAddress(without, with Signal) {
	addresses := list(r.status, "loadBalancer", "ingress")
	if len(addresses) == 0 {
		r.add(Fact{Kind: FactNoAddress, Signal: without})
	}
	r.judgeField("loadBalancer.ingress[0].ip", with)
	r.judgeField("loadBalancer.ingress[0].hostname", with)
}

// replicas compares a count in the status with the wanted number. If that is reached, the fact gets the given
// signal, or is left to the plain field if that is Neutral.
func (r *reading) replicas(name, field string, wanted int64, reached Signal) (isReached bool) {
	have, _ := number(r.status, field)
	if signal := badIf(have < wanted, reached); signal != Neutral {
		r.add(Fact{Kind: FactReplicas, Name: name, Value: decimal(have), Wanted: decimal(wanted), Signal: signal})
	}
	return have >= wanted
}

func (r *reading) readWorkload() {
	r.specFlag("paused", Doubt)
	ready, available, updated := "readyReplicas", "availableReplicas", r.updatedField()
	wanted, known := number(r.spec, "replicas")
	if r.kind == "DaemonSet.apps" {
		ready, available, updated = "numberReady", "numberAvailable", "updatedNumberScheduled"
		wanted, known = number(r.status, "desiredNumberScheduled")
	}
	if !known {
		return
	}
	allReady := r.replicas("ready", ready, wanted, Good)
	delay, _ := number(r.spec, "minReadySeconds")
	// kubectl rollout status does not wait for a StatefulSet's minReadySeconds.
	needsAvailable := r.kind != "StatefulSet.apps" && (r.counts(available) || delay > 0)
	if allReady && needsAvailable {
		r.replicas("available", available, wanted, Neutral)
	}
	revision := stringAt(r.status, "currentRevision")
	isSettled := revision != "" && revision == cmp.Or(stringAt(r.status, "updateRevision"), revision)
	rollsOut := r.kind != "ReplicaSet.apps" && r.kind != "ReplicationController" && stringAt(r.spec, "updateStrategy", "type") != "OnDelete"
	if rollsOut && (r.counts(updated) || !isSettled) {
		partition, _ := number(r.spec, "updateStrategy", "rollingUpdate", "partition")
		r.replicas("updated", updated, wanted-partition, Neutral)
	}
	total, _ := number(r.status, "replicas")
	if total > wanted {
		r.add(Fact{Kind: FactReplicas, Name: "total", Value: decimal(total), Wanted: decimal(wanted), Signal: Bad})
	}
	current, _ := number(r.status, updated)
	isRolling := r.kind == "Deployment.apps" && r.counts(updated) && total > current
	if isRolling {
		r.add(Fact{Kind: FactReplicas, Name: "old", Value: decimal(total - current), Wanted: "0", Signal: Doubt})
	}
	r.readOldPods()
	r.readStrategy(isRolling)
}

// readOldPods adds a fact if a workload's strategy leaves Pods with an earlier template.
func (r *reading) readOldPods() {
	var s health.Status
	switch r.kind {
	case "StatefulSet.apps":
		s = r.statefulSetHealth()
	case "DaemonSet.apps":
		s = r.daemonSetHealth()
	}
	f := Fact{Kind: FactOldPods, Name: s.Reason, Value: strconv.Itoa(s.Updated), Wanted: strconv.Itoa(s.Wanted)}
	switch s.Reason {
	case health.OnDelete: // the update waits for somebody who may not know that
		f.Signal = Doubt
		r.add(f)
	case health.Partitioned: // the spec asks for these old Pods
		f.Signal, f.Weight = Normal, Major
		r.add(f)
	}
}

// readStrategy adds the settings that can make a rollout wait. The default strategy matters only during a rollout.
func (r *reading) readStrategy(isRolling bool) {
	for _, field := range []string{"strategy", "updateStrategy"} {
		if strategy := stringAt(r.spec, field, "type"); isRolling || strategy != "RollingUpdate" {
			r.setting(field+".type", strategy)
		}
	}
	if isRolling {
		r.setting("strategy.rollingUpdate", Labels(rawjson.Lookup(r.spec, "strategy", "rollingUpdate")))
	}
	if partition, _ := number(r.spec, "updateStrategy", "rollingUpdate", "partition"); partition > 0 {
		r.setting("updateStrategy.rollingUpdate.partition", decimal(partition))
	}
	if delay, _ := number(r.spec, "minReadySeconds"); delay > 0 {
		r.setting("minReadySeconds", decimal(delay))
	}
}
