resources: [flux-system, parts/sealed-secrets.yaml, parts/storage.yaml, parts/velero.yaml, parts/offsite.yaml, apps.yaml]
