# A cluster of three nodes with its services. Apply it through an overlay: kubectl apply -k
# deploy/kubernetes/overlays/local
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../statefulset, services.yaml, disruption.yaml, network.yaml]
