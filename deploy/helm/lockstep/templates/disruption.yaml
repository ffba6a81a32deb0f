# Only one node may be evicted at a time, so that a majority remains. The budget counts every pod
# that the set should have, so the pod of a removed node must run another node or be scaled away.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "lockstep.name" . }}
  labels: {{- include "lockstep.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "lockstep.labels" . | nindent 6 }}
