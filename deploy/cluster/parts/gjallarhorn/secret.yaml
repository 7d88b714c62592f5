# An example without content. README.md has the command that replaces it.
apiVersion: bitnami.com/v1alpha1
kind: SealedSecret
metadata: {name: discord, namespace: gjallarhorn}
spec:
  encryptedData:
    url: REPLACE-THIS-FILE
---
apiVersion: bitnami.com/v1alpha1
kind: SealedSecret
metadata: {name: router-down, namespace: monitoring}
spec:
  encryptedData:
    url: REPLACE-THIS-FILE
