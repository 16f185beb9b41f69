# Allows ingress from clients and egress to DNS and the API server.
# If you know your API server's address, restrict egress to it.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: informerscope
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: informerscope}
  policyTypes: [Ingress, Egress]
  ingress:
  - ports:
    - {port: http, protocol: TCP}
  egress:
  - ports:
    - {port: 53, protocol: UDP}
    - {port: 53, protocol: TCP}
    # A network plugin may see the API server's own port instead of its Service's.
    # If `kubectl get endpointslices kubernetes -n default` shows another port, add it.
    - {port: 443, protocol: TCP}
    - {port: 6443, protocol: TCP} # kubeadm, kind, k3s
    - {port: 8443, protocol: TCP} # minikube
    - {port: 16443, protocol: TCP} # MicroK8s
