# Replaces a node whose volume is lost or damaged, without a command. The overlays here have it. It
# is not in the base, so that an existing overlay keeps its behaviour until you add:
#
#   components: [../../auto-replace]
#
# An image that lacks the setting ignores a variable with the prefix OPTIONAL_.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target: {kind: StatefulSet, labelSelector: app.kubernetes.io/name=lockstep}
    patch: |-
      - {op: add, path: /spec/template/spec/containers/0/env/-, value: {name: OPTIONAL_LOCKSTEP_AUTO_REPLACE, value: "true"}}
