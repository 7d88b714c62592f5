apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
metadata: {name: sealed-secrets, namespace: kube-system}
spec: {url: "https://bitnami.github.io/sealed-secrets", interval: 24h}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: sealed-secrets, namespace: kube-system}
spec:
  interval: 1h
  timeout: 15m
  install: {remediation: {retries: 3}}
  chart: {spec: {chart: sealed-secrets, version: 2.18.5, sourceRef: {kind: HelmRepository, name: sealed-secrets}}}
  values:
    # The name that `kubeseal` looks for.
    fullnameOverride: sealed-secrets-controller
