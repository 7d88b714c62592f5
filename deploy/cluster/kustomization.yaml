# What is installed: one line for each part. Remove the # in front of a part to install it. Put it back to uninstall the part.
resources:
  - flux-system # Flux itself; `flux bootstrap` makes this folder
  - parts/sealed-secrets.yaml
  - parts/storage.yaml
  - parts/monitoring.yaml
  # - parts/gjallarhorn.yaml
  # - parts/cert-manager.yaml
  # - parts/ingress.yaml
  # - parts/oauth2-proxy.yaml
  # - parts/velero.yaml
  # - parts/offsite.yaml
  # - parts/restore-drill.yaml
