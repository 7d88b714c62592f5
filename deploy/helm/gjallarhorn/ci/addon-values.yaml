# For the addon `observability` of MicroK8s, where Helm cannot ask the cluster.
monitoring:
  labels: {release: kube-prom-stack}
  dashboards: {namespace: observability}
