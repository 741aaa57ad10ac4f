# For clients. They find gRPC 1000 above the port that they are given.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "pharos.name" . }}
  labels:
    {{- include "pharos.labels" . | nindent 4 }}
  {{- with .Values.service.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  selector:
    {{- include "pharos.selector" . | nindent 4 }}
  ports:
    - name: http
      port: {{ .Values.port }}
      targetPort: http
    # A service mesh must pass it on as TCP: a client's instances belong to its connection.
    - name: tcp-grpc
      port: {{ add .Values.port 1000 }}
      targetPort: grpc
---
# Gives each pod its host name.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "pharos.name" . }}-nodes
  labels:
    {{- include "pharos.labels" . | nindent 4 }}
spec:
  clusterIP: None
  # Nodes must find each other to become ready, and one that is not ready still votes.
  publishNotReadyAddresses: true
  selector:
    {{- include "pharos.selector" . | nindent 4 }}
  ports:
    - name: http
      port: {{ .Values.port }}
      targetPort: http
    - name: tcp-grpc
      port: {{ add .Values.port 1000 }}
      targetPort: grpc
    - name: tcp-peers
      port: {{ sub .Values.port 1000 }}
      targetPort: peers
