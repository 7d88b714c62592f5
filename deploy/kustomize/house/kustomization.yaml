# The alert rules about Kubernetes and Prometheus (rules/house), which kube-prometheus-stack has too, for the Prometheus operator.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: gjallarhorn
resources: [../parts/house]
