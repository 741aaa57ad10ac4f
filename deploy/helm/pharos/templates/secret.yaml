{{- if not .Values.existingSecret }}
{{- $present := lookup "v1" "Secret" .Release.Namespace (include "pharos.name" .) }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "pharos.name" . }}
  labels:
    {{- include "pharos.labels" . | nindent 4 }}
  annotations:
    # Also for an upgrade that names this Secret as existingSecret.
    helm.sh/resource-policy: keep
# A node that restarted with another secret would be shut out, so Kubernetes must refuse a change.
immutable: true
data:
  cluster-secret: {{ dig "data" "cluster-secret" (randAlphaNum 40 | b64enc) $present | quote }}
{{- end }}
