package blocking

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/kube/conventions"
)

// isDraining reports whether a Node is cordoned, tainted for removal or being deleted.
func isDraining(node State) bool {
	return slices.ContainsFunc(node.Facts, func(f Fact) bool {
		isMark := f.Name == "spec.unschedulable" || f.Name == "spec.taints"
		return f.Kind == conventions.FactDeleting || isMark && f.Signal == conventions.Doubt
	})
}

// isCustomTaint is false for the taints that Kubernetes sets for a Node's role and conditions.
func isCustomTaint(f Fact) bool {
	return f.Name == "spec.taints" && !strings.HasPrefix(f.Value, "node.kubernetes.io/") && !strings.HasPrefix(f.Value, "node-role.kubernetes.io/")
}

// lacksNetwork reports whether a Node waits for its network plugin, which runs in one of its own Pods.
func lacksNetwork(node State) bool {
	return slices.ContainsFunc(node.Facts, func(f Fact) bool {
		return f.Unfinished && (f.Name == "NetworkUnavailable" || strings.Contains(f.Message, "NetworkPluginNotReady"))
	})
}

// isFailingAgent reports whether a DaemonSet's Pod fails although it needs no network plugin.
func isFailingAgent(pod Object) bool {
	state := pod.state()
	return pod.text("spec", "hostNetwork") == "true" && state.owner.Kind == "DaemonSet" && state.lead().Strength == conventions.Failure
}

// canWaitForPods reports whether the Pods on a Node can explain its state.
func (m *family) canWaitForPods() bool {
	return lacksNetwork(m.node.State) || isDraining(m.node.State) && !m.comesFromPod()
}

// gatherHosted adds the Pods on a Node. Any custom taint can be the mark of a drain, so for a tainted Node it also adds
// the PodDisruptionBudgets that would stop one.
func (m *family) gatherHosted() Coverage {
	evicted := map[string]evictees{} // by namespace
	needsAgent := lacksNetwork(m.node.State)
	coverage := m.List(Query{Kind: "Pod", Node: m.parent.Ref.Name}, func(pod Object) {
		cannotLeave := m.parent.deleting() && pod.deleting()
		state := m.add(pod, hosted, roleIf(cannotLeave || needsAgent && isFailingAgent(pod), part))
		if !state.ended && state.owner.Kind != "DaemonSet" {
			evicted[pod.Ref.Namespace] = evicted[pod.Ref.Namespace].with(pod)
		}
	})
	mayDrain := isDraining(m.node.State) || slices.ContainsFunc(m.node.Facts, isCustomTaint)
	if !mayDrain || m.comesFromPod() || len(evicted) == 0 {
		return coverage
	}
	m.gatherBudgets(evicted)
	return coverage
}

// gatherPortHolders adds the Pods that have a host port that the parent needs on its only possible Node.
func (m *family) gatherPortHolders() {
	wanted, node := conventions.HostPorts(m.parent.JSON()), conventions.PinnedNode(m.parent.JSON())
	lacksPort := slices.ContainsFunc(m.node.Facts, func(f Fact) bool { return f.Unfinished && strings.Contains(f.Message, "free ports") })
	if node == "" || !lacksPort {
		return
	}
	m.List(Query{Kind: "Pod", Node: node}, func(pod Object) {
		conflicts := slices.ContainsFunc(conventions.HostPorts(pod.JSON()), func(port string) bool { return slices.Contains(wanted, port) })
		if conflicts && !pod.state().ended {
			m.add(pod, holding, obstacle)
		}
	})
}
