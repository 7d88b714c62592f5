resources: [sample.yaml, drill.yaml]
configMapGenerator:
  - {name: restore-drill, namespace: velero, files: [drill.sh, trial.sh]}
