apiVersion: 1
providers:
  - name: gjallarhorn
    folder: Gjallarhorn
    type: file
    options: {path: /var/lib/gjallarhorn-dashboards}
