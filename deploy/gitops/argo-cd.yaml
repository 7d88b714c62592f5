# Gjallarhorn for Argo CD 3.1 or later. It needs the Secret `discord`: see docs/gitops.md in the sources.
apiVersion: v1
kind: Secret
metadata: {name: gjallarhorn-registry, namespace: argocd, labels: {argocd.argoproj.io/secret-type: repository}}
stringData:
  type: oci
  url: oci://registry.example.org/gjallarhorn
  insecureOCIForceHttp: "false" # true for plain HTTP
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: gjallarhorn, namespace: argocd}
spec:
  project: default
  destination: {server: https://kubernetes.default.svc, namespace: gjallarhorn}
  syncPolicy: {automated: {prune: true, selfHeal: true}, syncOptions: [CreateNamespace=true]}
  source:
    repoURL: oci://registry.example.org/gjallarhorn
    path: .
    targetRevision: VERSION # change this to upgrade
    helm:
      valuesObject:
        discordSecret: discord
        discordSlackKey: slack
        router:
          nodeSelector: {} # name its node by kubernetes.io/hostname before the first commit
        # Argo CD does not let a chart look for kube-prometheus-stack. For MicroK8s' addon: observability and kube-prom-stack.
        monitoring:
          namespace: monitoring
          labels: {release: kube-prometheus-stack}
          acceptMetricsLoss: false # set to true if Prometheus has a volume, or may lose its metrics once
          rules:
            other_exporters: [kubernetes, watchers]
