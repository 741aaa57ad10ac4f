apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "pharos.name" . }}
  labels:
    {{- include "pharos.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "pharos.selector" . | nindent 6 }}
