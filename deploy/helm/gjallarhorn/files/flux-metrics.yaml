# Makes kube-state-metrics say whether Flux could apply what is in Git. Flux' own metrics no longer do.
kind: CustomResourceStateMetrics
spec:
  resources:
    - groupVersionKind: {group: kustomize.toolkit.fluxcd.io, version: v1, kind: Kustomization}
      metricNamePrefix: gotk
      metrics:
        # The help texts must differ, or only one of the kinds is reported.
        - name: resource_info
          help: A Kustomization of Flux.
          each: &each {type: Info, info: {labelsFromPath: {name: [metadata, name]}}}
          labelsFromPath: &labels
            exported_namespace: [metadata, namespace]
            ready: [status, conditions, "[type=Ready]", status]
            suspended: [spec, suspend]
    - groupVersionKind: {group: helm.toolkit.fluxcd.io, version: v2, kind: HelmRelease}
      metricNamePrefix: gotk
      metrics: [{name: resource_info, help: A HelmRelease of Flux., each: *each, labelsFromPath: *labels}]
    - groupVersionKind: {group: source.toolkit.fluxcd.io, version: v1, kind: GitRepository}
      metricNamePrefix: gotk
      metrics: [{name: resource_info, help: A GitRepository of Flux., each: *each, labelsFromPath: *labels}]
    - groupVersionKind: {group: source.toolkit.fluxcd.io, version: v1, kind: OCIRepository}
      metricNamePrefix: gotk
      metrics: [{name: resource_info, help: An OCIRepository of Flux., each: *each, labelsFromPath: *labels}]
