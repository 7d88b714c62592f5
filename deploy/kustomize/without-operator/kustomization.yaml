# A Prometheus without operator. Its scrape job and rules are yours to add: docs/kubernetes.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: gjallarhorn
resources: [../parts/exporter, ../parts/smart, ../parts/quorum, ../parts/router, ../parts/networkpolicy]
