---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: gjallarhorn-router
  labels:
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/component: router
    app.kubernetes.io/version: "0.2.0"
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: gjallarhorn
      app.kubernetes.io/instance: gjallarhorn
      app.kubernetes.io/component: router
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: 19193}]
      from:
        - podSelector: {}
        - namespaceSelector:
            matchExpressions:
              - {key: kubernetes.io/metadata.name, operator: In, values: ["observability","monitoring"]}
