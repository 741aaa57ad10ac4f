apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "pharos.name" . }}
  labels:
    {{- include "pharos.labels" . | nindent 4 }}
data:
  # A file, not a variable: running nodes read it again, so nodes join and leave without a restart.
  cluster.conf: |
    {{- range until (int .Values.replicas) }}
    {{ include "pharos.name" $ }}-{{ . }}.{{ include "pharos.domain" $ }}:{{ $.Values.port }}
    {{- end }}
  custom.properties: |
    {{- if eq (int .Values.replicas) 1 }}
    # A list of one host name is taken for the name of several nodes, which are then waited for.
    pharos.cluster.size=1
    {{- end }}
    {{- include "pharos.settings" . | nindent 4 }}
