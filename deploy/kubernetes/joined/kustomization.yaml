# The base plus lockstep-4, a node that joined later. An overlay uses this instead of the base.
# docs/deployment-kubernetes.md shows how to add the node.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../base, nodes.yaml]
replicas:
  - {name: lockstep, count: 4}
