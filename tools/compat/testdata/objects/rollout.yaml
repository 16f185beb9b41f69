apiVersion: v1
kind: List
items:
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web, namespace: shop, uid: d, resourceVersion: "5", generation: 2}
  spec: {replicas: 1}
  status:
    observedGeneration: 1
    replicas: 1
    conditions:
    - {type: Available, status: "False", reason: MinimumReplicasUnavailable, message: No replica is ready., lastTransitionTime: "2025-01-01T00:00:00Z"}
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata:
    name: web-1
    namespace: shop
    uid: r
    resourceVersion: "6"
    ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: d, controller: true}]
  spec: {replicas: 1}
  status: {replicas: 1}
- apiVersion: v1
  kind: Pod
  metadata:
    name: web-1-a
    namespace: shop
    uid: p
    resourceVersion: "7"
    ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-1, uid: r, controller: true}]
  status:
    phase: Pending
    containerStatuses:
    - {name: web, ready: false, state: {waiting: {reason: ImagePullBackOff, message: The image does not exist.}}}
- apiVersion: v1
  kind: Event
  metadata: {name: web-1-a.1, namespace: shop, uid: e, resourceVersion: "8"}
  involvedObject: {apiVersion: v1, kind: Pod, name: web-1-a, namespace: shop, uid: p}
  type: Warning
  reason: Failed
  message: The image does not exist.
  count: 3
  lastTimestamp: "2025-01-01T00:01:00Z"
