apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: offsite, namespace: flux-system}
spec:
  path: ./parts/offsite
  dependsOn: [{name: sealed-secrets}, {name: velero}]
  sourceRef: {kind: GitRepository, name: flux-system}
  prune: true
  wait: true
  timeout: 20m
  interval: 1h
  retryInterval: 1m
