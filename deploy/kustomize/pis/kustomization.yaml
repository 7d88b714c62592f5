# Only the exporter and its pod for SMART, and only on the Raspberry Pis.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: gjallarhorn
resources: [../parts/exporter, ../parts/smart]
patches:
  - target: {kind: DaemonSet}
    patch: |
      - op: add
        path: /spec/template/spec/nodeSelector/kubernetes.io~1arch
        value: arm64
