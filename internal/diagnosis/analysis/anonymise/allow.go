package anonymise

// allowList holds the words that are kept, by their role in trace.Recorder.Rewrite. A trace does not say
// whether a path segment is a field or a map key, so only the field names of the Kubernetes API are kept.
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
		kubectl-label kubectl-annotate kubectl-client-side-apply kubectl-rollout kubectl-set kubectl-cordon kubectl-taint`,
	"finalizer": `foregroundDeletion orphan kubernetes.io/pvc-protection kubernetes.io/pv-protection batch.kubernetes.io/job-tracking`,
	"predicate": `And Or Not Funcs GenerationChangedPredicate ResourceVersionChangedPredicate LabelChangedPredicate
		AnnotationChangedPredicate LabelSelectorPredicate`,
	"mapper": `EnqueueRequestForObject EnqueueRequestForOwner EnqueueRequestsFromMapFunc`,
	"name":   `queue heap limiter fifo store reflector server world`,
	"state":  `Idle Listing Watching WatchListing BackingOff Stopped running sleep select panic`,
	"reason": `stop initial-events-end Expired Gone Forbidden`,
	"call":   `*`,
	"result": `ok failed quit`,
	"how":    `uncaught caught deferred`,
	"why":    `backoff resync`,
	"link":   `up partition endless unmarked`,
	"what":   `expect observe satisfied unsatisfied expired delete`,
	"text":   `created pending lag paused resumed sleep loop AwaitWrite SawWrite APIReader.Get APIReader.List`,
}

// ownMessages are the reasons and notices that Informerscope writes into a trace.
var ownMessages = []string{
	"missing segment",
	"buffer full",
	"one change was too large for the disk budget",
	"the object is too large or cannot be encoded",
	"the previous version was not kept, to limit memory",
	"more than 32 fields changed",
	"[redacted]",
	"The message is hidden, because the test was reading a Secret.",
	"The program created too many queues, informers and handlers. Later ones are not recorded.",
	"A list is too long to show in the FIFO. The store has all of its objects.",
	"A queue has a custom implementation, so its keys and reconciles are not recorded.",
	"Some state is too large for a snapshot, so it is incomplete after a gap.",
	"The caches are too large to compare every object. An object that changes rarely may have no changed paths.",
	"An index is too large to record completely.",
	"Errors and values are redacted, because the program's Secrets are too many or in a form that the recorder cannot read.",
}

// messageClasses are phrases of the operating system, Kubernetes and controller-runtime that say what
// kind of error or warning a text is.
var messageClasses = []string{
	"informerscope injected this error", "no space left on device", "read-only file system", "permission denied", "internal error",
	"unknown field", "leader election lost", "no matches for kind", "no kind is registered", "is forbidden",
	"being terminated", "failed waiting for all runnables to end", "client rate limiter", "connection refused", "already exists", "not found", "the object has been modified",
}
