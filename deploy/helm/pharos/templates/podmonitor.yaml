{{- if .Values.podMonitor.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ include "pharos.name" . }}
  labels:
    {{- include "pharos.labels" . | nindent 4 }}
    {{- with .Values.podMonitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels:
      {{- include "pharos.selector" . | nindent 6 }}
  podMetricsEndpoints:
    - port: http
      path: {{ include "pharos.contextPath" . }}/actuator/prometheus
      scheme: {{ lower .Values.probeScheme }}
      {{- with .Values.podMonitor.tlsConfig }}
      tlsConfig:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      relabelings:
        # The name of a pod stays when its address changes.
        - sourceLabels: [__meta_kubernetes_pod_name]
          targetLabel: instance
{{- end }}
