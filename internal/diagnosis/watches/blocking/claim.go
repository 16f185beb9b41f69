package blocking

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/kube/conventions"
)

// gatherUsers adds the Pods that use a PersistentVolumeClaim.
func (m *family) gatherUsers(bindsLate bool) Coverage {
	claim := m.parent
	coverage := m.List(Query{Kind: "Pod", Namespace: claim.Ref.Namespace, Claim: claim.Ref.Name}, func(pod Object) {
		isScheduled := pod.text("spec", "nodeName") != ""
		switch {
		case claim.deleting(): // an unscheduled Pod does not protect it
			m.add(pod, user, roleIf(isScheduled, obstacle))
		default:
			m.add(pod, user, roleIf(bindsLate && lacksNode(pod.state()), part))
		}
	})
	hasNoPods := m.node.Related == 0 && coverage != Partial
	m.node.unused = bindsLate && hasNoPods && !m.comesFromPod()
	return coverage
}

// comesFromPod reports whether a Pod has led to the current object.
func (f *follower) comesFromPod() bool {
	return slices.ContainsFunc(f.path, func(s State) bool { return s.Object.Kind == "Pod" })
}

// waitsForPod reports whether a claim gets its volume only when a Pod that uses it is scheduled.
func (m *family) waitsForPod() bool {
	claim := m.parent
	hasConsumer := claim.text("metadata", "annotations", "volume.kubernetes.io/selected-node") != ""
	if !isUnbound(claim) || hasConsumer || m.comesFromPod() {
		return false
	}
	if name := claim.text("spec", "storageClassName"); name != "" {
		class, missing := m.Get(conventions.Reference{Ref: conventions.Ref{Group: "storage.k8s.io", Kind: "StorageClass", Name: name}})
		if missing != Unread {
			return class.text("volumeBindingMode") == "WaitForFirstConsumer"
		}
	}
	m.readEvents(m.node, claim)
	return len(m.node.NormalEvents) > 0 && m.node.NormalEvents[0].Reason == "WaitForFirstConsumer"
}

func isUnbound(claim Object) bool {
	return claim.text("status", "phase") == "Pending" && claim.text("spec", "volumeName") == "" && !claim.deleting()
}

// gatherReservedVolumes adds the volumes that an earlier claim with the same name has left, if the claim finds no other.
func (m *family) gatherReservedVolumes() {
	claim := m.parent
	if !isUnbound(claim) {
		return
	}
	m.readEvents(m.node, claim)
	events := slices.Concat(m.node.Events, m.node.NormalEvents)
	isProvisioned := claim.text("metadata", "annotations", "volume.kubernetes.io/storage-provisioner") != "" ||
		slices.ContainsFunc(events, func(e Event) bool { return e.Reason == "ExternalProvisioning" || e.Reason == "Provisioning" })
	if isProvisioned {
		return
	}
	m.List(Query{Kind: "PersistentVolume", ReservedFor: claim.Ref.Key()}, func(volume Object) {
		hasClass := volume.text("spec", "storageClassName") == claim.text("spec", "storageClassName")
		if uid := volume.text("spec", "claimRef", "uid"); hasClass && uid != "" && uid != claim.UID {
			m.add(volume, reserved, obstacle)
		}
	})
}

// reservation returns the NAMESPACE/NAME of the claim that a PersistentVolume is reserved for.
func (o Object) reservation() string {
	return o.text("spec", "claimRef", "namespace") + "/" + o.text("spec", "claimRef", "name")
}

// schedulerMessage returns why a Pod is not scheduled, in lower case, or "".
func schedulerMessage(pod State) string {
	for _, f := range pod.Facts {
		if f.Name == "PodScheduled" && f.Value == "False" {
			return strings.ToLower(f.Message)
		}
	}
	return ""
}

// lacksNode reports whether the scheduler rejects a Pod for a reason other than its volumes. A pending claim then
// waits for the Pod, as its first consumer.
func lacksNode(pod State) bool {
	message := schedulerMessage(pod)
	isAboutVolumes := strings.Contains(message, "volume") || strings.Contains(message, "pvc") || strings.Contains(message, "free storage")
	return message != "" && !isAboutVolumes
}

// lacksDevice reports whether the scheduler can be rejecting a Pod because of its ResourceClaims.
func lacksDevice(pod State) bool {
	// The scheduler adds this to its messages whatever the cause.
	message := strings.ReplaceAll(schedulerMessage(pod), "no new claims to deallocate", "")
	isAboutClaims := strings.Contains(message, "claim") && !strings.Contains(message, "volumeclaim")
	return message == "" || strings.Contains(message, "device") || isAboutClaims
}
