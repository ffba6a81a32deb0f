{{- if .Values.serviceMonitor.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "lockstep.name" . }}
  labels:
    {{- include "lockstep.labels" . | nindent 4 }}
    {{- with .Values.serviceMonitor.labels }}{{ toYaml . | nindent 4 }}{{ end }}
spec:
  jobLabel: app.kubernetes.io/name
  selector:
    matchLabels:
      {{- include "lockstep.labels" . | nindent 6 }}
      app.kubernetes.io/component: peers
  endpoints:
    - port: admin
      interval: {{ .Values.serviceMonitor.interval }}
      # Each release gets its own job, because the alerts treat a job as one cluster.
      relabelings:
        - {targetLabel: job, replacement: {{ include "lockstep.job" . }}}
    {{- if dig "etcd" "enabled" false .Values.serviceMonitor }}
    {{- if not (include "lockstep.etcd" .) }}{{ fail "serviceMonitor.etcd.enabled needs etcd.enabled" }}{{ end }}
    - port: etcd
      interval: {{ .Values.serviceMonitor.interval }}
      {{- if get (.Values.settings | default dict) "tls.certificate" }}
      scheme: https
      {{- $tls := dig "etcd" "tlsConfig" dict .Values.serviceMonitor }}
      {{- if not $tls }}{{ fail "the nodes use TLS: set serviceMonitor.etcd.tlsConfig, as in docs/deployment-kubernetes.md" }}{{ end }}
      tlsConfig: {{- toYaml $tls | nindent 8 }}
      {{- end }}
      # etcd's alerts select the jobs that contain "etcd", and ours those that begin with "lockstep".
      relabelings:
        - {targetLabel: job, replacement: etcd-{{ include "lockstep.name" . }}}
    {{- end }}
{{- end }}
{{- if .Values.prometheusRule.enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "lockstep.name" . }}
  labels:
    {{- include "lockstep.labels" . | nindent 4 }}
    {{- with .Values.prometheusRule.labels }}{{ toYaml . | nindent 4 }}{{ end }}
spec:
  {{- .Files.Get "rules.yml" | nindent 2 }}
{{- end }}
