apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: restore-drill, namespace: flux-system}
spec:
  path: ./parts/restore-drill
  dependsOn: [{name: velero}]
  sourceRef: {kind: GitRepository, name: flux-system}
  prune: true
  wait: true
  timeout: 20m
  interval: 1h
  retryInterval: 1m
