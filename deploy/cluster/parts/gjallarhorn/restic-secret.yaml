# An example without content. README.md has the command that replaces it.
apiVersion: bitnami.com/v1alpha1
kind: SealedSecret
metadata: {name: restic, namespace: gjallarhorn}
spec:
  encryptedData:
    password: REPLACE-THIS-FILE
    credentials: REPLACE-THIS-FILE
