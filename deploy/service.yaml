apiVersion: v1
kind: Service
metadata:
  name: informerscope
spec:
  selector: {app.kubernetes.io/name: informerscope}
  sessionAffinity: ClientIP # a client that reconnects can resume its watch on the same replica
  ports:
  - {name: http, port: 80, targetPort: http}
