# For the addon `observability` of MicroK8s, where Helm cannot ask the cluster.
monitoring:
  namespace: observability
  labels: {release: kube-prom-stack}
