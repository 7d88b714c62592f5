apiVersion: v2
name: stack-values
description: Prints the values of kube-prometheus-stack that fit your cluster, with `helm template --dry-run=server`. It installs nothing
version: 1.0.0
