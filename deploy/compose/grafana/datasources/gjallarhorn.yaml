apiVersion: 1
datasources:
  - name: Prometheus
    uid: gjallarhorn
    type: prometheus
    access: proxy
    url: http://prometheus:9090
    isDefault: true
