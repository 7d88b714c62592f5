# A MicroK8s cluster with its addon `observability`.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../microk8s]
components: [../addon]
