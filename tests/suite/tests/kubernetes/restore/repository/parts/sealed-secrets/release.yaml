apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: sealed-secrets, namespace: kube-system}
spec:
  interval: 1h
  chart: {spec: {chart: charts/sealed-secrets, sourceRef: {kind: GitRepository, name: flux-system, namespace: flux-system}}}
  values: {fullnameOverride: sealed-secrets-controller, image: {registry: localhost, repository: controller, tag: "1"}}
