{{- with include "lockstep.joined" . }}
# The IDs of the nodes that joined after the bootstrap, by pod ordinal. A pod reads this when it
# starts.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "lockstep.name" $ }}-nodes
  labels: {{- include "lockstep.labels" $ | nindent 4 }}
data:
  joined: {{ . | quote }}
{{- end }}
