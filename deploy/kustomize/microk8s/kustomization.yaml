# A MicroK8s cluster with kube-prometheus-stack, as a Helm release of that name. For the addon `observability`: ../microk8s-addon.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: gjallarhorn
resources: [../parts/exporter, ../parts/smart, ../parts/quorum, ../parts/router, ../parts/networkpolicy, ../parts/monitoring]
