{apiVersion: v1, kind: Namespace, metadata: {name: media}}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: photos, namespace: media}
spec:
  interval: 1m
  install: {remediation: {retries: 3}}
  chart: {spec: {chart: charts/photos, sourceRef: {kind: GitRepository, name: flux-system, namespace: flux-system}}}
