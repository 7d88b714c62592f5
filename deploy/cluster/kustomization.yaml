# What is installed: one line for each part. README.md says how to add one.
# Without its line, Flux deletes a part, with its namespace and ALL VOLUMES in it.
resources:
  - flux-system # Flux itself; `flux bootstrap` makes this folder
  - parts/sealed-secrets.yaml
  - parts/storage.yaml
  - parts/monitoring.yaml
