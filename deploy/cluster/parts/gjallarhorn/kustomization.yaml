# Replace flux.yaml by the file that `make push` writes. release.yaml has what this cluster adds to it.
resources:
  - flux.yaml
  - secret.yaml
  - token-secret.yaml
  # backups: - restic-secret.yaml
patches: [{path: release.yaml}]
