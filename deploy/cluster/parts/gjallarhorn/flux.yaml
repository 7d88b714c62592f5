# Gjallarhorn for Flux 2.7 or later. It needs the Secret `discord`: see docs/gitops.md in the sources.
apiVersion: v1
kind: Namespace
metadata: {name: gjallarhorn, annotations: {kustomize.toolkit.fluxcd.io/prune: disabled}} # history and Secrets outlast this file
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
  # The Secret, the operator or a node may come later.
  install: {timeout: 2m, strategy: {name: RetryOnFailure, retryInterval: 1m}}
  # Helm 3 never removes what a failed upgrade has added. Without the wait a bad commit succeeds, so its revert works.
  upgrade: {disableWait: true, strategy: {name: RetryOnFailure}}
  values:
    discordSecret: discord
    discordSlackKey: slack
    router:
      nodeSelector: {} # name its node by kubernetes.io/hostname before the first commit
    monitoring:
      rules:
        other_exporters: [kubernetes, watchers]
