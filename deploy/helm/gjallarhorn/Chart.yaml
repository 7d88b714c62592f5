apiVersion: v2
name: gjallarhorn
description: Alerts for ZFS pools, Raspberry Pis, MicroK8s and backups, sent to Discord, mail and other services
type: application
version: 0.8.0
appVersion: 0.8.0
kubeVersion: ">=1.31.0-0"
keywords: [prometheus, alertmanager, discord, zfs, raspberry-pi, microk8s, backup]
dependencies:
  - {name: content, version: 1.0.0}
