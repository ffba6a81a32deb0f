{{/*
Fails an upgrade that would remove nodes, disable their TLS or etcd's API, or lose the quorum,
unless it is confirmed. The usual cause is an upgrade with --set but without
--reset-then-reuse-values, which discards all values that were set before. The confirmation is the
release's revision number, so it is valid for one upgrade only. The guard does nothing in
`helm template`, where `lookup` finds no objects.
*/}}
{{- define "lockstep.guard" -}}
{{- $name := include "lockstep.name" . -}}
{{- $problems := list -}}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace $name -}}
  {{- $runs := dig "spec" "replicas" 1 . | int -}}
  {{- $wanted := include "lockstep.replicas" $ | int -}}
  {{- if lt $wanted $runs -}}
    {{- $problems = append $problems (printf "%d nodes run and %d would stay (remove the members of pods %s-%d to %s-%d first)" $runs $wanted $name (add1 $wanted) $name $runs) -}}
  {{- end -}}
  {{- $image := "" -}}
  {{- $env := dict -}}
  {{- range .spec.template.spec.containers -}}
    {{- if eq .name "lockstep" -}}
      {{- $image = .image -}}
      {{- range .env -}}{{- $_ := set $env .name (dig "value" "" .) -}}{{- end -}}
      {{- range .ports -}}
        {{- if and (eq .name "etcd") (not (include "lockstep.etcd" $)) -}}
          {{- $problems = append $problems "the nodes serve etcd's API and would no longer" -}}
        {{- end -}}
      {{- end -}}
    {{- end -}}
  {{- end -}}
  {{- $then := dict -}}
  {{- range include "lockstep.env" $ | fromYamlArray -}}{{- $_ := set $then .name (dig "value" "" .) -}}{{- end -}}
  {{- $ready := dig "status" "readyReplicas" 0 . | int -}}
  {{- if and $ready (lt $ready $runs) (or (ne $image (include "lockstep.image" $)) (ne (toJson $env) (toJson $then))) -}}
    {{- $problems = append $problems (printf "%d of %d pods are ready, and this upgrade restarts the others, the highest number first" $ready $runs) -}}
  {{- end -}}
  {{- $founding := get $env "LOCKSTEP_PEERS" | splitList ";" | len -}}
  {{- if ne (int $.Values.nodes) $founding -}}
    {{- $problems = append $problems (printf "%d nodes founded the cluster and nodes is %d (nodes that are added count in joined)" $founding (int $.Values.nodes)) -}}
  {{- end -}}
  {{- if and (get $env "LOCKSTEP_TLS_CERTIFICATE") (not (get ($.Values.settings | default dict) "tls.certificate")) -}}
    {{- $problems = append $problems "the nodes use TLS and would no longer" -}}
  {{- end -}}
{{- end -}}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace (printf "%s-joined" $name) -}}
  {{- if ne (dig "metadata" "annotations" "helm.sh/resource-policy" "" .) "keep" -}}
    {{- $problems = append $problems (printf "the StatefulSet %s-joined of an earlier chart would be deleted (annotate it with helm.sh/resource-policy=keep and upgrade with joined=0; then add a node under a new id for each of its nodes, remove its nodes with `member remove`, and delete it and its volumes)" $name) -}}
  {{- end -}}
{{- end -}}
{{- if and $problems (ne (int .Values.confirm) (int .Release.Revision)) -}}
  {{- fail (printf "%s. To keep the values of the release, upgrade with --reset-then-reuse-values. If you mean it, add --set confirm=%d" (join "; " $problems) .Release.Revision) -}}
{{- end -}}
{{- end }}
