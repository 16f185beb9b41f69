# Read-only access to the resources that informerscope serves by default.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: informerscope
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: informerscope
rules:
- apiGroups: [""]
  resources: [pods, nodes, namespaces, services]
  verbs: [get, list, watch]
- apiGroups: [apps]
  resources: [deployments, replicasets, statefulsets, daemonsets]
  verbs: [get, list, watch]
- apiGroups: [batch]
  resources: [jobs, cronjobs]
  verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: informerscope
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: informerscope
subjects:
- kind: ServiceAccount
  name: informerscope
  namespace: informerscope
