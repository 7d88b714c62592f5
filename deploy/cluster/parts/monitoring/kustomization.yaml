resources: [release.yaml]
configMapGenerator:
  - name: microk8s-values
    namespace: monitoring
    files: [values.yaml=microk8s-values.yaml]
    # With this label, Flux upgrades the release as soon as the file changes.
    options: {disableNameSuffixHash: true, labels: {reconcile.fluxcd.io/watch: Enabled}}
