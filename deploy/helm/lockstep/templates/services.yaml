{{- $name := include "lockstep.name" . -}}
# The service for clients. It routes to any node that is ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: {{- include "lockstep.labels" . | nindent 4 }}
spec:
  selector: {{- include "lockstep.labels" . | nindent 4 }}
  ports:
    - {name: http, port: 8081, targetPort: http}
    - {name: grpc, port: 9081, targetPort: grpc}
    {{- if include "lockstep.etcd" . }}
    - {name: etcd, port: 2379, targetPort: etcd}
    {{- end }}
---
# A headless service that gives each node its own DNS name, for peers, for clients that are
# redirected to the leader, and for Prometheus.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-peers
  labels:
    {{- include "lockstep.labels" . | nindent 4 }}
    app.kubernetes.io/component: peers
spec:
  clusterIP: None
  # Nodes must resolve each other before they can become ready.
  publishNotReadyAddresses: true
  selector: {{- include "lockstep.labels" . | nindent 4 }}
  ports:
    - {name: http, port: 8081, targetPort: http}
    - {name: grpc, port: 9081, targetPort: grpc}
    - {name: peer, port: 16801, targetPort: peer}
    - {name: admin, port: 16901, targetPort: admin}
    {{- if include "lockstep.etcd" . }}
    - {name: etcd, port: 2379, targetPort: etcd}
    {{- end }}
