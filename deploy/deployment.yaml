# The replicas are independent. Each runs one LIST and one WATCH per resource in use.
# If a replica stops, its clients reconnect to the other.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: informerscope
spec:
  replicas: 2
  selector:
    matchLabels: {app.kubernetes.io/name: informerscope}
  template:
    metadata:
      labels: {app.kubernetes.io/name: informerscope}
    spec:
      serviceAccountName: informerscope
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels: {app.kubernetes.io/name: informerscope}
      terminationGracePeriodSeconds: 15 # shutdown closes watches over five seconds
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        seccompProfile: {type: RuntimeDefault}
      containers:
      - name: informerscope
        image: informerscope
        args: [serve, --in-cluster, "--listen=0.0.0.0:8350", "--host=informerscope.informerscope.svc"]
        env:
        - name: INFORMERSCOPE_TOKEN # the access token, shared by both replicas
          valueFrom: {secretKeyRef: {name: informerscope, key: token}}
        - name: GOMEMLIMIT # below the memory limit, so garbage collection runs before an OOM kill
          value: 400MiB
        ports:
        - {name: http, containerPort: 8350}
        startupProbe:
          httpGet: {path: /readyz, port: http}
          periodSeconds: 1
          failureThreshold: 30
        readinessProbe:
          httpGet: {path: /readyz, port: http}
          periodSeconds: 5
        livenessProbe:
          httpGet: {path: /healthz, port: http}
          periodSeconds: 10
        resources:
          requests: {cpu: 50m, memory: 64Mi}
          limits: {memory: 512Mi}
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: informerscope
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: informerscope}
