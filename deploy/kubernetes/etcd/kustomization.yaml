# Serves etcd's API on port 2379 of both services. An overlay adds it to the base, or to joined:
#
#   components: [../../etcd]
#
# A member's client URL has this port and the host of its gRPC address, which is the pod's DNS name.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target: {kind: StatefulSet, labelSelector: app.kubernetes.io/name=lockstep}
    patch: |-
      - {op: add, path: /spec/template/spec/containers/0/env/-, value: {name: LOCKSTEP_ETCD_ADDRESS, value: "0.0.0.0:2379"}}
      - {op: add, path: /spec/template/spec/containers/0/ports/-, value: {name: etcd, containerPort: 2379}}
  - target: {kind: Service, labelSelector: app.kubernetes.io/name=lockstep}
    patch: |-
      - {op: add, path: /spec/ports/-, value: {name: etcd, port: 2379, targetPort: etcd}}
  - target: {kind: NetworkPolicy, labelSelector: app.kubernetes.io/name=lockstep}
    patch: |-
      - {op: add, path: /spec/ingress/0/ports/-, value: {port: etcd}}
