# Kustomize ends the name of each ConfigMap with the hash of its content, after all patches. So a patch restarts the pods that mount it.
# `configMapGenerator` sets the same annotation, but the manifests must keep their ConfigMaps for those who apply them without Kustomize.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target: {kind: ConfigMap}
    patch: |
      - {op: add, path: /metadata/annotations/internal.config.kubernetes.io~1needsHashSuffix, value: enabled}
