apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: apps, namespace: flux-system}
spec:
  path: ./apps
  dependsOn: [{name: sealed-secrets}, {name: storage}]
  sourceRef: {kind: GitRepository, name: flux-system}
  prune: true
  interval: 1m
