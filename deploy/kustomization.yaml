# To run Informerscope in a cluster:
#
#   kubectl create namespace informerscope
#   kubectl -n informerscope create secret generic informerscope --from-literal token="$(openssl rand -hex 16)"
#   kubectl apply -k deploy
#   kubectl -n informerscope port-forward service/informerscope 8350:80
#
# Build the image from a release's Containerfile, push it, and set newName below.
# Behind an Ingress, add the public host name to the arguments in deployment.yaml,
# for example --host=scope.example.com.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: informerscope
labels:
- pairs: {app.kubernetes.io/name: informerscope}
images:
- name: informerscope
  newName: registry.example/informerscope
  newTag: v0.1.0
resources:
- account.yaml
- deployment.yaml
- service.yaml
- network.yaml
