# An example without content. README.md has the command that replaces it.
apiVersion: bitnami.com/v1alpha1
kind: SealedSecret
metadata: {name: restic, namespace: velero}
spec:
  encryptedData:
    RESTIC_REPOSITORY: REPLACE-THIS-FILE
    RESTIC_PASSWORD: REPLACE-THIS-FILE
    AWS_ACCESS_KEY_ID: REPLACE-THIS-FILE
    AWS_SECRET_ACCESS_KEY: REPLACE-THIS-FILE
