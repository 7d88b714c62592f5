# Gjallarhorn for Flux 2.7 or later. It needs the Secret `discord`: see docs/gitops.md in the sources.
apiVersion: v1
kind: Namespace
metadata: {name: gjallarhorn}
---
apiVersion: source.toolkit.fluxcd.io/v1
kind: OCIRepository
metadata: {name: gjallarhorn, namespace: gjallarhorn}
spec:
  url: oci://registry.example.org/gjallarhorn
  insecure: false # true for plain HTTP
  interval: 1h
  ref:
    tag: VERSION # change this to upgrade
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: gjallarhorn, namespace: gjallarhorn}
spec:
  chartRef: {kind: OCIRepository, name: gjallarhorn}
  interval: 1h
  # Flux waits so long for the pods of a bad commit before it applies the revert.
  timeout: 2m
  # The Secret, the operator or a node may come later.
  install: {strategy: {name: RetryOnFailure, retryInterval: 1m}}
  upgrade: {strategy: {name: RetryOnFailure}}
  values:
    discordSecret: discord
