# The label that the addon `observability` of MicroK8s selects. Add `components: [../addon]` to an overlay, such as `house`.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target: {kind: PodMonitor|PrometheusRule}
    patch: |
      - {op: replace, path: /metadata/labels/release, value: kube-prom-stack}
