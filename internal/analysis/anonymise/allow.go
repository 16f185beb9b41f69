package anonymise

// allowList holds the words that are kept, by their role in trace.Recorder.Rewrite. A trace does not say
// whether a path segment is a field or a map key, so only well-known field names are kept.
var allowList = map[string]string{
	"path": `metadata spec status data binaryData name namespace labels annotations finalizers ownerReferences
		resourceVersion generation managedFields creationTimestamp deletionTimestamp deletionGracePeriodSeconds
		conditions type reason message phase state observedGeneration lastTransitionTime lastUpdateTime
		lastProbeTime lastHeartbeatTime startTime completionTime renewTime replicas readyReplicas
		availableReplicas unavailableReplicas updatedReplicas fullyLabeledReplicas template selector matchLabels
		containers initContainers containerStatuses image env value args command ports resources requests limits
		volumes volumeMounts nodeName tolerations affinity podIP podIPs hostIP ready restartCount paused suspend
		strategy endpoints subsets addresses rules subjects [type=Ready] [type=Available] [type=Progressing]`,
	"resource": `pods services endpoints configmaps secrets namespaces nodes events serviceaccounts resourcequotas
		persistentvolumes persistentvolumeclaims replicationcontrollers deployments.apps replicasets.apps
		statefulsets.apps daemonsets.apps controllerrevisions.apps jobs.batch cronjobs.batch events.events.k8s.io
		leases.coordination.k8s.io endpointslices.discovery.k8s.io ingresses.networking.k8s.io
		networkpolicies.networking.k8s.io poddisruptionbudgets.policy horizontalpodautoscalers.autoscaling
		roles.rbac.authorization.k8s.io rolebindings.rbac.authorization.k8s.io`,
	"kind": `Pod Service Endpoints ConfigMap Secret Namespace Node Event ServiceAccount ResourceQuota PersistentVolume
		PersistentVolumeClaim ReplicationController Deployment ReplicaSet StatefulSet DaemonSet ControllerRevision Job
		CronJob Lease EndpointSlice Ingress NetworkPolicy PodDisruptionBudget HorizontalPodAutoscaler Role RoleBinding`,
	"subresource": `status scale binding eviction token finalize approval resize ephemeralcontainers`,
	"manager": `kubelet kube-controller-manager kube-scheduler kube-apiserver kubectl kubectl-edit kubectl-patch
		kubectl-label kubectl-annotate kubectl-client-side-apply`,
	"predicate": `And Or Not Funcs GenerationChangedPredicate ResourceVersionChangedPredicate LabelChangedPredicate
		AnnotationChangedPredicate LabelSelectorPredicate`,
	"mapper": `EnqueueRequestForObject EnqueueRequestForOwner EnqueueRequestsFromMapFunc`,
	"name":   `queue heap limiter fifo store reflector server world`,
	"state":  `Idle Listing Watching WatchListing BackingOff Stopped running sleep select`,
	"reason": `stop initial-events-end Expired Gone Forbidden`,
	"result": `ok failed quit`,
	"how":    `uncaught caught deferred`,
	"why":    `backoff resync`,
	"link":   `up partition endless unmarked`,
	"what":   `expect observe satisfied unsatisfied expired delete`,
	"text":   `created pending lag paused resumed sleep loop APIReader.Get APIReader.List`,
}
