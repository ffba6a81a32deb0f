# Only one node may be evicted at a time, so that a majority remains.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: lockstep
  labels: {app.kubernetes.io/name: lockstep, app.kubernetes.io/instance: lockstep}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: lockstep, app.kubernetes.io/instance: lockstep}
